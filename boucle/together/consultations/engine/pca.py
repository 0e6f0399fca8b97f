"""Project participants on the first two principal components of their votes.

A missing vote is replaced by the statement's mean vote. This pulls people with few votes towards the centre, so each
position is multiplied by √(statements / votes cast).

Source: Small et al., "Polis: Scaling Deliberation by Mapping High Dimensional Opinion Spaces", Recerca 26 (2021).
"""

from dataclasses import dataclass

import numpy as np
import scipy
from numpy.typing import NDArray

from boucle.together.consultations.engine import votes

BLOCK_ROWS = 4096  # keeps the float32 copy small compared with the votes
MAX_DENSE_SIZE = 128  # statements; up to this a full decomposition is faster
DECIMALS = 5  # further digits are float32 noise
MIN_VARIANCE = 1e-9  # less than this is rounding error


@dataclass(frozen=True)
class Components:
    """The first two principal components of the votes.

    `axes` has shape (2, statements), `mean` is each statement's mean vote and `shares` is the explained variance ratio.
    """

    axes: NDArray[np.float64]
    mean: NDArray[np.float64]
    shares: tuple[float, float]


def fit(matrix: NDArray[np.int8]) -> Components:
    """Fit a two-component PCA to a (participants, statements) vote matrix. Each axis's largest loading is positive."""
    mean = _compute_means(matrix)
    cov = _compute_covariance(matrix, mean)
    total = float(np.trace(cov))
    axes = np.zeros((2, len(mean)))
    shares = [0.0, 0.0]
    if total > MIN_VARIANCE:
        values, vectors = _compute_top_eigenpairs(cov)
        for number in range(min(2, len(values))):
            share = float(values[number]) / total
            if share > MIN_VARIANCE:
                axes[number] = _orient_axis(vectors[:, number])
                shares[number] = share
    return Components(axes, mean, (shares[0], shares[1]))


def project(matrix: NDArray[np.int8], components: Components) -> NDArray[np.float64]:
    """Return (participants, 2) positions; someone with no votes is at the origin."""
    points = np.zeros((len(matrix), 2))
    axes = components.axes.T.astype(np.float32)
    for start in range(0, len(matrix), BLOCK_ROWS):
        block = matrix[start : start + BLOCK_ROWS]
        cast = np.count_nonzero(block != votes.NOT_SEEN, axis=1)
        scale = np.sqrt(matrix.shape[1] / np.maximum(cast, 1))
        points[start : start + BLOCK_ROWS] = _centre_votes(block, components.mean) @ axes * scale[:, None]
    return np.round(points, DECIMALS)


def compute_extremity(components: Components) -> NDArray[np.float64]:
    """Return how divisive each statement is.

    This is the distance from the origin of a participant who agrees with that statement and casts no other vote.
    """
    lengths: NDArray[np.float64] = np.hypot(*components.axes)
    distances: NDArray[np.float64] = np.sqrt(len(components.mean)) * np.abs(votes.AGREE - components.mean) * lengths
    return distances


def _compute_means(matrix: NDArray[np.int8]) -> NDArray[np.float64]:
    seen = np.count_nonzero(matrix != votes.NOT_SEEN, axis=0)
    total = matrix.sum(axis=0, dtype=np.int64) - votes.NOT_SEEN * (len(matrix) - seen)
    result: NDArray[np.float64] = total / np.maximum(seen, 1)
    return result


def _centre_votes(block: NDArray[np.int8], mean: NDArray[np.float64]) -> NDArray[np.float32]:
    deviations = block.astype(np.float32)
    deviations -= mean.astype(np.float32)
    deviations *= block != votes.NOT_SEEN
    return deviations


def _compute_covariance(matrix: NDArray[np.int8], mean: NDArray[np.float64]) -> NDArray[np.float64]:
    total = np.zeros((len(mean), len(mean)))
    for start in range(0, len(matrix), BLOCK_ROWS):
        deviations = _centre_votes(matrix[start : start + BLOCK_ROWS], mean)
        total += deviations.T @ deviations
    return total


def _compute_top_eigenpairs(cov: NDArray[np.float64]) -> tuple[NDArray[np.float64], NDArray[np.float64]]:
    if len(cov) > MAX_DENSE_SIZE:
        # Use a random start: a vector of ones can be orthogonal to the solution when two camps have the same size.
        start = np.random.default_rng(0).standard_normal(len(cov))
        try:
            values, vectors = scipy.sparse.linalg.eigsh(cov, k=2, v0=start)
        except scipy.sparse.linalg.ArpackNoConvergence:
            values, vectors = np.linalg.eigh(cov)
    else:
        values, vectors = np.linalg.eigh(cov)
    greatest = np.argsort(values)[::-1][:2]
    return values[greatest], vectors[:, greatest]


def _orient_axis(axis: NDArray[np.float64]) -> NDArray[np.float64]:
    """Flip the axis so that its largest loading is positive. Loadings are rounded first, to ignore noise."""
    heaviest = np.argmax(np.round(np.abs(axis), 6))
    return axis if axis[heaviest] > 0 else -axis
