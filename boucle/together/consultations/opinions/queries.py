"""Load votes as numpy columns, without model instances, and choose a participant's next statements.

Participants appear under a 15-digit pseudonym, an HMAC of their id. The pseudonym is the same in every export and map
of a consultation, and reveals neither identity nor arrival order.
"""

import hashlib
import hmac
import threading
import time
import uuid
from dataclasses import dataclass, field
from typing import Any

import numpy as np
from django.conf import settings
from django.db import connection
from django.db.models import Count, Max, Q
from numpy.typing import NDArray

from boucle.together.consultations.engine import routing, votes
from boucle.together.consultations.engine.votes import Counts
from boucle.together.consultations.enums import AGREE, DISAGREE, PASS, ItemType
from boucle.together.consultations.models import Consultation, Item, Participant, Vote

BATCH_SIZE = 20_000
MIN_PSEUDONYM = 10**14  # all have 15 digits, which spreadsheets preserve
PSEUDONYM_RANGE = 9 * MIN_PSEUDONYM
VOTES_SQL = "SELECT id, voice_id, item_id, value FROM {table} WHERE consultation_id = %s AND id <= %s ORDER BY id"
MAX_VOTE_ID = 2**62

Columns = tuple[NDArray[np.int64], NDArray[np.int64], NDArray[np.int8]]


@dataclass(frozen=True)
class VoteLog:
    """Votes in arrival order as equal-length columns: pseudonym, statement number and value (1, 0, -1).

    `last` is the id of the last vote, 0 if there is none.
    """

    participants: NDArray[np.int64]
    statements: NDArray[np.int64]
    values: NDArray[np.int8]
    last: int

    def ranks(self) -> NDArray[np.int64]:
        """Number each person's successive votes on a statement, from 1. Exports give these numbers as timestamps."""
        order = np.lexsort((np.arange(len(self.participants)), self.statements, self.participants))
        who = self.participants[order]
        what = self.statements[order]
        is_first = np.ones(len(order), bool)
        is_first[1:] = (who[1:] != who[:-1]) | (what[1:] != what[:-1])
        indexes = np.arange(len(order))
        ranks = np.empty(len(order), np.int64)
        ranks[order] = indexes - np.maximum.accumulate(np.where(is_first, indexes, 0)) + 1
        return ranks


def get_last_vote_id(consultation_id: int) -> int:
    return Vote.objects.filter(consultation=consultation_id).aggregate(last=Max("id"))["last"] or 0


def count_votes(consultation_id: int) -> int:
    """Count all votes, superseded ones included."""
    return Vote.objects.filter(consultation=consultation_id).count()


def compute_pseudonym(consultation_id: int, participant: str) -> int:
    message = f"{consultation_id}:{participant}".encode()
    digest = hmac.digest(settings.SECRET_KEY.encode(), b"participant:" + message, hashlib.sha256)
    return MIN_PSEUDONYM + int.from_bytes(digest[:8], "big") % PSEUDONYM_RANGE


def get_pseudonym(participant: Participant) -> int:
    return compute_pseudonym(participant.consultation_id, participant.pk.hex)


def load_votes(consultation_id: int, last_id: int = MAX_VOTE_ID) -> VoteLog:
    pseudonyms: dict[Any, int] = {}
    columns: list[Columns] = []
    last = 0
    with connection.cursor() as cursor:
        cursor.execute(VOTES_SQL.format(table=Vote._meta.db_table), [consultation_id, last_id])
        while rows := cursor.fetchmany(BATCH_SIZE):
            ids, participant_ids, items, values = zip(*rows, strict=True)
            for participant in set(participant_ids) - pseudonyms.keys():
                pseudonyms[participant] = compute_pseudonym(consultation_id, _to_hex(participant))
            who = np.fromiter(map(pseudonyms.__getitem__, participant_ids), np.int64, len(rows))
            columns.append((who, np.array(items, np.int64), np.array(values, np.int8)))
            last = ids[-1]
    if not columns:
        return VoteLog(np.empty(0, np.int64), np.empty(0, np.int64), np.empty(0, np.int8), 0)
    who, what, cast = (np.concatenate(column) for column in zip(*columns, strict=True))
    return VoteLog(who, _to_statement_numbers(what, consultation_id), cast, last)


def _to_statement_numbers(items: NDArray[np.int64], consultation_id: int) -> NDArray[np.int64]:
    """Convert item ids to item numbers. Call it after loading the votes, so that every voted item is found."""
    numbers = dict(Item.objects.filter(consultation=consultation_id).values_list("pk", "number"))
    distinct, indexes = np.unique(items, return_inverse=True)
    return np.array([numbers[item] for item in distinct.tolist()], np.int64)[indexes]


def _to_hex(participant: object) -> str:
    """Return an id in hex: SQLite returns a string, PostgreSQL a UUID."""
    return participant.hex if isinstance(participant, uuid.UUID) else str(participant)


def build_vote_matrix(vote_log: VoteLog) -> votes.Votes:
    """Build the vote matrix. Statements without votes are left out, so that it matches the export."""
    return votes.collect(
        vote_log.participants, vote_log.statements, vote_log.values, np.arange(len(vote_log.participants))
    )


TALLY_TTL_SECONDS = 30.0
PREFETCH_COUNT = 10  # statements embedded in a page, so that voting continues offline
CountsByItem = dict[int, tuple[int, int, int]]  # item id: (agree, disagree, pass)


@dataclass(frozen=True)
class CachedTally:
    """Cached vote counts, up to the vote whose id is `last`. `at` is when they were computed (monotonic clock)."""

    at: float = 0.0
    last: int = 0
    seen: CountsByItem = field(default_factory=dict)


lock = threading.Lock()
tally_cache: dict[int, CachedTally] = {}  # by consultation


@dataclass(frozen=True)
class VotingQueue:
    """A participant's voting progress. `ahead` holds their next statements, and is empty once all are seen."""

    ahead: list[Item]
    total: int
    voted: int

    @property
    def item(self) -> Item | None:
        return self.ahead[0] if self.ahead else None

    @property
    def left(self) -> int:
        return self.total - self.voted

    @property
    def share(self) -> int:
        return round(100 * self.voted / self.total) if self.total else 0


@dataclass(frozen=True)
class OwnVote:
    item: Item
    value: int


def build_voting_queue(participant: Participant) -> VotingQueue:
    """Pick the next statements deterministically, so that reloading the page shows the same statement."""
    statements = _list_asked_statements(participant.consultation)
    voted = set(get_latest_votes(participant)) & {item.pk for item in statements}
    by_id = {item.pk: item for item in statements}
    keys = list(by_id)
    weights = routing.priorities(count_by_statement(participant.consultation, keys)) if keys else np.empty(0)
    seen = set(voted)
    ahead: list[Item] = []
    while len(ahead) < PREFETCH_COUNT:
        key = routing.pick_next_statement(
            keys, weights, seen=seen, participant=str(participant.pk), seed=participant.consultation.seed
        )
        if key is None:
            break
        ahead.append(by_id[int(key)])
        seen.add(int(key))
    return VotingQueue(ahead, len(statements), len(voted))


def _list_asked_statements(consultation: Consultation) -> list[Item]:
    items = Item.objects.filter(consultation=consultation, type=ItemType.STATEMENT, is_withdrawn=False)
    opened = items.filter(asked__round__opened_at__isnull=False).distinct()
    return list(opened.only("number", "text", "consultation_id").order_by("number"))


def get_latest_votes(participant: Participant) -> dict[int, int]:
    return dict(Vote.objects.filter(participant=participant).order_by("id").values_list("item_id", "value"))


def list_own_votes(participant: Participant) -> list[OwnVote]:
    last_votes = get_latest_votes(participant)
    return [
        OwnVote(item, last_votes[item.pk])
        for item in _list_asked_statements(participant.consultation)
        if item.pk in last_votes
    ]


def count_by_statement(consultation: Consultation, keys: list[int]) -> Counts:
    """Return the vote counts that decide which statements are shown first.

    While results are hidden, each statement's votes are counted as half agree and half disagree, so that the order of
    statements reveals no opinions.
    """
    seen_counts = _get_cached_counts(consultation.pk)
    table = np.array([seen_counts.get(key, (0, 0, 0)) for key in keys], np.int64).reshape(-1, 3)
    if consultation.is_hidden and not consultation.is_over:
        seen = table.sum(axis=1)
        table = np.stack([seen // 2, seen - seen // 2, np.zeros_like(seen)], axis=1)
    return Counts(table[:, 0], table[:, 1], table[:, 2])


def _get_cached_counts(consultation_id: int) -> CountsByItem:
    """Return the cached vote counts. When they expire, one request refreshes them and others use the old counts."""
    tally = tally_cache.get(consultation_id, CachedTally())
    if tally.at and time.monotonic() - tally.at < TALLY_TTL_SECONDS:
        return tally.seen
    if not lock.acquire(blocking=False):
        return tally.seen
    try:
        tally_cache[consultation_id] = tally = add_new_votes(consultation_id, tally)
    finally:
        lock.release()
    return tally.seen


def add_new_votes(consultation_id: int, tally: CachedTally) -> CachedTally:
    """Return the tally plus the votes cast since it was computed; votes are append-only."""
    sides = {name: Count("pk", Q(value=value)) for name, value in (("agree", AGREE), ("no", DISAGREE), ("skip", PASS))}
    new = Vote.objects.filter(consultation=consultation_id, id__gt=tally.last)
    seen = dict(tally.seen)
    last = tally.last
    for item, agree, no, skip, end in new.values_list("item").annotate(**sides, end=Max("id")).order_by("item"):
        before = seen.get(item, (0, 0, 0))
        seen[item] = (before[0] + agree, before[1] + no, before[2] + skip)
        last = max(last, end)
    return CachedTally(time.monotonic(), last, seen)
