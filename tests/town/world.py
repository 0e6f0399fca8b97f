"""Three communes, their group, their households and their staff, and what has truly happened to them."""

import itertools
import random
from contextlib import contextmanager
from dataclasses import dataclass, field

from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.engine.places import Place
from boucle.foundation.territories.models import Territory
from tests.factories import accounts, address_towns, situations, territories
from tests.front import Front, Visitor

GROUP = Place(code="243000296", name="CC du Pays de Sommières", level="epci", within=("FR",))
IN_GROUP = (GROUP.code, "FR")
COMMUNES = (
    territories.commune("30144", "Lecques", "30250", 470, 43.838, 4.066, IN_GROUP, radius=1300.0),
    territories.commune("30306", "Salinelles", "30250", 570, 43.812, 4.066, IN_GROUP, radius=1700.0),
    territories.commune("30352", "Villevieille", "30250", 1800, 43.790, 4.100, IN_GROUP, radius=1600.0),
)
STREETS = ("rue du Pont", "rue de la Mairie", "chemin du Vidourle", "impasse des Vignes")  # the same in each commune
FAMILIES = ("Roux", "Fabre", "Diallo", "Nguyen", "Bastide", "Haddad", "Roux", "Teissier", "Lopez", "Coste")
HOUSEHOLDS_PER_COMMUNE = 20
HOUSES = 16  # each of the other households lives at the "bis" of one of these
SITES = {0: ("Camping du Vidourle", 40), 1: ("Résidence Les Oliviers", 25)}  # by commune: a campsite, a care home


@dataclass(frozen=True)
class Household:
    name: str
    commune: Territory
    address: str
    phone: str
    size: int


@dataclass
class Call:
    """Something that a household told Boucle. `word` appears in it and nowhere else."""

    household: Household
    word: str
    owner: Territory  # who must find it: the commune, or the group while the commune is unknown
    open_crises: list[int]  # when it was sent
    has_chosen_crisis: bool = False


@dataclass
class Town:
    front: Front
    rng: random.Random
    group: Territory
    communes: list[Territory]
    households: list[Household]
    secretaries: dict[Territory, Visitor]
    mayors: dict[Territory, Visitor]
    crises: dict[Territory, Situation] = field(default_factory=dict)  # those that are open
    calls: list[Call] = field(default_factory=list)
    story: list[str] = field(default_factory=list)
    numbers: itertools.count = field(default_factory=lambda: itertools.count(1))

    @property
    def places(self) -> list[Territory]:
        return [self.group, *self.communes]

    def note(self, sentence: str) -> None:
        self.story.append(sentence)

    @contextmanager
    def telling_its_story(self):
        try:
            yield
        except AssertionError as error:
            error.add_note("\n".join(f"{number}. {sentence}" for number, sentence in enumerate(self.story, 1)))
            raise

    def make_word(self) -> str:
        return f"repère{next(self.numbers)}z"


def build_town(front: Front, seed: int = 0) -> Town:
    territories_actions.load_territories(places=(territories.FRANCE, GROUP, *COMMUNES))
    situations.loaded()
    group = territories_actions.open_territory(territory=Territory.objects.get(code=GROUP.code))
    communes = [Territory.objects.get(code=each.code) for each in COMMUNES]
    return Town(
        front=front,
        rng=random.Random(seed),
        group=group,
        communes=communes,
        households=[each for number, commune in enumerate(communes) for each in _list_households(number, commune)],
        secretaries={place: front.open(accounts.coordinator(place)) for place in (group, *communes)},
        mayors={place: front.open(accounts.coordinator(place)) for place in (group, *communes)},
    )


def build_belgian_town(front: Front, seed: int) -> Town:
    """Trooz has a site of its own, and no group."""
    situations.loaded()
    trooz = address_towns.open_commune(address_towns.BELGIUM, address_towns.TROOZ)
    secretary, mayor = (front.open(accounts.coordinator(trooz)) for _role in range(2))
    return Town(front, random.Random(seed), trooz, [trooz], [], {trooz: secretary}, {trooz: mayor})


def _list_households(commune_number: int, commune: Territory) -> list[Household]:
    households = []
    for number in range(HOUSEHOLDS_PER_COMMUNE):
        name, size = FAMILIES[number % len(FAMILIES)], 1 + number % 4
        if number == 0 and commune_number in SITES:
            name, size = SITES[commune_number]
        line = 1 if number == 2 else number  # two neighbours share a phone
        plate = number + 1 if number < HOUSES else f"{number - HOUSES + 1}bis"
        address = f"{plate} {STREETS[number % len(STREETS)]}"
        households.append(Household(name, commune, address, f"063998{commune_number}{line:03}", size))
    return households
