"""One commune's night, door by door: who lives where, and what staff truly ordered. It uses no rule of the product."""

from dataclasses import dataclass, field

from boucle.foundation.situations.models import Situation
from tests.factories import spellings
from tests.town.world import Town

FRENCH_STREETS = ("Rue du Moulin", "Rue du Moulin Neuf", "Avenue du 8 Mai 1945", "Chemin des Tanneurs")
BELGIAN_STREETS = ("Rue de la Fenderie", "Grand'Rue", "Chaussée de Verviers", "Rue du Rivage")
NUMBERS = range(1, 9)
PARTS = {"": NUMBERS, "côté pair": (2, 4, 6, 8), "côté impair": (1, 3, 5, 7), "du 1 au 4": (1, 2, 3, 4)}
PARTS["jusqu'au pont"] = NUMBERS
KINDS = {"leave": "evacuated", "stay": "confined", "ready": "ready"}  # gravest first
LANDMARKS = ("la ferme après le pont", "derrière l'église")
STATES = ("À secourir", "À transporter", "À confirmer", "Reste sur place", "Victime", "En sécurité")
RESCUE, TRANSPORT, TO_CONFIRM, STAYS, CASUALTY, SAFE = STATES


@dataclass(eq=False)
class Resident:
    name: str
    phone: str  # in E.164
    house: spellings.House
    is_careful: bool = False
    gives_landmark: bool = False  # always, in place of their address
    is_subscribed: bool = False
    earlier_orders: list[Order] = field(default_factory=list, compare=False)  # held them when they subscribed
    has_given_address: bool = False
    is_vague: bool = False  # they gave a landmark, or mistyped their street
    has_given_news: bool = False
    size: int = 1
    has_given_size: bool = False
    state: str = ""  # according to the latest news; empty until they are listed
    is_sheltered: bool = False
    at_home: int = 0  # left behind by those who are in a shelter, and counted by no news since
    is_checked_in_last: bool = False  # their latest news is the shelter's register
    is_dead: bool = False
    is_homeless: bool = False
    is_fragile: bool = False
    has_file: bool = False
    has_damage: bool = False


@dataclass
class Order:
    lines: list[tuple[str, str]]  # a street, and a key of `PARTS`
    instruction: str = "leave"
    zone_id: int = 0
    alert_ids: list[int] = field(default_factory=list)

    @property
    def text(self) -> str:
        return "\n".join(f"{street} {part}".strip() for street, part in self.lines)

    def repeats(self, other: Order) -> bool:
        own, others = ([(street, PARTS[part]) for street, part in each.lines] for each in (self, other))
        return (own, self.instruction) == (others, other.instruction)

    def holds(self, house: spellings.House) -> bool:
        return any(house.street == street and house.number in PARTS[part] for street, part in self.lines)


@dataclass
class Ledger:
    town: Town
    streets: tuple[str, ...]
    residents: list[Resident]
    houses: list[spellings.House]  # the commune's address base
    crisis: Situation | None = None
    orders: list[Order] = field(default_factory=list)  # in force
    ended: list[Order] = field(default_factory=list)
    has_base: bool = False

    @property
    def commune(self):
        return self.town.communes[0]

    @property
    def secretary(self):
        return self.town.secretaries[self.commune]

    def list_orders(self, resident: Resident) -> list[Order]:
        return [each for each in self.orders if each.holds(resident.house)]

    def get_instruction(self, resident: Resident) -> str:
        """Return what they must do, or nothing."""
        holding = {each.instruction for each in self.list_orders(resident)}
        return next((each for each in KINDS if each in holding), "")

    def count_states(self) -> dict[str, str]:
        """A household that never said how many they are counts as one."""
        figures = {}
        for state in STATES:
            if households := [each for each in self.residents if each.state == state]:
                figures[state] = str(sum(each.size if each.has_given_size else 1 for each in households))
        return figures

    def write_address(self, resident: Resident) -> str:
        rng = self.town.rng
        way = rng.choice([*spellings.list_ways(resident.house), "landmark", "landmark"])
        if resident.is_careful and way in ("landmark", "typo"):
            way = "box"
        if resident.gives_landmark:
            way = "landmark"
        resident.has_given_address = True
        resident.is_vague |= way in ("landmark", "typo")
        words = rng.choice(LANDMARKS) if way == "landmark" else spellings.write(resident.house, rng, way)
        self.town.note(f"{resident.name}, of {resident.house.plate} {resident.house.street}, writes “{words}”.")
        return words
