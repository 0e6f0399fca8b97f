"""Compare the people who dropped out with those who stayed.

If dissenters leave, agreement seems to grow even though nobody changed their mind.
"""

from collections.abc import Iterable
from dataclasses import dataclass

import numpy as np

from boucle.together.consultations.engine import quantiles
from boucle.together.consultations.engine.quantiles import SortedOpinions
from boucle.together.consultations.engine.stability import AnswersByParticipant


@dataclass(frozen=True)
class Cohort:
    """Statistics of one cohort in the previous round. A cohort is either the stayers or the leavers.

    `median` and `dissenting` are None if the cohort is hidden or empty.
    """

    n: int  # people who had an opinion in the previous round
    median: float | None
    dissenting: int | None  # people whose rating was outside the overall interquartile range


@dataclass(frozen=True)
class Dropout:
    stayers: Cohort
    leavers: Cohort
    difference: float | None  # the leavers' median minus the stayers' median, in scale units
    is_hidden: bool  # one of the two cohorts is too small to stay anonymous


@dataclass(frozen=True)
class PanelChange:
    """How many respondents stayed, left or joined since the previous round."""

    stayed: int
    left: int
    joined: int


def compare_panels(before: Iterable[str], after: Iterable[str]) -> PanelChange:
    first = set(before)
    second = set(after)
    return PanelChange(stayed=len(first & second), left=len(first - second), joined=len(second - first))


def dropout(before: AnswersByParticipant, after: AnswersByParticipant, method: str, minimum_cell: int = 1) -> Dropout:
    """Compare the previous round's ratings of two cohorts: stayers, who answered the item again, and leavers.

    Somebody who answers "no opinion" is a stayer. `method` is the quantile method. If either cohort is not empty but
    has fewer than `minimum_cell` people, the statistics of both are hidden.
    """
    stayed = quantiles.sort_opinions(value for name, value in before.items() if name in after)
    left = quantiles.sort_opinions(value for name, value in before.items() if name not in after)
    is_hidden = any(0 < len(part) < minimum_cell for part in (stayed, left))
    bounds = quantiles.quartiles(np.concatenate((stayed, left)), method)
    stayers, leavers = (_summarize_cohort(each, bounds, method, is_hidden) for each in (stayed, left))
    has_medians = stayers.median is not None and leavers.median is not None
    return Dropout(
        stayers=stayers,
        leavers=leavers,
        difference=leavers.median - stayers.median if has_medians else None,  # type: ignore[operator]  # both medians checked above
        is_hidden=is_hidden,
    )


def _summarize_cohort(opinions: SortedOpinions, bounds: quantiles.Quartiles, method: str, is_hidden: bool) -> Cohort:
    if is_hidden or not len(opinions) or bounds.q1 is None or bounds.q3 is None:
        return Cohort(len(opinions), None, None)
    dissenting = int(((opinions < bounds.q1) | (opinions > bounds.q3)).sum())
    return Cohort(len(opinions), quantiles.quartiles(opinions, method).median, dissenting)
