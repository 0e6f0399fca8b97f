"""Statements supported across opinion groups: group-informed consensus and majority statements.

Source: Small et al., "Polis: Scaling Deliberation by Mapping High Dimensional Opinion Spaces", Recerca 26 (2021).
"""

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from boucle.together.consultations.engine import representative
from boucle.together.consultations.engine.votes import Counts

MAJORITY = 0.5


@dataclass(frozen=True)
class MajorityStatement:
    """A statement on which most participants vote alike.

    `statement` is its column in the vote matrix, and `way` is the majority's vote: "agree" or "disagree". `p` is the
    smoothed share of that vote, and `z_p` its z-score against ½. `rank` is p × z_p, used for sorting.
    """

    statement: int
    way: str
    p: float
    z_p: float
    rank: float


@dataclass(frozen=True)
class Bridge:
    """A statement on which the majority votes alike in every opinion group.

    `way` is that vote: "agree" or "disagree". `least` is its lowest smoothed share in any group, and `consensus` is the
    product of its shares in all groups.
    """

    statement: int
    way: str
    consensus: float
    least: float


def compute_consensus(counts: Counts, way: str = representative.AGREE) -> NDArray[np.float64]:
    """Return each statement's group-informed consensus, from 0 to 1.

    This is the product, over the opinion groups, of (votes equal to `way` + 1) / (all votes + 2). A group with no votes
    contributes ½. The value falls as groups are added, so compare only within one map.
    """
    product: NDArray[np.float64] = np.prod(_compute_shares(counts, way), axis=0)
    return product


def bridges(counts: Counts, shown: int = representative.MAX_SHOWN) -> list[Bridge]:
    """Return the statements on which the majority is the same in every group, best first. This needs two groups."""
    candidates = []
    for way in (representative.AGREE, representative.DISAGREE):
        least = _compute_shares(counts, way).min(axis=0, initial=1)
        scores = compute_consensus(counts, way)
        candidates += [
            Bridge(int(column), way, float(scores[column]), float(least[column]))
            for column in np.flatnonzero((least > MAJORITY) & (len(counts.agree) > 1))
        ]
    return sorted(candidates, key=lambda bridge: (-bridge.consensus, bridge.statement))[:shown]


def shared(
    counts: Counts, way: str = representative.AGREE, shown: int = representative.MAX_SHOWN
) -> list[MajorityStatement]:
    """Return the statements on which a significant majority votes `way`, best first. Significance is a 90% z-test."""
    matching = counts.agree if way == representative.AGREE else counts.disagree
    seen = counts.seen
    p = representative.smooth_share(matching, seen)
    z = representative.one_proportion_z(matching, seen)
    shared_statements = [
        MajorityStatement(int(column), way, float(p[column]), float(z[column]), float(p[column] * z[column]))
        for column in np.flatnonzero((p > MAJORITY) & (z > representative.Z_CRITICAL))
    ]
    return sorted(shared_statements, key=lambda shared_statement: (-shared_statement.rank, shared_statement.statement))[
        :shown
    ]


def _compute_shares(counts: Counts, way: str) -> NDArray[np.float64]:
    matching = counts.agree if way == representative.AGREE else counts.disagree
    return representative.smooth_share(matching, counts.seen)
