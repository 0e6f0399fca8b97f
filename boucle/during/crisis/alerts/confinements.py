"""Decide who is in a shelter that nobody may leave, and so must not be told to go home."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from django.db.models import Q

from boucle.during.cases.enums import CaseStatus
from boucle.during.cases.homes import HomeIndex
from boucle.during.cases.models import Case
from boucle.during.cases.queries import build_root_id
from boucle.during.crisis.alerts import named_shelters
from boucle.during.crisis.models import Room, Shelter, Stay
from boucle.during.crisis.shelters import queries as shelters_queries
from boucle.foundation.territories.addresses.values import Address


@dataclass(frozen=True)
class Confinement:
    shelter: Shelter
    is_guessed: bool = False  # they share only an address with somebody who is there


class Confinements:
    """Use one instance for many households."""

    def __init__(self, room: Room) -> None:
        self._room = room
        self._shelters = list(shelters_queries.with_orders(shelters_queries.select_exposed(room)))
        self._confined = {each.pk: each for each in self._shelters if each.is_confined}

    def find(self, key: str, numbers: Sequence[str], home: Address) -> Confinement | None:
        """Return the shelter that a household may not leave, if any.

        A shelter's register counts first, then news that the household has arrived at one.
        Failing both, it may be with somebody of its address who is in a register.
        """
        if not self._confined:
            return None
        if shelter := self._registered.find_own(key, numbers):
            return Confinement(shelter)
        if shelter := self._arrived.find_own(key, numbers):
            return Confinement(shelter) if shelter.is_confined else None
        shelter = self._registered.find_by_home(home)
        return Confinement(shelter, is_guessed=True) if shelter else None

    @cached_property
    def _registered(self) -> _Presences:
        stays = Stay.objects.filter(shelter__in=list(self._confined), left_at=None, case__isnull=False)
        rows = stays.values_list(build_root_id("case__"), "shelter")
        return _Presences({root_id: self._confined[shelter_id] for root_id, shelter_id in rows})

    @cached_property
    def _arrived(self) -> _Presences:
        arrived = Case.objects.filter(situation=self._room.situation, status=CaseStatus.ARRIVED, merged_into=None)
        places = dict(arrived.values_list("pk", "place"))
        named = {place: self._find_named(place) for place in set(places.values())}
        return _Presences({root_id: shelter for root_id, place in places.items() if (shelter := named[place])})

    def _find_named(self, place: str) -> Shelter | None:
        """Return the shelter that a place names. If it names two, the one under an order is the safer guess."""
        named = named_shelters.search(named_shelters.normalize(place), self._shelters)
        return max(named, key=lambda each: each.is_confined, default=None)


class _Presences:
    """Finds the shelter where a case is, from its key, its phone numbers or its address."""

    def __init__(self, shelters: dict[int, Shelter]) -> None:
        self._shelters = shelters  # by the id of a case
        root_ids = list(shelters)
        rows = Case.objects.filter(Q(pk__in=root_ids) | Q(merged_into__in=root_ids)).select_related("split_from")
        self._index = HomeIndex(rows)

    def find_own(self, key: str, numbers: Sequence[str]) -> Shelter | None:
        return self._choose(self._index.find_own(key, numbers))

    def find_by_home(self, home: Address) -> Shelter | None:
        return self._choose(self._index.find_housemates(home))

    def _choose(self, rows: Sequence[Case]) -> Shelter | None:
        """Return the shelter of these rows. A parted household is kept in if any of its parts is."""
        shelters = (self._shelters.get(row.pk) or self._shelters[row.root_id] for row in rows)
        return max(shelters, key=lambda each: each.is_confined, default=None)
