"""Compute and cache a consultation's opinion map.

Pages show the last cached map, and compute one during the request only if there are few votes. A map records the id of
the last vote that it counts, so that a stale map can be detected.
"""

import logging
import time
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta

import numpy as np
from django.core.cache import cache
from numpy.typing import NDArray

from boucle.foundation.core import background, clock
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.engine import bridges, group_matching, opinions, pca, representative, sureness
from boucle.together.consultations.engine.votes import Counts, Votes, count_latest
from boucle.together.consultations.enums import Method, Stage
from boucle.together.consultations.models import Consultation, Participant
from boucle.together.consultations.opinions import queries

CACHE_VERSION = 4  # bump to discard maps cached by an older release
MAX_INLINE_VOTES = 5_000  # fast enough to compute within a request
LOCK_TIMEOUT_SECONDS = 600  # another computation may start after this
COOLDOWN_FACTOR = 10  # pause between computations, as a multiple of the last one's duration
MIN_COOLDOWN_SECONDS = 10
MIN_GROUP_SIZE = 3
SETTLE_DELAY = timedelta(minutes=1)  # by this long after the close, every vote has been committed


@dataclass(frozen=True)
class OpinionMap:
    """Everything that the map's page shows.

    Arrays have one row per pseudonym in `participants`, and one column per item number in `statements`.

    - `counts` has the numbers of votes by group and statement, using each person's latest vote.
    - `totals` has the same numbers by statement alone.
    - `events` also includes the votes that were later changed.
    """

    last: int  # id of the last vote counted
    computed_at: datetime
    seconds: float  # duration of the computation
    cast: int  # number of votes, including changed ones
    participants: NDArray[np.int64]
    statements: list[int]
    seen: NDArray[np.int64]  # statements voted on, per participant
    places: NDArray[np.float64]  # per participant
    clustering: opinions.Map
    limits: opinions.Limits
    counts: Counts
    totals: Counts
    events: Counts
    representatives: list[list[representative.RepresentativeStatement]]
    bridging: list[bridges.Bridge]
    intervals: list[tuple[float, float]]  # aligned with `bridging`, the bridging statements
    shared: list[bridges.MajorityStatement]
    bootstrap: sureness.BootstrapResult
    # Filled in by `group_names.load_group_names`, and never cached.
    names: Mapping[int, group_matching.Name] = field(default_factory=dict)

    @property
    def people(self) -> int:
        return len(self.participants)

    @property
    def labels(self) -> NDArray[np.int64]:
        """The group of each participant, -1 for none."""
        return self.clustering.all_labels(self.people)

    @property
    def sizes(self) -> list[int]:
        return [int(np.sum(self.clustering.labels == group)) for group in range(self.clustering.count)]

    @property
    def unplaced_count(self) -> int:
        return self.people - len(self.clustering.people)


def _get_limits(consultation: Consultation) -> opinions.Limits:
    rule = consultation.rule
    defaults = opinions.Limits()
    return opinions.Limits(
        votes=rule.get("minimum_votes", defaults.votes),
        smallest=max(MIN_GROUP_SIZE, rule.get("minimum_group", MIN_GROUP_SIZE), consultation.minimum_cell),
        resamples=rule.get("resamples", defaults.resamples),
        seed=consultation.seed,
    )


def compute_map(consultation: Consultation) -> OpinionMap:
    started = time.monotonic()
    vote_log = queries.load_votes(consultation.pk)
    votes = queries.build_vote_matrix(vote_log)
    limits = _get_limits(consultation)
    opinion_map = opinions.chart(votes, limits)
    counts = representative.tally(votes.matrix, opinion_map.all_labels(len(votes.participants)), opinion_map.count)
    totals = count_latest(votes.matrix)
    bridging = bridges.bridges(counts)
    return OpinionMap(
        last=vote_log.last,
        computed_at=clock.now(),
        cast=len(vote_log.participants),
        participants=np.array(votes.participants, np.int64),
        statements=[int(number) for number in votes.statements],
        seen=np.count_nonzero(votes.seen, axis=1),
        places=pca.project(votes.matrix, opinion_map.axes),
        clustering=opinion_map,
        limits=limits,
        counts=counts,
        totals=totals,
        events=votes.events,
        representatives=representative.chosen(counts),
        bridging=bridging,
        intervals=[
            sureness.compute_consensus_interval(counts, bridge.statement, bridge.way, limits.seed)
            for bridge in bridging
        ],
        shared=_find_shared_statements(votes, totals),
        bootstrap=sureness.measure(votes, opinion_map, limits),
        seconds=time.monotonic() - started,
    )


def _find_shared_statements(votes: Votes, totals: Counts) -> list[bridges.MajorityStatement]:
    if not votes.participants:
        return []
    statements = [*bridges.shared(totals), *bridges.shared(totals, representative.DISAGREE)]
    return sorted(statements, key=lambda shared_statement: (-shared_statement.rank, shared_statement.statement))


def get_or_compute_map(consultation: Consultation) -> OpinionMap | None:
    """Return the cached map, or None if there is none yet.

    A missing map is computed at once, and so is the stale map of a closed consultation. Above MAX_INLINE_VOTES votes
    this would be too slow, so it is left to the background worker.
    """
    cached = get_cached_map(consultation.pk)
    if cached is not None and not (consultation.is_over and _is_map_stale(consultation, cached)):
        return cached
    if queries.count_votes(consultation.pk) > MAX_INLINE_VOTES:
        return cached
    return refresh_map(consultation) or cached


def get_cached_map(consultation_id: int) -> OpinionMap | None:
    cached = cache.get(build_cache_key(consultation_id))
    return cached if isinstance(cached, OpinionMap) else None


def _is_map_stale(consultation: Consultation, cached: OpinionMap) -> bool:
    if cached.limits != _get_limits(consultation):
        return True
    if consultation.closed_at is not None:
        if cached.computed_at >= consultation.closed_at + SETTLE_DELAY:
            return False
        # On PostgreSQL a vote can commit after one with a higher id, so compare the count too.
        return cached.last != queries.get_last_vote_id(consultation.pk) or cached.cast != queries.count_votes(
            consultation.pk
        )
    cooldown = max(MIN_COOLDOWN_SECONDS, COOLDOWN_FACTOR * cached.seconds)
    has_cooled_down = (clock.now() - cached.computed_at).total_seconds() >= cooldown
    return has_cooled_down and cached.last != queries.get_last_vote_id(consultation.pk)


def refresh_map(consultation: Consultation) -> OpinionMap | None:
    """Compute and cache the map. Return None if a computation is already running."""
    lock_key = f"{build_cache_key(consultation.pk)}:computing"
    if not cache.add(lock_key, True, LOCK_TIMEOUT_SECONDS):
        return None
    try:
        opinion_map = compute_map(consultation)
        cache.set(build_cache_key(consultation.pk), opinion_map, timeout=None)
    finally:
        cache.delete(lock_key)
    return opinion_map


def build_cache_key(consultation_id: int) -> str:
    return f"consultations:map:{CACHE_VERSION}:{consultation_id}"


@dataclass(frozen=True)
class OwnPosition:
    """A participant's position on the map. `seen` counts the statements that they voted on.

    `group` is -1 if the participant is in no group. `shares` gives, for each group, the share of bootstrap resamples
    that put the participant in it.
    """

    seen: int
    group: int
    place: tuple[float, float]
    shares: list[float]


def find_own_position(opinion_map: OpinionMap, participant: Participant) -> OwnPosition | None:
    index = int(np.searchsorted(opinion_map.participants, queries.get_pseudonym(participant)))
    if index == opinion_map.people or opinion_map.participants[index] != queries.get_pseudonym(participant):
        return None
    row = np.flatnonzero(opinion_map.clustering.people == index)
    group = int(opinion_map.clustering.labels[row[0]]) if len(row) else -1
    shares = opinion_map.bootstrap.shares[row[0]].tolist() if len(row) and len(opinion_map.bootstrap.shares) else []
    x, y = opinion_map.places[index]
    return OwnPosition(
        int(opinion_map.seen[index]), group, (float(x), float(y)), [] if np.isnan(shares).any() else shares
    )


logger = logging.getLogger("boucle.work")
RECHECK_PERIOD = timedelta(hours=1)
THREAD_NAME = "opinion-maps"


def start_map_refresh() -> int:
    if background.is_running(THREAD_NAME) or not (consultations := list_consultations_to_refresh()):
        return 0
    background.start(THREAD_NAME, lambda: refresh_maps(consultations))
    return len(consultations)


def list_consultations_to_refresh() -> list[Consultation]:
    consultations = (
        consultations_queries.select_consultations().filter(method=Method.OPINIONS).exclude(stage=Stage.DRAFT)
    )
    return [consultation for consultation in consultations if _needs_refresh(consultation)]


def _needs_refresh(consultation: Consultation) -> bool:
    """Return whether the map is missing or stale. An hour after the close, staleness is no longer checked."""

    if consultation.closed_at is not None and clock.now() > consultation.closed_at + RECHECK_PERIOD:
        return not cache.has_key(build_cache_key(consultation.pk))
    cached = get_cached_map(consultation.pk)
    return cached is None or _is_map_stale(consultation, cached)


def refresh_maps(consultations: list[Consultation]) -> None:

    for consultation in consultations:
        try:
            refresh_map(consultation)
        except Exception:  # retried at the next run; other maps continue
            logger.warning("opinion map failed", exc_info=True)
