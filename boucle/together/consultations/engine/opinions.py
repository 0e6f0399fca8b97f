"""Compute an opinion map: the participants' positions, their groups and the groups' stability.

The result is deterministic, because participants are ordered by id and all sampling is seeded.
"""

import dataclasses
from dataclasses import dataclass
from enum import StrEnum

import numpy as np
import threadpoolctl
from numpy.typing import NDArray

from boucle.together.consultations.engine import bootstrap, clusters, pca
from boucle.together.consultations.engine.votes import Votes


class Why(StrEnum):
    """Why an opinion map has no groups."""

    FEW_PEOPLE = "few-people"  # too few eligible voters for two groups of the minimum size
    SAME_VOTES = "same-votes"  # everybody voted alike
    SMALL_GROUPS = "small-groups"  # the people who vote differently are too few to show
    NOT_APART = "not-apart"  # a single cloud: any split would be arbitrary
    NOT_STABLE = "not-stable"  # resampling gives different groups


@dataclass(frozen=True)
class Limits:
    """Thresholds of the map; every consultation uses the defaults."""

    votes: int = 7  # votes needed to be on the map, capped at the number of statements
    smallest: int = 3  # minimum group size; two people could infer each other's votes
    most: int = 5  # maximum number of groups
    people_each: int = 12  # participants needed for each group beyond two
    margin: float = 0.05  # if two silhouettes are this close, the one with fewer groups wins
    silhouette: float = 0.25  # Kaufman & Rousseeuw (1990): under it, no substantial structure
    stability: float = 0.6  # random votes by 20 or more people score under 0.5; see recompute-opinions.md
    sample: int = 500  # people used for pairwise distances and resampling
    resamples: int = 60  # 0: stability is neither measured nor required
    redrawn: int = 12_500  # limit on the people drawn over all resamples; large samples therefore get fewer resamples
    seed: int = 0


@dataclass(frozen=True)
class Map:
    """An opinion map.

    `people` lists the rows of the vote matrix that appear on the map. `places` and `labels` are in the same order. If
    no groups were found, `count` is 0, every label is -1 and `why` gives the reason.
    """

    people: NDArray[np.int64]
    axes: pca.Components
    places: NDArray[np.float64]
    labels: NDArray[np.int64]
    count: int = 0
    silhouette: float | None = None
    stability: bootstrap.Stability | None = None
    why: Why | None = None

    def all_labels(self, participants: int) -> NDArray[np.int64]:
        """Return the group of every row of the vote matrix, or -1."""
        labels = np.full(participants, -1, np.int64)
        labels[self.people] = self.labels
        return labels


def chart(votes: Votes, limits: Limits | None = None) -> Map:
    """Compute the opinion map. The PCA takes time proportional to people × statements²."""
    # Use one thread: with several, rounding varies between runs, and these small matrices take longer.
    with threadpoolctl.threadpool_limits(limits=1):
        return _compute_map(votes, limits or Limits())


def _compute_map(votes: Votes, limits: Limits) -> Map:
    people = _select_eligible(votes, limits)
    matrix = votes.matrix[people]
    axes = pca.fit(matrix)
    ungrouped = Map(people, axes, pca.project(matrix, axes), np.full(len(people), -1, np.int64))
    if len(people) < 2 * limits.smallest:
        return dataclasses.replace(ungrouped, why=Why.FEW_PEOPLE)
    if not np.ptp(ungrouped.places, axis=0).any():
        return dataclasses.replace(ungrouped, why=Why.SAME_VOTES)
    sample = clusters.sample_indexes([votes.participants[person] for person in people], limits.sample, limits.seed)
    return _add_groups(ungrouped, matrix, sample, limits)


def _select_eligible(votes: Votes, limits: Limits) -> NDArray[np.int64]:
    min_votes = min(limits.votes, len(votes.statements))
    return np.flatnonzero(np.count_nonzero(votes.seen, axis=1) >= min_votes)


def _add_groups(ungrouped: Map, matrix: NDArray[np.int8], sample: NDArray[np.int64], limits: Limits) -> Map:
    most = min(limits.most, 2 + len(ungrouped.people) // limits.people_each)
    clustering = clusters.find_best_clustering(
        ungrouped.places, sample, most=most, smallest=limits.smallest, margin=limits.margin, seed=limits.seed
    )
    if clustering is None:
        return dataclasses.replace(ungrouped, why=Why.SMALL_GROUPS)
    if clustering.silhouette < limits.silhouette:
        return dataclasses.replace(ungrouped, silhouette=clustering.silhouette, why=Why.NOT_APART)
    measured = dataclasses.replace(ungrouped, silhouette=clustering.silhouette)
    if limits.resamples:
        resample_count = max(1, min(limits.resamples, limits.redrawn // len(sample)))
        stability = bootstrap.measure_stability(
            matrix, clustering.labels, sample, resamples=resample_count, seed=limits.seed
        )
        measured = dataclasses.replace(measured, stability=stability)
        if stability.mean < limits.stability:
            return dataclasses.replace(measured, why=Why.NOT_STABLE)
    return dataclasses.replace(measured, labels=clustering.labels, count=clustering.count)
