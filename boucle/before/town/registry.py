"""The packages above say where a record is used, so that nobody removes it unawares, and who is on the register."""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from boucle.before.town.models import Entry
from boucle.foundation.territories.addresses.values import Address
from boucle.foundation.territories.models import Territory


class Use(NamedTuple):
    label: str
    url: str


USE_FINDERS: list[Callable[[Entry], Iterable[Use]]] = []
# Each yields the id, the address and the commune's id of a territory's registered people.
RESIDENT_FINDERS: list[Callable[[Territory], Iterable[tuple[int, Address, int]]]] = []


def list_uses(entry: Entry) -> list[Use]:
    return list(dict.fromkeys(use for find in USE_FINDERS for use in find(entry)))
