"""Measure how much people's answers change between two rounds.

Compare only the people who gave an opinion in both rounds, so that dropping out is not mistaken for a change of mind
(see the `dropout` module). `Stability.stable` uses the rule's thresholds and not the p-values, because a test on a
small panel is rarely significant.
"""

from collections.abc import Mapping
from dataclasses import dataclass

import numpy as np
import scipy
from numpy.typing import NDArray

from boucle.together.consultations.engine import agreement, delphi_summary, delphi_verdict, quantiles
from boucle.together.consultations.engine.delphi_types import Rule

AnswersByParticipant = Mapping[str, float | None]  # None or NaN: "no opinion"
Column = NDArray[np.float64]

MAX_EXACT_CHANGES = 200  # the exact signed-rank test then takes milliseconds


@dataclass(frozen=True)
class Stability:
    n: int  # people with an opinion in both rounds
    changed: int  # how many of them changed their answer
    histogram: float | None  # net share that moved to another rating, 0 to 1; None without pairs
    kappa: float | None  # weighted, −1 to 1; None without pairs, or if all stayed on one rating
    wilcoxon_p: float | None  # None where nobody changed
    mcnemar_p: float | None  # tests switches to or from agreement; None without a threshold, or if nobody switched
    coefficient_change: float | None  # change in sd / mean; None if either is undefined
    stable: bool | None  # by the rule's thresholds; None with too few answers, or if no measure can be computed


def stability(before: AnswersByParticipant, after: AnswersByParticipant, rule: Rule) -> Stability:
    """Compare two successive rounds of an item. Raise TranslatableError for an answer off the scale."""
    first, second = _pair_opinions(before, after)
    for column in (first, second):
        delphi_summary.check_scale(np.sort(column), rule)
    histogram = _compute_histogram_change(first, second, rule)
    kappa = agreement.kappa(
        delphi_summary.to_bin_indexes(first, rule),
        delphi_summary.to_bin_indexes(second, rule),
        rule.stability.kappa_weights,
    )
    change = _compute_cv_change(first, second)
    return Stability(
        n=len(first),
        changed=int((first != second).sum()),
        histogram=histogram,
        kappa=kappa,
        wilcoxon_p=compute_wilcoxon_p(first, second),
        mcnemar_p=_compute_mcnemar_p(first, second, get_agreement_threshold(rule)),
        coefficient_change=change,
        stable=_is_stable(len(first), histogram, kappa, change, rule),
    )


def _pair_opinions(before: AnswersByParticipant, after: AnswersByParticipant) -> tuple[Column, Column]:
    """Return the paired opinions, sorted so that no statistic depends on input order."""
    both = sorted(set(before) & set(after))
    first = quantiles.to_array(before[name] for name in both)
    second = quantiles.to_array(after[name] for name in both)
    is_paired = ~(np.isnan(first) | np.isnan(second))
    first = first[is_paired]
    second = second[is_paired]
    order = np.lexsort((second, first))
    return first[order], second[order]


def _compute_histogram_change(first: Column, second: Column, rule: Rule) -> float | None:
    """Return the total variation distance between both rounds' histograms (Scheibe, Skutsch & Schofer 1975)."""
    if not len(first):
        return None
    counts = [np.array(delphi_summary.count_by_bin(column, rule)) for column in (first, second)]
    return float(np.abs(counts[1] - counts[0]).sum() / 2 / len(first))


def compute_wilcoxon_p(first: Column, second: Column) -> float | None:
    """Return the two-sided p-value of the signed-rank test (Wilcoxon 1945), ignoring unchanged answers.

    It is exact for up to 200 changes, even with ties. Beyond that, the normal approximation is used.
    """
    differences = np.round(second - first, 9)  # so that 0.3 − 0.2 and 0.2 − 0.1 tie
    differences = differences[differences != 0]
    if not len(differences):
        return None
    return (
        compute_exact_signed_rank_p(differences)
        if len(differences) <= MAX_EXACT_CHANGES
        else float(scipy.stats.wilcoxon(differences, method="asymptotic").pvalue)
    )


def compute_exact_signed_rank_p(differences: Column) -> float:
    """Return the exact two-sided p of the Wilcoxon signed-rank test, by dynamic programming over rank sums.

    scipy is not used because, with ties, it enumerates all 2ⁿ sign patterns, which takes a second for 13 people.
    """
    ranks = np.rint(2 * scipy.stats.rankdata(np.abs(differences))).astype(np.int64)  # doubled: tied ranks end in a half
    probabilities = np.zeros(int(ranks.sum()) + 1)
    probabilities[0] = 1.0
    for rank in np.sort(ranks):
        probabilities[rank:] = (probabilities[rank:] + probabilities[: len(probabilities) - rank]) / 2
        probabilities[:rank] /= 2
    positive = int(ranks[differences > 0].sum())
    return float(min(1.0, 2 * min(probabilities[: positive + 1].sum(), probabilities[positive:].sum())))


def _compute_mcnemar_p(first: Column, second: Column, threshold: float | None) -> float | None:
    """Return the exact two-sided p-value of McNemar's test (1947).

    A rating of at least `threshold` counts as agreeing.
    """
    if threshold is None:
        return None
    was, now = (column >= threshold - delphi_summary.TOLERANCE for column in (first, second))
    left = int((was & ~now).sum())
    joined = int((~was & now).sum())
    if left + joined == 0:
        return None
    return min(1.0, 2 * float(scipy.stats.binom.cdf(min(left, joined), left + joined, 0.5)))


def get_agreement_threshold(rule: Rule) -> float | None:
    """Return the lowest rating that counts as agreeing.

    This is the rule's median threshold or, if it has none, the start of its "high" band.
    """
    if rule.median_at_least is not None:
        return rule.median_at_least
    return rule.seventy_fifteen.high[0] if rule.seventy_fifteen else None


def _compute_cv_change(first: Column, second: Column) -> float | None:
    coefficients = [
        delphi_summary.compute_cv(delphi_summary.compute_mean(column), delphi_summary.compute_sd(column))
        for column in (first, np.sort(second))
        if len(column)
    ]
    if len(coefficients) < 2 or coefficients[0] is None or coefficients[1] is None:
        return None
    return coefficients[1] - coefficients[0]


def _is_stable(n: int, histogram: float | None, kappa: float | None, change: float | None, rule: Rule) -> bool | None:
    """Return whether every defined measure meets the rule's threshold, or None if there is too little to judge."""
    thresholds = rule.stability
    if n < rule.minimum_answers:
        return None
    met = []
    if thresholds.histogram_below is not None:
        met.append(delphi_verdict.is_below(histogram, thresholds.histogram_below))
    if thresholds.kappa_at_least is not None:
        met.append(kappa is None or delphi_verdict.at_least(kappa, thresholds.kappa_at_least))
    if thresholds.coefficient_change_at_most is not None and change is not None:
        met.append(delphi_verdict.at_most(abs(change), thresholds.coefficient_change_at_most))
    return all(met) if met else None
