"""Bootstrap stability of opinion groups: resample participants with replacement and cluster again.

Sources: Efron & Tibshirani, "An Introduction to the Bootstrap" (1993); adjusted Rand index (1 identical, 0 chance):
Hubert & Arabie, "Comparing Partitions", Journal of Classification 2 (1985).
"""

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from boucle.together.consultations.engine import clusters, pca

KMEANS_RESTARTS = 3  # with one, k-means sometimes misses a small group, which understates stability
INTERVAL_PERCENTILES = (5, 95)


@dataclass(frozen=True)
class Stability:
    """How closely the resampled groups match the real ones: the mean adjusted Rand index and its 90% interval."""

    mean: float
    low: float
    high: float
    resamples: int


def measure_stability(
    matrix: NDArray[np.int8], labels: NDArray[np.int64], sample: NDArray[np.int64], *, resamples: int, seed: int
) -> Stability:
    """Estimate the stability of the groups by bootstrap resampling of the participants in `sample`.

    `matrix` and `labels` cover all participants. If `sample` is a subset of them, the result understates stability.
    """
    group_count = int(labels.max()) + 1
    scores = [_score_resample(matrix, labels, sample, group_count, (seed, iteration)) for iteration in range(resamples)]
    low, high = np.percentile(scores, INTERVAL_PERCENTILES)
    return Stability(float(np.mean(scores)), float(low), float(high), resamples)


def _score_resample(
    matrix: NDArray[np.int8],
    labels: NDArray[np.int64],
    sample: NDArray[np.int64],
    group_count: int,
    seed: tuple[int, int],
) -> float:
    from sklearn import metrics  # lazy: importing it takes two seconds

    resample = np.sort(np.random.default_rng(seed).choice(sample, len(sample)))
    votes = matrix[resample]
    points = pca.project(votes, pca.fit(votes))
    new_labels = clusters.run_kmeans(
        points, np.arange(len(points)), group_count, smallest=1, seed=seed[1], starts=KMEANS_RESTARTS
    )
    people, first = np.unique(resample, return_index=True)
    return float(metrics.adjusted_rand_score(labels[people], new_labels[first]))
