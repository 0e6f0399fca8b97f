"""Put cases under the orders that hold their address, and at their door."""

from collections.abc import Collection
from functools import cached_property

from django.db.models import Min, Q, QuerySet

from boucle.during.cases import queries
from boucle.during.cases.enums import CaseInstruction
from boucle.during.cases.models import Case
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.instructions import engine
from boucle.during.crisis.instructions import queries as instructions_queries
from boucle.during.crisis.instructions.engine import Order, Orders
from boucle.during.crisis.models import Zone
from boucle.foundation.core import fast_select, text
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.addresses.areas import Verdict
from boucle.foundation.territories.addresses.values import Address
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_containing

MAX_STREET_LENGTH = 180  # leaves room for the number


class Doors:
    """Gives cases their door. A street has one name on a crisis's list, so that one team gets all of it."""

    def __init__(self, situation: Situation) -> None:
        self.situation = situation

    def assign(self, case: Case) -> None:
        """An address that nobody could find gets no door: it waits among those to place. The case is not saved."""
        address = case.location
        is_elsewhere = case.is_unlocated and not _may_share_street(address, case.zone)
        case.street = "" if is_elsewhere else self._find_street(address, is_inside=not case.is_unlocated)
        case.number = address.number if case.street else 0
        case.door = address.house_key if case.street else ""

    def name_street(self, address: Address) -> str:
        if address.street_id not in self._names:
            commune = reader.find_commune(address, self.situation.territory)
            towns = [address.locality, commune.name if commune != self.situation.territory else ""]
            self._names[address.street_id] = format_street(address.street, ", ".join(filter(None, towns)))
        return self._names[address.street_id]

    def _find_street(self, address: Address, *, is_inside: bool) -> str:
        if address.is_doubtful and not is_inside:
            return ""
        if address.is_guess and len({each.street_id for each in address.candidates}) == 1:
            return self.name_street(address.candidates[0])
        return self.name_street(address) if address.street_key else address.words

    @cached_property
    def _names(self) -> dict[tuple[str, str, str], str]:
        doors = queries.select_all(self.situation).exclude(street="").order_by()
        # A street's first door too, since somebody may have been listed there before it.
        first = Case.objects.filter(
            _match_first_of_street(doors) | _match_first_of_street(doors.filter(origin="address"))
        )
        # The base names its own streets, and other cases may hold a name that an earlier release made up.
        return {
            case.location.street_id: case.street
            for case in first.order_by("-pk")
            if _is_house_of_base(case) or not case.location.is_in_base
        }


class EvacuatedZones:
    """The zones that a crisis evacuates. They are slow to load, so use one instance for many addresses."""

    def __init__(self, situation: Situation) -> None:
        self.situation = situation

    @cached_property
    def orders(self) -> Orders:
        return instructions_queries.load_orders(self.situation)

    @cached_property
    def own(self) -> list[Order]:
        leaving = (each for each in self.orders.in_force if each.instruction == engine.Instruction.LEAVE)
        return sorted(
            (each for each in leaving if each.zone.room_id == self.situation.pk), key=lambda each: each.zone.pk
        )

    @cached_property
    def doors(self) -> Doors:
        return Doors(self.situation)

    def find(self, address: Address, verdict: Verdict = True, dismissed: Collection[str] | None = None) -> Zone | None:
        if not (address.words or address.pin) or not self.own:
            return None
        answer = engine.decide(address, self.orders, dismissed)
        return next((each.zone for each in self.own if answer.is_inside(each.key) is verdict), None)

    def find_possible(self, case: Case) -> Zone | None:
        """Nobody needs to look for the home of those who are in a shelter."""
        return None if case.origin == "stay" else self.find(case.location, None, case.outside_of)

    def place(self, case: Case) -> None:
        """Put a case under the order that holds its address, or else one that may. It is not saved."""
        address = case.location
        sure = self.find(address, True, case.outside_of)
        possible = None if sure or case.is_evacuating else self.find_possible(case)
        if zone := sure or possible:
            case.zone = zone
            case.instruction = CaseInstruction.LEAVE
            case.is_unlocated = sure is None
            self.doors.assign(case)


def format_street(name: str, town: str) -> str:
    return (f"{name} ({town})" if town else name)[:MAX_STREET_LENGTH]


def format_house(house: Address, street: str) -> str:
    """A street that the base lacks has only the words of its order."""
    return f"{house.number}{house.suffix} {street}" if house.number else house.words or street


def identify_door(house: Address) -> str:
    """Return a door's `Case.door`. Each side of a street that the base lacks has a row of its own."""
    return house.key if house.is_in_base or house.number else f"{house.commune}|{text.fold(house.words)}"


def build_door_key(house: Address) -> str:
    """Return a door's `Case.key`, which is the same whether the commune or its group lists it."""
    return f"address:{format_house(house, format_street(house.street, house.locality))}"


def select_evacuated_zones(situation: Situation) -> QuerySet[Zone]:
    zones = Zone.objects.filter(room=situation.pk, kind=ZoneKind.EVACUATED, ended_at=None)
    return zones.select_related("room__situation__territory")


def find_evacuating_situation(place: Territory, address: Address) -> Situation | None:
    """Of the real crises that cover a place, return the one that evacuates this address, or else any address.

    The place's own crisis comes first. Once closed, it still counts for the addresses that it has not let return.
    """
    found = sorted(_list_evacuating(place.pk), key=lambda each: (each.territory_id != place.pk, each.is_closed))
    if len(found) == 1 and not found[0].is_closed:
        return found[0]
    holders = (each for each in found if EvacuatedZones(each).find(address))
    return next(holders, None) or next((each for each in found if not each.is_closed), None)


def _may_share_street(address: Address, zone: Zone | None) -> bool:
    """A team that is given another street would tell it to leave."""
    if zone is None or zone.is_drawn:
        return address.is_in_base
    return any(each.street_key == address.street_key for each in zone.list_stretches())


def _match_first_of_street(rows: QuerySet[Case]) -> Q:
    return Q(pk__in=rows.values("street").annotate(first=Min("pk")).values("first"))


def _is_house_of_base(case: Case) -> bool:
    return case.origin == "address" and bool(case.number)


@fast_select.cache_sql
def _list_evacuating(place_id: int) -> QuerySet[Situation]:
    zones = Zone.objects.filter(kind=ZoneKind.EVACUATED, ended_at=None).values("room")
    covering = Situation.objects.public().filter(match_containing(place_id), Q(closed_at=None) | Q(territory=place_id))
    return covering.filter(pk__in=zones).select_related("territory").order_by("-pk")
