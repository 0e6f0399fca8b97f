"""Chance-corrected agreement: Kendall's W, Cohen's kappa and Krippendorff's alpha."""

from collections import Counter
from collections.abc import Hashable, Iterable, Sequence

import numpy as np
import scipy
from numpy.typing import NDArray

from boucle.together.consultations.engine.errors import TranslatableError, gettext_noop


def rank_with_ties(rows: NDArray[np.float64]) -> NDArray[np.float64]:
    """Rank each row of a (people, options) array from 1; ties get their mean rank."""
    if rows.size == 0:
        return rows
    return np.asarray(scipy.stats.rankdata(rows, axis=1), dtype=np.float64)


def kendall(ranks: NDArray[np.float64]) -> float | None:
    """Return Kendall's coefficient of concordance W (0 to 1), tie-corrected, for complete (people, options) ranks.

    W = χ² / (m (n − 1)) with Friedman's χ², m people and n options (Kendall & Babington Smith 1939; Legendre 2005). It
    is None with fewer than two people or options, or if every ranking is fully tied.
    """
    people, options = map(int, ranks.shape)
    if people < 2 or options < 2 or bool((ranks == ranks[:, :1]).all()):
        return None
    if options == 2:  # scipy needs three options; with two, Friedman's χ² is (a − b)² / (a + b)
        first = int((ranks[:, 0] < ranks[:, 1]).sum())
        second = int((ranks[:, 0] > ranks[:, 1]).sum())
        return float(first - second) ** 2 / ((first + second) * people)
    result = scipy.stats.friedmanchisquare(*ranks.T)
    return float(min(1.0, max(0.0, result.statistic / (people * (options - 1)))))


def kappa(
    first: Sequence[int] | NDArray[np.int64], second: Sequence[int] | NDArray[np.int64], weights: str | None = None
) -> float | None:
    """Return Cohen's kappa (−1 to 1) for paired categories numbered from 0.

    `weights`: None for unweighted (Cohen 1960), "linear" or "quadratic" (Cohen 1968). None without pairs, or if only
    one category occurs.
    """
    if len(first) != len(second):
        raise TranslatableError(
            gettext_noop("Each answer has its place in every column: the columns have different lengths.")
        )
    if len(first) == 0 or len({*map(int, first), *map(int, second)}) == 1:
        return None
    size = int(max(*first, *second)) + 1
    observed = np.zeros((size, size))
    np.add.at(observed, (np.asarray(first), np.asarray(second)), 1)
    expected = np.outer(observed.sum(axis=1), observed.sum(axis=0)) / len(first)
    distance = np.abs(np.subtract.outer(np.arange(size), np.arange(size)))
    cost = {None: distance > 0, "linear": distance, "quadratic": distance**2}[weights]
    return max(-1.0, float(1 - (cost * observed).sum() / (cost * expected).sum()))


def percent_agreement(units: Iterable[Sequence[Hashable | None]]) -> float | None:
    """Return the share (0 to 1) of coder pairs that agree, or None if no unit was coded twice.

    A unit lists each coder's value for one answer. The value is None if the coder did not read the answer.
    """
    agreeing = pairs = 0
    for counts in _count_pairable_values(units):
        total = counts.total()
        agreeing += sum(count * (count - 1) for count in counts.values())
        pairs += total * (total - 1)
    return agreeing / pairs if pairs else None


def krippendorff(units: Iterable[Sequence[Hashable | None]]) -> float | None:
    """Return Krippendorff's alpha for nominal values, any number of coders and missing values; 1 is perfect, 0 chance.

    α = ((n − 1) Σ o_cc − Σ n_c (n_c − 1)) / (n (n − 1) − Σ n_c (n_c − 1)), where each unit with m ≥ 2 values adds
    coincidences o_cc weighted 1/(m − 1): K. Krippendorff, "Computing Krippendorff's Alpha-Reliability" (2011), section
    D. None if fewer than two values can be paired, or if all are equal.
    """
    coincident = 0.0
    values: Counter[Hashable] = Counter()
    for counts in _count_pairable_values(units):
        coincident += sum(count * (count - 1) for count in counts.values()) / (counts.total() - 1)
        values += counts
    total = values.total()
    expected = sum(count * (count - 1) for count in values.values())
    if total * (total - 1) == expected:
        return None
    return ((total - 1) * coincident - expected) / (total * (total - 1) - expected)


def _count_pairable_values(units: Iterable[Sequence[Hashable | None]]) -> Iterable[Counter[Hashable]]:
    for unit in units:
        counts: Counter[Hashable] = Counter(value for value in unit if value is not None)
        if counts.total() > 1:
            yield counts
