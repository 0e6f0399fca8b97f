"""Decide who is in a shelter that nobody may leave, and so must not be told to go home."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from django.db.models import Q

from boucle.during.cases.enums import CaseStatus
from boucle.during.cases.homes import HomeIndex
from boucle.during.cases.models import Case
from boucle.during.crisis.alerts import named_shelters
from boucle.during.crisis.models import Room, Shelter, Stay
from boucle.during.crisis.shelters import queries as shelters_queries
from boucle.foundation.territories.addresses.values import Address


@dataclass(frozen=True)
class Confinement:
    row: Case  # in the shelter's register
    is_guessed: bool = False  # they share only an address with it

    def find_shelter(self) -> Shelter | None:
        root_id = self.row.root_id
        stays = Stay.objects.filter(Q(case=root_id) | Q(case__merged_into=root_id), left_at=None)
        return Shelter.objects.filter(households__in=stays).exclude(confinements=None).first()


class Confinements:
    """Use one instance for many households."""

    def __init__(self, room: Room) -> None:
        self._room = room
        self._confined = HomeIndex(shelters_queries.select_confined_cases(room).select_related("split_from"))

    def find(self, key: str, numbers: Sequence[str], home: Address) -> Confinement | None:
        """Somebody of the same address may be with them, unless known to be at another shelter."""
        if not self._confined:
            return None
        if own := self._confined.find_own(key, numbers):
            return Confinement(own[0])
        housemates = self._confined.find_housemates(home)
        if not housemates or self._elsewhere.find_own(key, numbers):
            return None
        return Confinement(housemates[0], is_guessed=True)

    @cached_property
    def _elsewhere(self) -> HomeIndex:
        """Those who have arrived at a shelter that they may leave, whether or not its register has them."""
        shelters = list(shelters_queries.with_orders(shelters_queries.select_exposed(self._room)))
        arrived = Case.objects.filter(situation=self._room.situation, status=CaseStatus.ARRIVED, merged_into=None)
        places = [each for each in set(arrived.values_list("place", flat=True)) if _names_free_shelter(each, shelters)]
        roots = arrived.filter(place__in=places)
        rows = Case.objects.filter(Q(pk__in=roots) | Q(merged_into__in=roots))
        return HomeIndex(rows.select_related("split_from"))


def _names_free_shelter(place: str, shelters: Sequence[Shelter]) -> bool:
    named = named_shelters.search(named_shelters.normalize(place), shelters)
    return bool(named) and not any(each.is_confined for each in named)
