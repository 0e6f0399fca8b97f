"""Hide the counts of small groups, and prevent them from being deduced from the total."""

from collections.abc import Hashable, Mapping
from typing import TypeVar

Key = TypeVar("Key", bound=Hashable)


def select_visible_groups(sizes: Mapping[Key, int], minimum: int) -> frozenset[Key]:
    """Return the groups that may be shown alongside a known total.

    Groups under `minimum` are hidden. If the hidden groups total less than `minimum`, subtraction would reveal them, so
    the smallest visible group is hidden too. Empty groups follow the same rule. Otherwise a reader could tell a group
    of zero from a group of one.
    """
    visible = {key for key, size in sizes.items() if size >= minimum}
    hidden = [size for key, size in sizes.items() if key not in visible]
    if hidden and sum(hidden) < minimum and visible:
        visible.remove(min(visible, key=lambda key: (sizes[key], str(key))))
    return frozenset(visible)
