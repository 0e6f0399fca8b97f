"""The packages above say where a record is used, so that nobody removes it unawares."""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from boucle.before.town.models import Entry


class Use(NamedTuple):
    label: str
    url: str


USE_FINDERS: list[Callable[[Entry], Iterable[Use]]] = []


def list_uses(entry: Entry) -> list[Use]:
    return list(dict.fromkeys(use for find in USE_FINDERS for use in find(entry)))
