"""Replay a case's updates, and share a site's people between statuses."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from itertools import accumulate
from typing import Any, Protocol

from boucle.during.cases.engine.statuses import CASUALTIES, GRAVITY, OUT, RESETS, SAFE, SELF_DECLARED


class Update(Protocol):
    pk: Any
    status: Any
    source: Any
    at: Any
    seen_at: Any
    place: Any
    counts: Any
    is_unanswered: Any
    asks_visit: Any
    is_displaced: Any
    is_notified: Any


@dataclass
class Resolution:
    current: Update | None = None  # None: to warn
    rival: Update | None = None  # what another source says, until somebody who saw both decides
    counts: Mapping[str, int] | None = None
    missed: list[datetime] = field(default_factory=list)  # the unanswered tries since the last answer
    tried_at: datetime | None = None
    visit_asked_at: datetime | None = None

    @property
    def is_sheltered(self) -> bool:
        """A round does not ask again for those in a shelter's register: see `standing.let_stays_lapse`."""
        return self.current is not None and (self.current.source, self.current.status) == ("shelter", "arrived")

    @property
    def is_lasting(self) -> bool:
        return self.is_sheltered or (self.current is not None and self.current.status in GRAVITY)


def resolve(updates: Iterable[Update], since: datetime | None) -> Resolution:
    """Replay the updates in the order in which they happened. Good news from before `since` does not count."""
    state = Resolution()
    for update in sorted(updates, key=lambda each: (each.at, each.pk)):
        if update.is_unanswered:
            state.missed.append(update.at)
        if update.asks_visit:
            state.visit_asked_at = update.at
        if update.status and not (is_reset(update) and state.is_lasting):
            _apply(state, update)
        if update.is_notified:
            state.missed = []
        if update.is_unanswered or update.asks_visit:
            state.tried_at = update.at
    if state.current and since and state.current.at < since and not state.is_lasting:
        state.current = state.rival = state.counts = None
    return state


def _apply(state: Resolution, update: Update) -> None:
    current = state.current
    if current is not None and is_outranked(update, current):
        if update.status not in ("to_warn", "warned"):
            state.rival = update
        return
    state.rival = current if current is not None and contradicts(update, current) else None
    if update.counts is not None or update.status in ("to_warn", *SAFE):
        state.counts = update.counts
    state.current = update
    state.tried_at = None
    if is_answer(update):
        state.missed = []
        state.visit_asked_at = None


def is_answer(update: Update) -> bool:
    """Only news that somebody checked ends a run of unanswered calls: not a new round, nor the person's own word."""
    return not (update.is_unanswered or update.asks_visit or update.source in (*RESETS, *SELF_DECLARED))


def is_reset(update: Update) -> bool:
    """An order or a round asks everybody again, without having looked at anybody's status."""
    return update.source in RESETS and update.status == "to_warn" and update.seen_at is None


def is_outranked(update: Update, current: Update) -> bool:
    """A grave status gives way only to a graver one, or to somebody who has seen it. A check-in ends a lift."""
    if (update.source, update.status, current.status) == ("shelter", "arrived", "transport"):
        return False
    if is_alarm_about_missing(update, current):
        return True
    return update.seen_at != current.at and GRAVITY.get(update.status, 0) < GRAVITY.get(current.status, 0)


def is_alarm_about_missing(update: Update, current: Update) -> bool:
    """A message that fears for a missing person has not found them. It rings as an emergency of its own."""
    is_alarm = (update.source, update.status) == ("signal", "help")
    return is_alarm and current.status == "missing" and update.seen_at != current.at


def contradicts(update: Update, current: Update) -> bool:
    """Bad news of somebody who was said to be elsewhere wins, but staff must see both."""
    was_located = current.status in (*OUT, *CASUALTIES) and current.status != update.status
    return was_located and update.status in GRAVITY and update.seen_at != current.at


def get_site_status(expected: int, counts: Mapping[str, int], otherwise: str) -> str:
    """Return the status that a site's counts give, or `otherwise` while some people are still there."""
    if counts["missing"]:
        return "missing"
    if counts["left"] < expected:
        return otherwise
    return "arrived" if counts["arrived"] >= expected else "left"


def split_site(expected: int, status: str, counts: Mapping[str, int] | None) -> Counter[str]:
    """Share a site's people between statuses, so that each is counted once. Those who left include those arrived."""
    if not counts:
        return Counter({status: expected})
    missing = min(counts["missing"], expected)
    left = min(counts["left"], expected - missing)
    arrived = min(counts["arrived"], left)
    shares = Counter({"missing": missing, "arrived": arrived, "left": left - arrived})
    shares["warned" if status == "missing" and missing else status] += expected - missing - left
    return +shares


def find_peak_missing(histories: Iterable[tuple[int, Sequence[Update]]]) -> int:
    """Return the most people missing at one time, given each case's (headcount, updates)."""
    changes: Counter[datetime] = Counter()
    for headcount, updates in histories:
        before = 0
        for at in sorted({each.at for each in updates}):
            state = resolve((each for each in updates if each.at <= at), None)
            missing = split_site(headcount, state.current.status, state.counts)["missing"] if state.current else 0
            changes[at] += missing - before
            before = missing
    return max(accumulate((changes[at] for at in sorted(changes)), initial=0))
