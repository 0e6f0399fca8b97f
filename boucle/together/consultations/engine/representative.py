"""Statements that distinguish each group from the others, and confidence intervals of shares.

Shares are smoothed, p = (n + 1) / (N + 2), and compared with all other groups pooled. Source: Small et al., "Polis:
Scaling Deliberation by Mapping High Dimensional Opinion Spaces", Recerca 26 (2021).
"""

from dataclasses import dataclass

import numpy as np
import scipy
from numpy.typing import NDArray

from boucle.together.consultations.engine import votes
from boucle.together.consultations.engine.votes import Counts

Z_CRITICAL = 1.2816  # z of a one-sided test at 90 %
MAX_SHOWN = 5
CONFIDENCE_LEVEL = 0.95

AGREE, DISAGREE = "agree", "disagree"


@dataclass(frozen=True)
class Measures:
    """How typical a vote (agree or disagree) is of each group, as (group, statement) arrays.

    `p` is the vote's smoothed share in the group, and `ratio` is `p` divided by the share in the other groups. `z_p`
    tests `p` against ½, and `z_ratio` tests it against the other groups' share.
    """

    p: NDArray[np.float64]
    ratio: NDArray[np.float64]
    z_p: NDArray[np.float64]
    z_ratio: NDArray[np.float64]

    @property
    def rank(self) -> NDArray[np.float64]:
        return self.ratio * self.z_ratio * self.p * self.z_p

    @property
    def is_significant(self) -> NDArray[np.bool_]:
        return (self.z_p > Z_CRITICAL) & (self.z_ratio > Z_CRITICAL)


@dataclass(frozen=True)
class RepresentativeStatement:
    """A statement (column index) that characterizes a group. `way` is whether the group agrees or disagrees."""

    statement: int
    way: str
    p: float
    ratio: float
    z_p: float
    z_ratio: float
    rank: float


def tally(matrix: NDArray[np.int8], labels: NDArray[np.int64], groups: int) -> Counts:
    """Count latest votes by (group, statement); participants labelled -1 are excluded."""
    counts = [votes.count_latest(matrix[labels == group]) for group in range(groups)]
    shape = (groups, matrix.shape[1])
    agree = np.array([entry.agree for entry in counts], np.int64).reshape(shape)
    disagree = np.array([entry.disagree for entry in counts], np.int64).reshape(shape)
    return Counts(agree, disagree, np.array([entry.passed for entry in counts], np.int64).reshape(shape))


def compute_measures(counts: Counts, way: str = AGREE) -> Measures:
    agreeing = counts.agree if way == AGREE else counts.disagree
    seen = counts.seen
    others = agreeing.sum(axis=0) - agreeing
    others_seen = seen.sum(axis=0) - seen
    p = smooth_share(agreeing, seen)
    return Measures(
        p,
        p / smooth_share(others, others_seen),
        one_proportion_z(agreeing, seen),
        _two_proportion_z(agreeing, seen, others, others_seen),
    )


def chosen(counts: Counts, shown: int = MAX_SHOWN) -> list[list[RepresentativeStatement]]:
    """Return, for each group, up to `shown` statements that best distinguish it from the others.

    A statement qualifies if the group's vote is both a significant majority and significantly more common than in the
    other groups.
    """
    by_way = {way: compute_measures(counts, way) for way in (AGREE, DISAGREE)}
    return [_list_for_group(by_way, group)[:shown] for group in range(len(counts.agree))]


def _list_for_group(by_way: dict[str, Measures], group: int) -> list[RepresentativeStatement]:
    chosen_statements = [
        RepresentativeStatement(int(column), way, *(float(part[group, column]) for part in _unpack_measures(measures)))
        for way, measures in by_way.items()
        for column in np.flatnonzero(measures.is_significant[group])
    ]
    return sorted(chosen_statements, key=lambda chosen_statement: (-chosen_statement.rank, chosen_statement.statement))


def _unpack_measures(entry: Measures) -> tuple[NDArray[np.float64], ...]:
    return entry.p, entry.ratio, entry.z_p, entry.z_ratio, entry.rank


def smooth_share(matching: NDArray[np.int64], seen: NDArray[np.int64]) -> NDArray[np.float64]:
    return (matching + 1) / (seen + 2)


def one_proportion_z(matching: NDArray[np.int64], seen: NDArray[np.int64]) -> NDArray[np.float64]:
    """Return the one-proportion z-score of the share against ½, with one pseudo-vote added."""
    z: NDArray[np.float64] = 2 * np.sqrt(seen + 1) * ((matching + 1) / (seen + 1) - 0.5)
    return z


def _two_proportion_z(
    matching: NDArray[np.int64], seen: NDArray[np.int64], others: NDArray[np.int64], others_seen: NDArray[np.int64]
) -> NDArray[np.float64]:
    """Return the pooled two-proportion z-score, with one pseudo-vote added to each side. It is 0 if unanimous."""
    pooled = (matching + others + 2) / (seen + others_seen + 2)
    std_error = np.sqrt(pooled * (1 - pooled) * (1 / (seen + 1) + 1 / (others_seen + 1)))
    difference = (matching + 1) / (seen + 1) - (others + 1) / (others_seen + 1)
    z: NDArray[np.float64] = np.divide(difference, std_error, out=np.zeros_like(difference), where=std_error > 0)
    return z


def interval(
    said: NDArray[np.int64], seen: NDArray[np.int64], level: float = CONFIDENCE_LEVEL
) -> tuple[NDArray[np.float64], NDArray[np.float64]]:
    """Return the (low, high) Wilson interval of a share: `said` matching votes out of `seen` votes.

    It is (0, 1) without votes. Source: Wilson, Journal of the American Statistical Association 22 (1927).
    """
    z = scipy.special.ndtri((1 + level) / 2)
    share = said / np.maximum(seen, 1)
    denominator = seen + z * z
    middle = (said + z * z / 2) / denominator
    half_width = z / denominator * np.sqrt(seen * share * (1 - share) + z * z / 4)
    # At 0% or 100% the bound is exact: avoid rounding error.
    return np.where(said == 0, 0.0, middle - half_width), np.where(said == seen, 1.0, middle + half_width)
