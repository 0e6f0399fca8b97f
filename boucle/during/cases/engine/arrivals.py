"""Whether two lines of the shelters' registers, once they are in one case, are the same people or more of them."""

from collections.abc import Sequence
from typing import NamedTuple

from boucle.foundation.core.person_names import Likeness, Name


class Arrival(NamedTuple):
    id: int
    name: str
    size: int


def find_twin(new: Arrival, earlier: Sequence[Arrival], site_name: str = "") -> list[Arrival]:
    """Return the last arrival of the same name and size, if any. A site's coaches all bear its name: they add up."""
    name = Name(new.name)
    if name.is_within(Name(site_name)):
        return []
    return [each for each in earlier if each.size == new.size and Name(each.name).compare(name) == Likeness.SAME][-1:]


def find_excess(new: Arrival, earlier: Sequence[Arrival], expected: int) -> list[Arrival]:
    """A household's arrivals add up until they are more than its known size. Return those that the new one repeats."""
    if new.size + sum(each.size for each in earlier) <= expected:
        return []
    return [each for each in earlier if each.size == new.size][-1:] or list(earlier)
