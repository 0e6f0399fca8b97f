"""Two shelters and a campsite in the ledger's town: who is where, and what staff do about it."""

from dataclasses import dataclass, field

from django.urls import reverse

from boucle.after.recovery.models import VictimFile
from boucle.before.town.enums import Content, StakeType
from boucle.during.cases.models import Case
from boucle.during.crisis.models import Shelter, Stay
from tests.factories import plan_entries, plans, spellings
from tests.html_forms import submit
from tests.town import doors, partings, staff, states
from tests.town.ledger import SAFE, TO_CONFIRM, Ledger, Resident

CAMPERS = (("De Vries", 4), ("Jansen", 2))
CAMPSITE_SIZE = 40


@dataclass(eq=False)
class Hall:
    name: str
    house: spellings.House
    row: Shelter
    is_closed: bool = False

    @property
    def desk(self) -> str:
        return reverse("crisis:shelter", args=[self.row.room_id, self.row.pk])


@dataclass
class Sheltering:
    ledger: Ledger
    campsite: Resident  # its size is that of the campers who have not checked in
    campers: list[Resident]
    halls: list[Hall]
    checked_in: dict[Resident, Hall] = field(default_factory=dict)
    said_at: dict[Resident, Hall] = field(default_factory=dict)  # by a caller, and in no register
    kept_in: set[Resident] = field(default_factory=set)  # of those, who could not go out when their home was released
    last_texts: dict[Resident, str] = field(default_factory=dict)

    @property
    def households(self) -> list[Resident]:
        return [each for each in self.ledger.residents if each.is_subscribed]

    @property
    def open_halls(self) -> list[Hall]:
        return [each for each in self.halls if not each.is_closed]

    def get_instruction(self, hall: Hall) -> str:
        return self.ledger.get_instruction(Resident(hall.name, "", hall.house))


def build(ledger: Ledger) -> Sheltering:
    """The first street has four subscribed households and the campsite. The last two streets have a shelter each."""
    for each in (each for each in ledger.residents if each.house.street == ledger.streets[0]):
        each.is_careful = True
        each.size = ledger.town.rng.randint(1, 5)
        each.state = TO_CONFIRM
        doors.subscribe(ledger, each)
    house = _find_house(ledger, 0, 1)
    campsite = Resident("Camping des Saules", "", house, size=CAMPSITE_SIZE, has_given_size=True, state=TO_CONFIRM)
    campers = [Resident(name, "", house, size=size) for name, size in CAMPERS]
    ledger.residents += [campsite, *campers]
    section = plan_entries.section(Content.STAKES, plans.plan(ledger.commune))
    where = {"address": f"{house.plate} {house.street}", "lat": None, "lon": None}
    plan_entries.entry(section, name=campsite.name, variety=StakeType.CAMP, people=CAMPSITE_SIZE, **where)
    halls = [_open_hall(ledger, "Gymnase", 3), _open_hall(ledger, "Foyer rural", 2)]
    return Sheltering(ledger, campsite, campers, halls)


def _find_house(ledger: Ledger, street: int, number: int) -> spellings.House:
    return next(each for each in ledger.houses if (each.street, each.number) == (ledger.streets[street], number))


def _open_hall(ledger: Ledger, name: str, street: int) -> Hall:
    house = _find_house(ledger, street, 1)
    url = reverse("crisis:shelters", args=[ledger.crisis.pk])
    submit(ledger.secretary, url, name=name, capacity=80, address=f"{house.plate} {house.street}")
    return Hall(name, house, Shelter.objects.get(name=name))


def evacuate(scene: Sheltering) -> None:
    """The order names the first shelter that is open."""
    ledger = scene.ledger
    doors.give(ledger, (ledger.streets[0], ""), shelter=f"shelter-{scene.open_halls[0].row.pk}")
    for each in scene.households:
        if each not in scene.checked_in:
            each.state = TO_CONFIRM
    scene.said_at.clear()
    scene.kept_in.clear()
    scene.last_texts.clear()


def give(scene: Sheltering, street: str, instruction: str) -> None:
    answers = {"shelter": "none"} if instruction == "leave" else {}
    doors.give(scene.ledger, (street, ""), instruction=instruction, **answers)
    for resident, hall in list(scene.said_at.items()):
        if scene.get_instruction(hall) == "leave":
            resident.state = TO_CONFIRM
            del scene.said_at[resident]


def check_in(scene: Sheltering, resident: Resident, hall: Hall) -> None:
    ledger = scene.ledger
    ledger.town.note(f"{resident.name} check in at the {hall.name}.")
    is_camper = resident in scene.campers
    who = {"name": resident.name, "size": resident.size} if is_camper else partings.describe(resident, resident.size)
    submit(ledger.secretary, hall.desk, "Enregistrer l’arrivée", **who)
    if is_camper:
        doors.link(ledger, _find_case(scene, scene.campsite), Stay.objects.get(name=resident.name).case)
        scene.campsite.size -= resident.size
    resident.has_given_size = True
    scene.checked_in[resident] = hall


def say_at(scene: Sheltering, resident: Resident, hall: Hall) -> None:
    scene.ledger.town.note(f"Staff hear that {resident.name} are at the {hall.name}.")
    page = states.open_case(scene.ledger, resident)
    submit(scene.ledger.secretary, page, status="arrived", place=f"au {hall.name.lower()}")
    resident.state = SAFE
    scene.said_at[resident] = hall


def count_campers(scene: Sheltering) -> None:
    scene.campsite.size += 5
    total = scene.campsite.size + sum(each.size for each in scene.campers if each.has_given_size)
    scene.ledger.town.note(f"Staff learn that the campsite has {total} people.")
    submit(scene.ledger.secretary, states.open_case(scene.ledger, scene.campsite), expected=total)


def close_hall(scene: Sheltering, hall: Hall) -> None:
    staff.close_shelter(scene.ledger.town, hall.row)
    hall.is_closed = True
    scene.said_at = {resident: each for resident, each in scene.said_at.items() if each != hall}


def rehouse(scene: Sheltering, resident: Resident) -> None:
    """A campsite has one file for all its families, so only the register can say which of them has gone."""
    scene.ledger.town.note(f"Staff write in the file of {resident.name} that they are rehoused.")
    household = scene.campsite if resident in scene.campers else resident
    path = VictimFile.objects.get(case=_find_case(scene, household).pk).path
    place = f"Gîte, 5 {scene.ledger.streets[1]}"
    submit(scene.ledger.secretary, path, lodging="temporary", lodging_place=place, damage="none")
    if resident not in scene.campers:
        del scene.checked_in[resident]


def _find_case(scene: Sheltering, resident: Resident) -> Case:
    return Case.objects.get(situation=scene.ledger.crisis, name=resident.name, merged_into=None)
