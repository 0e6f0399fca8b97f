"""Place cases in the streets of an evacuated zone."""

import re
from collections import defaultdict
from collections.abc import Iterable
from functools import cached_property

from django.db.models import Q, QuerySet

from boucle.during.cases import queries
from boucle.during.cases.enums import Instruction
from boucle.during.cases.models import Case
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.maps import streets
from boucle.during.crisis.models import Zone
from boucle.during.crisis.zones.impact import Impact
from boucle.foundation.core import text
from boucle.foundation.privacy import addresses as privacy_addresses
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_containing, match_overlapping

HOUSE_NUMBER = re.compile(r"^\s*(\d{1,5})|\s(\d{1,3})\w?\s*(?:,|$)")  # Belgians write it after the street
FRENCH_NUMBER = re.compile(r"^\d+ ")


class StreetIndex:
    """Finds which of the listed streets a written address names, so that one team gets all its doors."""

    def __init__(self, names: Iterable[str]) -> None:
        self.by_word: dict[str, list[str]] = defaultdict(list)
        self.found: dict[str, str] = {}
        for name in sorted(set(names)):
            self.by_word["".join(streets.list_key_words(name.partition(" (")[0])[-1:])].append(name)

    @classmethod
    def load(cls, situation: Situation) -> "StreetIndex":
        return cls(
            queries.select_all(situation).exclude(street="").order_by().values_list("street", flat=True).distinct()
        )

    def place(self, case: Case) -> None:
        case.number = parse_house_number(case.address)
        written = FRENCH_NUMBER.sub("1 ", case.address)  # so that neighbours share one look-up
        if written not in self.found:
            self.found[written] = self._find_street(written)
        case.street = self.found[written] or privacy_addresses.strip_house_number(case.address)

    def _find_street(self, address: str) -> str:
        """A doubtful address keeps its own street: a team must not look for it in one that only resembles it."""
        words = text.tokenize(address)
        names = [name for word in words for name in self.by_word.get(word, ())]
        if not names:  # perhaps misspelt
            names = [name for key in self.by_word if streets.is_in_street(words, [key]) for name in self.by_word[key]]
        named = (name for name in names if streets.names_street(address, name.partition(" (")[0]))
        return max(named, key=lambda name: len(set(text.tokenize(name)) & set(words)), default="")


class EvacuatedZones:
    """The zones that a crisis evacuates. They are slow to load, so use one instance for many addresses."""

    def __init__(self, situation: Situation) -> None:
        self.situation = situation

    @cached_property
    def impacts(self) -> list[Impact]:
        return [Impact(zone) for zone in select_evacuated_zones(self.situation)]

    @cached_property
    def _streets(self) -> StreetIndex:
        return StreetIndex.load(self.situation)

    def find(self, address: str) -> Zone | None:
        impacts = self.impacts if address else ()
        return next((each.zone for each in impacts if each.contains_address(address, self.situation.territory)), None)

    def place(self, case: Case) -> None:
        """Put a case under the order that covers its address, if there is one. It is not saved."""
        if zone := self.find(case.address):
            case.zone = zone
            case.instruction = Instruction.LEAVE
            self._streets.place(case)


def parse_house_number(address: str) -> int:
    match = HOUSE_NUMBER.search(address)
    return int(match[1] or match[2]) if match else 0


def select_evacuated_zones(situation: Situation) -> QuerySet[Zone]:
    zones = Zone.objects.filter(room=situation.pk, kind=ZoneKind.EVACUATED, ended_at=None)
    return zones.select_related("room__situation__territory")


def select_orders_in_force(situation: Situation, kind: ZoneKind = ZoneKind.EVACUATED) -> QuerySet[Zone]:
    """Select the orders of every crisis that overlaps this one. Closing a crisis does not lift its orders."""
    zones = Zone.objects.filter(kind=kind, ended_at=None).select_related("room__situation__territory")
    if situation.nature not in PUBLIC_NATURES:
        return zones.filter(room=situation.pk)
    real = Situation.objects.public().filter(match_overlapping(situation.territory_id))
    return zones.filter(room__situation__in=real)


def find_evacuated_zone(situation: Situation, address: str) -> Zone | None:
    return EvacuatedZones(situation).find(address)


def find_evacuating_situation(place: Territory, address: str) -> Situation | None:
    """Of the real crises that cover a place, return the one that evacuates this address, or else any address.

    The place's own crisis comes first. Once closed, it still counts for the addresses that it has not let return.
    """
    zones = Zone.objects.filter(kind=ZoneKind.EVACUATED, ended_at=None).values("room")
    covering = Situation.objects.public().filter(match_containing(place.pk), Q(closed_at=None) | Q(territory=place))
    found = sorted(
        covering.filter(pk__in=zones).order_by("-pk"), key=lambda each: (each.territory_id != place.pk, each.is_closed)
    )
    holders = (each for each in found if find_evacuated_zone(each, address))
    return next(holders, None) or next((each for each in found if not each.is_closed), None)
