"""Keep the lines busy: follow the calls under way, and give each free line the most urgent call that is due."""

import math
from collections.abc import Iterator
from contextlib import suppress
from datetime import datetime, timedelta
from itertools import groupby, islice
from operator import attrgetter

from django.db.models import QuerySet

from boucle.foundation.core import clock
from boucle.foundation.core.languages import site_language
from boucle.foundation.voice import backends, queries, registry, speech
from boucle.foundation.voice.actions import calls
from boucle.foundation.voice.backends.base import RING_SECONDS, Backend, BadNumberError, Event, ProviderError
from boucle.foundation.voice.enums import FOR_STAFF, Outcome, Problem, Purpose
from boucle.foundation.voice.models import Call

EVENT_SECONDS = 0.5  # how often calls under way are followed
PACE = timedelta(seconds=1)
IDLE_PAUSE = timedelta(seconds=3)  # looking for people to ring is the costly part
PAUSE_AFTER_PROBLEM = timedelta(seconds=15)
MAX_SILENCE = timedelta(seconds=40)  # so that a provider's failure shows within a minute
MAX_WAIT = timedelta(minutes=15)  # of a queued call
DRAFTS_A_LINE = 5  # some of those listed are left to people


class Dialer:
    """It lives in one thread of the worker. Several may run: a call is placed by the one that claims its row."""

    def __init__(self) -> None:
        self.backend: Backend | None = None
        self.paused_at = clock.now()
        self.pause = timedelta()
        self.is_busy = False

    def count_seconds_to_wait(self) -> float:
        if self.backend is None:
            return math.inf
        return EVENT_SECONDS if self.is_busy else IDLE_PAUSE.total_seconds()

    @site_language()
    def run(self) -> int:
        """Return how many calls were placed."""
        backend = self._follow_settings()
        if backend is None:
            return 0
        for event in backend.read_events():
            self._record(event)
        if self.paused_at <= clock.now() < self.paused_at + min(self.pause, PACE):
            return 0
        self._end_outdated(backend)
        self._check_silent(backend)
        placed = 0 if self._is_paused(clock.now()) else self._place_due(backend)
        self.is_busy = bool(placed) or Call.objects.filter(ended_at=None).exists()
        return placed

    def close(self) -> None:
        if self.backend:
            self.backend.close()
        self.backend = None

    def _follow_settings(self) -> Backend | None:
        if not queries.has_provider():
            self.close()
            return None
        wanted = (backends.get_backend_class(), backends.build_config())
        if self.backend is None or (type(self.backend), self.backend.config) != wanted:
            self.close()
            self.backend = wanted[0](wanted[1])
            self.pause = timedelta()
        return self.backend

    def _is_paused(self, now: datetime) -> bool:
        return self.paused_at <= now < self.paused_at + self.pause

    def _rest(self, pause: timedelta) -> None:
        now = clock.now()
        if not self._is_paused(now) or now + pause > self.paused_at + self.pause:
            self.paused_at, self.pause = now, pause

    def _record(self, event: Event) -> None:
        calls.record_event(event)
        if event.problem:
            self._rest(PAUSE_AFTER_PROBLEM)

    def _end_outdated(self, backend: Backend) -> None:
        waiting = Call.objects.filter(ended_at=None).order_by("purpose")
        for purpose, group in groupby(waiting, attrgetter("purpose")):
            own = list(group)
            stale = [each for each in own if each.due_at < clock.now() - MAX_WAIT]
            for call in {*registry.get_caller(purpose).list_outdated(own), *stale}:
                calls.cancel(call)
                _hang_up(backend, call)

    def _check_silent(self, backend: Backend) -> None:
        """A call without a result goes back to people."""
        now = clock.now()
        for call in Call.objects.filter(ended_at=None, placed_at__lt=now - MAX_SILENCE):
            assert call.placed_at is not None
            longest = timedelta(seconds=2 * (RING_SECONDS + speech.estimate_seconds(call.text)))
            if call.news_at is None or call.placed_at < now - longest:
                self._record(Event(call.uid, outcome=Outcome.FAILED, problem=Problem.NO_NEWS))
                _hang_up(backend, call)
                return  # each request to a provider that is down takes its whole timeout
            if call.news_at < now - MAX_SILENCE and not self._check(backend, call):
                return

    def _check(self, backend: Backend, call: Call) -> bool:
        try:
            self._record(backend.check(call))
        except ProviderError as error:
            self._record(_describe_failure(call, error))
            return False
        return True

    def _place_due(self, backend: Backend) -> int:
        ringing = list(queries.select_ringing().values_list("number", flat=True))
        slots = max(0, min(queries.get_line_count() - len(ringing), backend.calls_a_second))
        placed = 0
        for call in islice(_iter_due(slots, set(ringing)), slots):
            if not self._place(backend, call):
                return placed
            placed += 1
        self._rest(PACE if placed or not slots else IDLE_PAUSE)
        return placed

    def _place(self, backend: Backend, call: Call) -> bool:
        """Return False if the provider has failed."""
        row = Call.objects.filter(pk=call.pk)
        if not row.filter(placed_at=None, ended_at=None).update(placed_at=clock.now()):
            return True
        try:
            row.update(provider_id=backend.place(call))
        except BadNumberError:
            self._record(Event(call.uid, outcome=Outcome.BAD_NUMBER))
        except ProviderError as error:
            self._record(_describe_failure(call, error))
            return False
        return True


def _iter_due(slots: int, busy: set[str]) -> Iterator[Call]:
    """Yield the calls to place, most urgent first. One phone gets one call at a time."""
    allowance = queries.get_daily_limit() - queries.count_today()
    for purpose in Purpose:
        is_capped = purpose not in FOR_STAFF
        if is_capped and allowance <= 0:
            return
        for call in _iter_waiting(purpose, slots):
            if call.number in busy:
                continue
            busy.add(call.number)
            yield call
            allowance -= is_capped
            if is_capped and allowance <= 0:
                return


def _iter_waiting(purpose: Purpose, slots: int) -> Iterator[Call]:
    yield from _select_queued(purpose)[: slots * DRAFTS_A_LINE]
    for draft in registry.get_caller(purpose).list_due(slots * DRAFTS_A_LINE):
        call = calls.queue_call(draft)
        if call.placed_at is None and call.ended_at is None:
            yield call


def _select_queued(purpose: Purpose) -> QuerySet[Call]:
    return Call.objects.filter(purpose=purpose, ended_at=None, placed_at=None, due_at__lte=clock.now())


def _hang_up(backend: Backend, call: Call) -> None:
    """If this fails, the call's row has ended all the same, and so its text is no longer served."""
    if call.placed_at:
        with suppress(ProviderError, BadNumberError):
            backend.hang_up(call)


def _describe_failure(call: Call, error: ProviderError) -> Event:
    return Event(call.uid, outcome=Outcome.FAILED, problem=error.problem, detail=error.detail)
