"""Choose the next statement to show. Statements are favoured if they are new, divisive or rarely skipped.

Source: Small et al., "Polis: Scaling Deliberation by Mapping High Dimensional Opinion Spaces", Recerca 26 (2021).
"""

import hashlib
from collections.abc import Collection, Sequence

import numpy as np
from numpy.typing import NDArray

from boucle.together.consultations.engine.votes import Counts, Id

META_WEIGHT = 7.0  # fixed weight of the statements about the consultation itself; it is squared
NOVELTY_BONUS = 8.0  # extra weight of an unseen statement
NOVELTY_HALF_LIFE = 5.0  # votes


def priorities(
    counts: Counts, extremity: NDArray[np.float64] | None = None, meta: NDArray[np.bool_] | None = None
) -> NDArray[np.float64]:
    """Return each statement's weight for being shown next, using the Polis comment-routing formula.

    The weight is ((1 − pass)(extremity + 1) · agree · (1 + 8·2^(−seen/5)))², where the pass and agree shares are
    smoothed as (n + 1) / (seen + 2). `extremity` comes from `pca.compute_extremity`, and is None until there is a map.
    """
    seen = counts.seen
    passed = (counts.passed + 1) / (seen + 2)
    agree = (counts.agree + 1) / (seen + 2)
    distances = np.zeros(len(seen)) if extremity is None else extremity
    weights = (1 - passed) * (distances + 1) * agree * (1 + NOVELTY_BONUS * np.exp2(-seen / NOVELTY_HALF_LIFE))
    if meta is not None:
        weights = np.where(meta, META_WEIGHT, weights)
    squares: NDArray[np.float64] = weights**2
    return squares


def pick_next_statement(
    statements: Sequence[Id], weights: NDArray[np.float64], *, seen: Collection[Id], participant: Id, seed: int = 0
) -> Id | None:
    """Pick a random unseen statement in proportion to its weight, or return None if all are seen.

    The random seed depends on the participant and on how many statements they have seen, so reloading the page shows
    the same statement. `statements` must be sorted.
    """
    unseen = [index for index, statement in enumerate(statements) if statement not in seen]
    if not unseen:
        return None
    cumulative = np.cumsum(weights[unseen])
    target = float(cumulative[-1]) * _hash_to_fraction(f"{seed}:{participant}:{len(seen)}")
    return statements[unseen[int(np.searchsorted(cumulative, target, side="right"))]]


def _hash_to_fraction(text: str) -> float:
    return int.from_bytes(hashlib.blake2b(text.encode(), digest_size=8).digest()[:6], "big") / 2**48
