"""Cluster the participants of an opinion map with k-means.

The silhouette score measures how well the groups are separated (Rousseeuw, Journal of Computational and Applied
Mathematics 20, 1987). Among the clusterings with nearly the best score, the one with the fewest groups is chosen. Below
0.25 there is no substantial structure: Kaufman & Rousseeuw, "Finding Groups in Data" (1990).
"""

import hashlib
from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np
import scipy
from numpy.typing import NDArray

from boucle.together.consultations.engine import votes

KMEANS_RESTARTS = 10


@dataclass(frozen=True)
class Clustering:
    """Opinion groups found by k-means. `labels` gives each person's group, numbered from 0 by decreasing size."""

    labels: NDArray[np.int64]
    count: int
    silhouette: float


def sample_indexes(ids: Sequence[votes.Id], size: int, seed: int) -> NDArray[np.int64]:
    """Return the sorted indexes of a sample of at most `size` ids.

    Ids are chosen by their hash, so adding a person changes at most one member of the sample.
    """
    if len(ids) <= size:
        return np.arange(len(ids))
    chosen = np.lexsort((np.arange(len(ids)), _hash_ids(ids, seed)))[:size]
    return np.sort(chosen)


def find_best_clustering(
    points: NDArray[np.float64], sample: NDArray[np.int64], *, most: int, smallest: int, margin: float, seed: int
) -> Clustering | None:
    """Return the best clustering into 2 to `most` groups.

    If several silhouettes are within `margin` of the best, the one with the fewest groups wins. Return None if the
    points cannot form two groups of at least `smallest` people.
    """
    from sklearn import metrics

    distances = scipy.spatial.distance.cdist(points[sample], points[sample])
    candidates = []
    for number in range(2, most + 1):
        labels = run_kmeans(points, sample, number, smallest=smallest, seed=seed)
        if 2 <= len(set(labels[sample])) < len(sample):
            silhouette = float(metrics.silhouette_score(distances, labels[sample], metric="precomputed"))
            candidates.append(Clustering(labels, int(labels.max()) + 1, silhouette))
    if not candidates:
        return None
    threshold = max(item.silhouette for item in candidates) - margin
    return min(
        (item for item in candidates if item.silhouette >= threshold), key=lambda item: (item.count, -item.silhouette)
    )


def run_kmeans(
    points: NDArray[np.float64],
    sample: NDArray[np.int64],
    number: int,
    *,
    smallest: int,
    seed: int,
    starts: int = KMEANS_RESTARTS,
) -> NDArray[np.int64]:
    """Split the points into `number` groups by k-means, and return each point's group.

    The centres are fitted on the rows in `sample`, then refined on all points. Groups with fewer than `smallest` people
    are merged into the nearest ones, so fewer than `number` may remain.
    """
    from sklearn import cluster  # lazy: importing it takes two seconds

    number = min(number, len(np.unique(points[sample], axis=0)))
    centres = cluster.KMeans(number, n_init=starts, random_state=seed).fit(points[sample]).cluster_centers_
    if len(sample) < len(points):
        centres = cluster.KMeans(number, init=centres, n_init=1).fit(points).cluster_centers_
    labels = _assign_to_nearest(points, centres)
    while len(centres) > 1 and (sizes := np.bincount(labels, minlength=len(centres))).min() < smallest:
        centres = np.delete(centres, np.argmin(sizes), axis=0)
        labels = _assign_to_nearest(points, centres)
    return _relabel_by_size(labels)


def _hash_ids(ids: Sequence[votes.Id], seed: int) -> NDArray[np.uint64]:
    """Return a stable hash of each id: SplitMix64 (Steele, Lea & Flood, OOPSLA 2014) of the id or its digest."""
    array = np.asarray(ids)
    if array.dtype.kind != "i":
        array = np.array([_id_to_int(item) for item in ids], np.uint64)
    mixed = array.astype(np.uint64) + np.uint64((seed + 1) * 0x9E3779B97F4A7C15 % 2**64)
    mixed = (mixed ^ (mixed >> np.uint64(30))) * np.uint64(0xBF58476D1CE4E5B9)
    mixed = (mixed ^ (mixed >> np.uint64(27))) * np.uint64(0x94D049BB133111EB)
    return mixed ^ (mixed >> np.uint64(31))


def _id_to_int(item: votes.Id) -> int:
    if isinstance(item, int):
        return item % 2**64
    return int.from_bytes(hashlib.blake2b(item.encode(), digest_size=8).digest(), "big")


def _assign_to_nearest(points: NDArray[np.float64], centres: NDArray[np.float64]) -> NDArray[np.int64]:
    labels: NDArray[np.int64] = scipy.spatial.distance.cdist(points, centres).argmin(axis=1)
    return labels


def _relabel_by_size(labels: NDArray[np.int64]) -> NDArray[np.int64]:
    _, first, same, sizes = np.unique(labels, return_index=True, return_inverse=True, return_counts=True)
    numbers = np.empty(len(sizes), np.int64)
    numbers[np.lexsort((first, -sizes))] = np.arange(len(sizes))
    return numbers[same]
