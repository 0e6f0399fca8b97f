"""A night with two crises at once, and what has truly been said of each household."""

from dataclasses import dataclass, field
from datetime import datetime

from boucle.before.town.enums import Content, StakeType
from boucle.during.cases import queries
from boucle.during.cases.models import Case
from boucle.during.crisis.models import Shelter
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.parser import ListedPerson
from boucle.foundation.core import clock
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from tests.factories import accounts, addresses, plan_entries, plans
from tests.html_forms import submit
from tests.town import checks, world
from tests.town.world import Household, Town

ACTIVE = 8  # households of each commune that give news, so that they meet the same channels twice
REGISTERED = (1, 3, 6)


@dataclass
class Truth:
    is_named: bool = False
    is_well: bool = False  # according to the latest news
    heard_at: datetime | None = None
    ordered_at: datetime | None = None
    is_sheltered: bool = False

    @property
    def may_be_safe(self) -> bool:
        return self.is_well and (self.is_sheltered or self.ordered_at is None or self.heard_at > self.ordered_at)


@dataclass
class Night:
    town: Town
    households: list[Household]
    crises: list[Situation] = field(default_factory=list)  # the commune's own comes first
    truths: dict[Household, Truth] = field(default_factory=dict)
    owners: dict[int, Household] = field(default_factory=dict)  # by the id of a case's row
    listed: dict[int, set[Household]] = field(default_factory=dict)  # by crisis, at the last check
    evacuated: set[tuple[Territory, str]] = field(default_factory=set)  # commune and street
    orders: list = field(default_factory=list)  # see `orders.Order`
    doubtful: set[int] = field(default_factory=set)  # the rows of an unanswered question
    shelter: Shelter | None = None

    def get_secretary(self, crisis: Situation):
        return self.town.secretaries[crisis.territory]

    def pick_crisis(self, household: Household) -> Situation:
        covering = [each for each in self.crises if each.territory in (household.commune, self.town.group)]
        return self.town.rng.choice(covering)

    def hear(self, household: Household, *, is_well: bool) -> None:
        truth = self.truths[household]
        truth.is_named, truth.is_well, truth.heard_at = True, is_well, clock.now()

    def list_cases(self, crisis: Situation, household: Household) -> list[Case]:
        known = queries.select_known(crisis).filter(queries.IS_NAMED, merged_into=None)
        return [case for case in known if self.owners[case.pk] == household]

    def attribute_rows(self, actor: Household | None) -> None:
        """A new row is that of whoever has just acted, or else of those who live at its address."""
        rows = list(Case.objects.filter(queries.IS_NAMED, continued_as=None))
        self.doubtful = {pk for row in rows if row.similar_to_id for pk in (row.pk, row.similar_to_id)}
        for row in rows:
            if row.pk not in self.owners:
                self.owners[row.pk] = actor or self._find_residents(row)

    def _find_residents(self, row: Case) -> Household:
        neighbours = (each for each in self.households if each.commune == row.territory)
        [found] = [each for each in neighbours if row.address.startswith(each.address)]
        return found


def build_night(front, seed: int) -> Night:
    """The second crisis is the commune's too, or its group's, which also covers a second commune."""
    town = world.build_town(front, seed)
    communes = town.communes[: 1 + seed % 2]
    _load_addresses(town)
    households = []
    for commune in communes:
        own = [each for each in town.households if each.commune == commune][:ACTIVE]
        _fill_registers(commune, own)
        households += own
    night = Night(town, households, truths={each: Truth() for each in households})
    for place in (communes[0], town.group if seed % 2 else communes[0]):
        start_crisis(night, place)
    room = night.crises[0].room
    night.shelter = room.shelters.create(territory=communes[0], name="Gymnase Nord", opened_at=clock.now())
    return night


def start_crisis(night: Night, place: Territory) -> None:
    night.town.note(f"{place} starts a crisis.")
    secretary = night.town.secretaries[place]
    answers = {"nature": "real", "event": "inondation"}
    page = submit(secretary, secretary.get(f"/t/{place.slug}/crisis/new/"), **answers)
    if page.status_code == 409:
        submit(secretary, page, **answers, distinct_from=checks.find_value(page, "distinct_from"))
    crisis = Situation.objects.latest("pk")
    assert crisis not in night.crises, checks.read_text(page)
    night.crises.append(crisis)


def get_street(household: Household) -> str:
    return household.address.partition(" ")[2]


def _load_addresses(town: Town) -> None:
    rows = []
    for each in town.households:
        number, suffix, _rest = each.address.split()[0].partition("bis")
        commune = each.commune
        lat = commune.lat + world.STREETS.index(get_street(each)) * 0.002
        point = (lat, commune.lon + int(number) * 0.0001 + (0.00005 if suffix else 0))
        rows.append((number, suffix, get_street(each), "30250", commune.code, commune.name, *point))
    addresses.load(rows)


def _fill_registers(commune: Territory, households: list[Household]) -> None:
    people = [
        ListedPerson(f"Jo {households[at].name}", households[at].address, (households[at].phone,)) for at in REGISTERED
    ]
    register_actions.import_people(territory=commune, user=accounts.coordinator(commune), people=people)
    site = households[0]
    section = plan_entries.section(Content.STAKES, plans.plan(commune))
    variety = StakeType.CAMP if "Camping" in site.name else StakeType.CARE
    place = {"address": site.address, "lat": None, "lon": None}
    plan_entries.entry(section, name=site.name, variety=variety, people=site.size, **place)
