"""Summarize answers by stakeholder group, hiding the groups small enough to reveal someone's answer."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import numpy as np

from boucle.together.consultations.engine import quantiles
from boucle.together.consultations.engine.delphi_summary import Summary, summarize
from boucle.together.consultations.engine.delphi_types import Rule
from boucle.together.consultations.engine.quantiles import Answers


@dataclass(frozen=True)
class Group:
    name: str
    summary: Summary | None  # None: hidden


def summarize_groups(values: Answers, names: Sequence[str], rule: Rule) -> tuple[Group, ...]:
    """Summarize the answers of each group, sorted by name. `names[i]` is the group of answer i, or "" for none."""
    answers = quantiles.to_array(values)
    group_of = np.array(names, dtype=object)
    group_names = sorted(set(names))
    if group_names in ([], [""]):
        return ()
    counts = {name: int((~np.isnan(answers[group_of == name])).sum()) for name in group_names}
    visible = select_visible_groups(counts, rule.minimum_cell)
    return tuple(
        Group(name, summarize(answers[group_of == name], rule) if name in visible else None) for name in group_names
    )


def select_visible_groups(counts: Mapping[str, int], minimum: int) -> frozenset[str]:
    """Return the groups that may be shown alongside the total.

    Groups smaller than `minimum` are hidden. If the hidden groups total less than `minimum`, a reader could find their
    answers by subtraction, so the smallest visible group is hidden too.
    """
    visible = sorted((count, name) for name, count in counts.items() if count >= minimum)
    hidden = sum(count for count in counts.values() if count < minimum)
    while visible and 0 < hidden < minimum:
        hidden += visible.pop(0)[0]
    return frozenset(name for _, name in visible)
