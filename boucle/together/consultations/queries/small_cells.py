"""Hide the counts of small groups, and prevent them from being deduced from the total."""

from collections.abc import Hashable, Mapping
from typing import TypeVar

from django.utils.translation import gettext as _

Key = TypeVar("Key", bound=Hashable)


def select_visible_groups(sizes: Mapping[Key, int], minimum: int) -> frozenset[Key]:
    """Return the groups that may be shown alongside a known total.

    Groups under `minimum` are hidden. If the hidden groups total less than `minimum`, a reader could find their size by
    subtraction, so the smallest visible group is hidden too. Empty groups are hidden like any small group, so that a
    reader cannot tell 0 from 1.
    """
    visible = {key for key, size in sizes.items() if size >= minimum}
    hidden = [size for key, size in sizes.items() if key not in visible]
    if hidden and sum(hidden) < minimum and visible:
        visible.remove(min(visible, key=lambda key: (sizes[key], str(key))))
    return frozenset(visible)


def mask_high_counts(counts: Mapping[Key, int], invited: Mapping[Key, int], minimum: int) -> dict[Key, int | str]:
    """Return each group's number of respondents, masking any number that would identify its few absentees.

    For example, 14 out of 15 `invited` becomes "11 or more" if `minimum` is 5. A second group may become "hidden", so
    that the masked number cannot be found by subtraction from the total.
    """
    absent = {key: invited[key] - count for key, count in counts.items() if 0 < count <= invited.get(key, 0)}
    shown: dict[Key, int | str] = dict(counts)
    for key in absent.keys() - select_visible_groups(absent, minimum):
        floor = _("%(count)s or more") % {"count": max(minimum, invited[key] - minimum + 1)}
        shown[key] = floor if absent[key] < minimum else _("hidden")
    return shown
