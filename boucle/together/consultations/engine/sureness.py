"""Bootstrap stability of an opinion map: its number of groups, their sizes and their members.

Participants are resampled with replacement (Efron & Tibshirani, 1993), and axes and groups are recomputed for each
number of groups. A resample *reproduces* that number if the adjusted Rand index against the full clustering is at least
`MIN_RAND_INDEX` (Steinley, Psychological Methods 9, 2004). Resampled groups are matched to the map's by the Hungarian
method (Kuhn, 1955); a group is *recovered* if its Jaccard index is at least ½ (Hennig, Computational Statistics & Data
Analysis 52, 2007).
"""

from dataclasses import dataclass

import numpy as np
import scipy
import threadpoolctl
from numpy.typing import NDArray

from boucle.together.consultations.engine import bootstrap, clusters, opinions, pca, representative
from boucle.together.consultations.engine.votes import Counts, Votes

MIN_RAND_INDEX = 0.65
MIN_JACCARD = 0.5
BINOMIAL_DRAWS = 1000  # cheap: no clustering involved

Labels = NDArray[np.int64]


@dataclass(frozen=True)
class GroupCountScore:
    """How well `count` groups fit: the clustering's silhouette, and the share of resamples that reproduce it."""

    count: int
    silhouette: float | None
    reproduced: float


@dataclass(frozen=True)
class BootstrapResult:
    """The bootstrap stability of each group of the map.

    `sizes` is the 90% interval of each group's size, and `recovered` the share of resamples that find the group again.
    `shares[person, group]` is how often the person fell in that group when sampled, or NaN if never sampled.
    """

    resamples: int
    group_counts: tuple[GroupCountScore, ...]
    sizes: tuple[tuple[int, int], ...]
    recovered: tuple[float, ...]
    shares: NDArray[np.float64]


@dataclass
class ResampleTotals:
    drawn: NDArray[np.float64]
    members: NDArray[np.float64]
    sizes: list[NDArray[np.int64]]
    recovered: list[NDArray[np.bool_]]


def measure(votes: Votes, found: opinions.Map, limits: opinions.Limits) -> BootstrapResult:
    """Bootstrap the stability of the map `found`, which must come from the same votes and limits."""
    if not limits.resamples or found.why in (opinions.Why.FEW_PEOPLE, opinions.Why.SAME_VOTES):
        return BootstrapResult(0, (), (), (), np.full((len(found.people), found.count), np.nan))
    with threadpoolctl.threadpool_limits(limits=1):
        return _run_bootstrap(votes, found, limits)


def _run_bootstrap(votes: Votes, opinion_map: opinions.Map, limits: opinions.Limits) -> BootstrapResult:
    matrix = votes.matrix[opinion_map.people]
    sample = clusters.sample_indexes(
        [votes.participants[person] for person in opinion_map.people], limits.sample, limits.seed
    )
    max_groups = min(limits.most, 2 + len(opinion_map.people) // limits.people_each)
    clusterings = {
        number: clusters.run_kmeans(opinion_map.places, sample, number, smallest=limits.smallest, seed=limits.seed)
        for number in range(2, max_groups + 1)
    }
    scores: dict[int, list[float]] = {number: [] for number in clusterings}
    totals = ResampleTotals(np.zeros(len(matrix)), np.zeros((len(matrix), max(1, opinion_map.count))), [], [])
    resample_count = max(1, min(limits.resamples, limits.redrawn // len(sample)))  # same as for the map
    for iteration in range(resample_count):
        people = np.sort(np.random.default_rng((limits.seed, iteration)).choice(sample, len(sample)))
        points = pca.project(matrix[people], pca.fit(matrix[people]))
        for number, labels in clusterings.items():
            new_labels = clusters.run_kmeans(
                points, np.arange(len(points)), number, smallest=1, seed=iteration, starts=bootstrap.KMEANS_RESTARTS
            )
            distinct, first = np.unique(people, return_index=True)
            scores[number].append(_adjusted_rand_index(labels[distinct], new_labels[first]))
            if number == opinion_map.count:
                _add_resample(totals, opinion_map.labels, people, new_labels)
    group_counts = tuple(
        _score_group_count(opinion_map.places, sample, number, labels, scores[number])
        for number, labels in clusterings.items()
    )
    return _build_result(totals, group_counts, opinion_map, resample_count, len(sample))


def _adjusted_rand_index(labels: Labels, others: Labels) -> float:
    from sklearn import metrics  # lazy: importing it takes two seconds

    return float(metrics.adjusted_rand_score(labels, others))


def _score_group_count(
    points: NDArray[np.float64], sample: Labels, number: int, labels: Labels, scores: list[float]
) -> GroupCountScore:
    from sklearn import metrics

    sample_labels = labels[sample]
    silhouette = None
    if 2 <= len(set(sample_labels.tolist())) < len(sample) and int(labels.max()) + 1 == number:
        distances = scipy.spatial.distance.cdist(points[sample], points[sample])
        silhouette = float(metrics.silhouette_score(distances, sample_labels, metric="precomputed"))
    reproduced = float(np.mean(np.array(scores) >= MIN_RAND_INDEX)) if silhouette is not None else 0.0
    return GroupCountScore(number, silhouette, reproduced)


def _add_resample(totals: ResampleTotals, labels: Labels, people: Labels, new_labels: Labels) -> None:
    """Match a resample's groups to the map's (Hungarian method) and add it to `totals`. `people` may repeat."""
    groups = totals.members.shape[1]
    table = np.zeros((groups, max(groups, int(new_labels.max()) + 1)), np.int64)
    np.add.at(table, (labels[people], new_labels), 1)
    map_groups, new_groups = scipy.optimize.linear_sum_assignment(table, maximize=True)
    match = dict(zip(new_groups.tolist(), map_groups.tolist(), strict=True))
    same = np.array([match.get(label, -1) for label in range(table.shape[1])])[new_labels]
    totals.drawn += np.bincount(people, minlength=len(totals.drawn)) > 0
    for group in range(groups):
        totals.members[np.unique(people[same == group]), group] += 1
    both = table[map_groups, new_groups]
    either = table.sum(1)[map_groups] + table.sum(0)[new_groups] - both
    totals.sizes.append(np.bincount(same[same >= 0], minlength=groups))
    totals.recovered.append(both >= MIN_JACCARD * np.maximum(either, 1))


def _build_result(
    totals: ResampleTotals,
    group_counts: tuple[GroupCountScore, ...],
    opinion_map: opinions.Map,
    resample_count: int,
    sample: int,
) -> BootstrapResult:
    if not opinion_map.count:
        return BootstrapResult(resample_count, group_counts, (), (), np.empty((len(opinion_map.people), 0)))
    scale = len(opinion_map.people) / sample
    low, high = np.percentile(np.array(totals.sizes) * scale, bootstrap.INTERVAL_PERCENTILES, axis=0)
    with np.errstate(invalid="ignore"):
        shares = totals.members / np.where(totals.drawn, totals.drawn, np.nan)[:, None]
    return BootstrapResult(
        resamples=resample_count,
        group_counts=group_counts,
        sizes=tuple((round(float(a)), round(float(b))) for a, b in zip(low, high, strict=True)),
        recovered=tuple(float(share) for share in np.mean(np.array(totals.recovered), axis=0)),
        shares=shares,
    )


def compute_consensus_interval(counts: Counts, statement: int, way: str, seed: int) -> tuple[float, float]:
    """Return the 90% bootstrap interval of a statement's agreement across groups (`bridges.compute_consensus`).

    `way` is "agree" or "disagree". The groups are held fixed. Each group's votes are resampled with a binomial draw
    among those who saw the statement.
    """
    agreeing = (counts.agree if way == representative.AGREE else counts.disagree)[:, statement]
    seen = counts.seen[:, statement]
    rng = np.random.default_rng((seed, statement))
    resampled = rng.binomial(seen, agreeing / np.maximum(seen, 1), (BINOMIAL_DRAWS, len(seen)))
    low, high = np.percentile(
        np.prod(representative.smooth_share(resampled, seen), axis=1), bootstrap.INTERVAL_PERCENTILES
    )
    return float(low), float(high)
