"""Statistics and verdict of one scale or estimate item in one Delphi round.

`delphi_kinds` handles choices, rankings and placements. None or NaN means "no opinion". Any number of answers is valid,
even zero: a statistic that cannot be computed is None.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np
import scipy

from boucle.together.consultations.engine import delphi_groups, delphi_summary, delphi_verdict, quantiles
from boucle.together.consultations.engine.delphi_groups import Group
from boucle.together.consultations.engine.delphi_summary import Summary
from boucle.together.consultations.engine.delphi_types import Rule, Verdict
from boucle.together.consultations.engine.errors import TranslatableError, gettext_noop
from boucle.together.consultations.engine.quantiles import Answers

CONFIDENCE = 0.95
RESAMPLES = 1999
MAX_BATCH_CELLS = 2_000_000  # resampled answers held in memory: 16 MB


@dataclass(frozen=True)
class Interval:
    low: float
    high: float
    confidence: float = CONFIDENCE


@dataclass(frozen=True)
class Item:
    summary: Summary
    verdict: Verdict
    interval: Interval | None  # 95% interval of the median; None with fewer than two opinions or no seed
    groups: tuple[Group, ...] = ()


@dataclass(frozen=True)
class Estimate:
    """The result of a three-point estimate (low, best, high). `item` holds the statistics of the best guesses."""

    item: Item
    mean_width: float | None  # high − low, in the unit of the scale; None where nobody gave both
    widths: int  # number of people who gave both a low and a high value


def scale(values: Answers, rule: Rule, groups: Sequence[str] = (), seed: int | None = 0) -> Item:
    """Return the statistics and verdict of a list of ratings. Raise TranslatableError for a rating off the scale.

    `groups[i]` is the stakeholder group of answer i, or "". `seed` seeds the bootstrap interval of the median. Pass
    None to skip the interval, which takes most of the time on a large panel.
    """
    answers = quantiles.to_array(values)
    _check_lengths(answers, groups or answers)
    summary = delphi_summary.summarize(answers, rule)
    return Item(
        summary=summary,
        verdict=delphi_verdict.compute_verdict(summary, rule),
        interval=None if seed is None else median_interval(answers, rule.quantile, seed),
        groups=delphi_groups.summarize_groups(answers, groups, rule) if groups else (),
    )


def estimate(
    lows: Answers, bests: Answers, highs: Answers, rule: Rule, groups: Sequence[str] = (), seed: int | None = 0
) -> Estimate:
    """Return the statistics and verdict of three-point estimates. Raise TranslatableError unless low ≤ best ≤ high."""
    low, best, high = (quantiles.to_array(values) for values in (lows, bests, highs))
    _check_lengths(low, best, high)
    if (low > best).any() or (best > high).any() or (low > high).any():
        raise TranslatableError(gettext_noop("An estimate goes from low to best to high, in rising order."))
    widths = quantiles.sort_opinions(high - low)
    return Estimate(
        item=scale(best, rule, groups, seed),
        mean_width=float(widths.mean()) if widths.size else None,
        widths=int(widths.size),
    )


def _check_lengths(*columns: Sequence[str] | np.ndarray[tuple[int, ...], np.dtype[np.float64]]) -> None:
    if len({len(column) for column in columns}) > 1:
        raise TranslatableError(
            gettext_noop("Each answer has its place in every column: the columns have different lengths.")
        )


def median_interval(values: Answers, method: str, seed: int = 0) -> Interval | None:
    """Percentile bootstrap of the median (Efron & Tibshirani, An Introduction to the Bootstrap, 1993, chapter 13).

    It returns None with fewer than two opinions. The interval depends on the seed but not on the order of the answers,
    and always lies within their range.
    """
    opinions = quantiles.sort_opinions(values)
    if opinions.size < 2:
        return None

    def median(sample: Any, axis: int) -> Any:
        return np.quantile(sample, 0.5, axis=axis, method=method)  # type: ignore[call-overload]  # `method` is a plain str

    confidence_interval = scipy.stats.bootstrap(
        (opinions,),
        median,
        n_resamples=RESAMPLES,
        batch=max(1, MAX_BATCH_CELLS // opinions.size),
        confidence_level=CONFIDENCE,
        method="percentile",
        vectorized=True,
        rng=np.random.default_rng(seed),
    ).confidence_interval
    return Interval(float(confidence_interval.low), float(confidence_interval.high))
