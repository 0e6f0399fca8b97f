"""Compute what a channel's pages show once per change, and share it between the readers of one process.

In a rush, changes never stop. Readers then get the last summary while one thread computes the next, with two
exceptions: a summary includes its reader's last form, and is of the `version` that was asked for.
"""

import logging
import threading
from collections.abc import Callable, Hashable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from datetime import tzinfo
from functools import lru_cache, partial
from typing import Any, NamedTuple, TypeVar, cast

from django.conf import settings
from django.db import connection
from django.http import HttpRequest, HttpResponse
from django.utils import timezone, translation

from boucle.foundation.core import clock, viewer
from boucle.foundation.core.params import parse_int

T = TypeVar("T")

MAX_AGE_SECONDS = 5  # deadlines pass, and some changes publish no event
MIN_INTERVAL_SECONDS = 1  # between two computations caused by events
RUSH_EVENTS_PER_SECOND = 3
OVERLOAD_EVENTS = 75  # missed by one summary
LAGGING_AGE_SECONDS = 10  # in a rush, for what can lag
MAX_RUSH_AGE_SECONDS = 15
MAX_SUMMARIES = 512  # a room has about ten
SAVED_COOKIE = "saved_at"  # Unix milliseconds; a cookie, because the next page may come from another process
OVERLOADED = "boucle.overloaded"  # in `request.META`: the request waited long for its turn
KEEPS_SUMMARIES = "boucle.keeps_summaries"  # in `request.META`: the form changed nothing but what a `version` covers

logger = logging.getLogger(__name__)
refresher = ThreadPoolExecutor(1, thread_name_prefix="summaries")


class _Ages(NamedTuple):
    due: float  # seconds, after which a summary is renewed in the background
    usable: float


OVERLOAD_AGES = _Ages(LAGGING_AGE_SECONDS, MAX_RUSH_AGE_SECONDS)
LAGGING_OVERLOAD_AGES = _Ages(20, 30)


@dataclass(frozen=True)
class _Summary:
    value: Any
    version: Hashable
    event: int  # the latest that it is sure to include
    started_at: float
    follows_event: bool
    is_full: bool

    @property
    def age(self) -> float:
        return clock.now().timestamp() - self.started_at

    def lacks_version(self, version: Hashable) -> bool:
        return self.version != version and not self.is_full

    def compute_max_age(self, latest_event: int) -> float:
        """The first change after a calm shows at once. Then, the more events come, the longer a summary serves."""
        missed = latest_event - self.event
        if missed <= 0:
            return MAX_AGE_SECONDS
        if not self.follows_event:
            return 0
        return min(max(missed / RUSH_EVENTS_PER_SECOND, MIN_INTERVAL_SECONDS), MAX_RUSH_AGE_SECONDS)


@dataclass
class _Slot:
    summary: _Summary | None = None
    lock: threading.Lock = field(default_factory=threading.Lock)
    is_queued: bool = False


class Reader:
    """One request's access to the summaries of a channel, whose latest event is `event`. It checks no rights."""

    def __init__(self, request: HttpRequest, channel: str, event: int) -> None:
        self.request = request
        self.channel = channel
        self.event = event
        self.is_overloaded = bool(request.META.get(OVERLOADED))
        self.shown_event = event  # lowered by each older summary, so that the page knows to ask again
        self.saved_at = parse_int(request.COOKIES.get(SAVED_COOKIE), 0, max_digits=14) / 1000

    def get(
        self,
        name: Hashable,
        compute: Callable[[], T],
        *,
        version: Hashable = None,
        can_lag: bool = False,
        is_full: Callable[[T], bool] = lambda _value: False,
    ) -> T:
        """Return the result of `compute`, which must not depend on the reader. Do not modify it.

        With `can_lag`, a summary is renewed less often in a rush, and may then predate the reader's own form.
        `is_full` tells that a list has no room for what a new `version` brings, so that it can wait.
        """
        language = translation.get_language()
        zone = timezone.get_current_timezone()
        # Components leave out what a read-only member may not use, so their HTML must not reach the others.
        audience = (viewer.is_read_only(self.request), viewer.is_observer(self.request))
        slot = get_slot(self.channel, name, language, zone, audience)
        renew = partial(self._compute, slot, compute, version, is_full)
        summary = self._find_usable(slot, version, can_lag)
        if summary is None:
            with slot.lock:
                summary = self._find_usable(slot, version, can_lag) or renew()
        elif summary.age >= self._get_ages(summary, can_lag).due and not slot.is_queued:
            slot.is_queued = True
            refresher.submit(self._refresh, slot, summary, renew, language, zone)
        self.shown_event = min(self.shown_event, summary.event)
        return cast(T, summary.value)

    def _find_usable(self, slot: _Slot, version: Hashable, can_lag: bool) -> _Summary | None:
        summary = slot.summary
        if summary is None or summary.lacks_version(version) or self._lacks_own_form(summary, can_lag):
            return None
        return summary if 0 <= summary.age < self._get_ages(summary, can_lag).usable else None

    def _get_ages(self, summary: _Summary, can_lag: bool) -> _Ages:
        """Under overload, a summary could expire while it is computed, and every reader would start it again.

        A full list can lag too, since nothing that arrives would show.
        """
        if self.is_overloaded or self.event - summary.event >= OVERLOAD_EVENTS:
            return LAGGING_OVERLOAD_AGES if can_lag else OVERLOAD_AGES
        due = LAGGING_AGE_SECONDS if can_lag or summary.is_full else MAX_AGE_SECONDS
        return _Ages(due, summary.compute_max_age(self.event))

    def _lacks_own_form(self, summary: _Summary, can_lag: bool) -> bool:
        is_rush = self.is_overloaded or self.event - summary.event >= RUSH_EVENTS_PER_SECOND * MAX_AGE_SECONDS
        return summary.started_at < self.saved_at and not (can_lag and is_rush)

    def _compute(
        self, slot: _Slot, compute: Callable[[], Any], version: Hashable, is_full: Callable[[Any], bool]
    ) -> _Summary:
        started_at = clock.now().timestamp()
        follows_event = bool(slot.summary and slot.summary.event < self.event)
        with viewer.render_for(self.request):  # the background thread has no request
            value = compute()
        slot.summary = _Summary(value, version, self.event, started_at, follows_event, is_full(value))
        return slot.summary

    def _refresh(self, slot: _Slot, old: _Summary, renew: Callable[[], Any], language: str, zone: tzinfo) -> None:
        try:
            with slot.lock, translation.override(language), timezone.override(zone):
                if slot.summary is old:
                    renew()
        except Exception:
            logger.warning("summary not refreshed", exc_info=True)
            slot.summary = None  # the next reader computes it, or sees the error
            connection.close()
        finally:
            slot.is_queued = False


@lru_cache(maxsize=MAX_SUMMARIES)
def get_slot(*key: Hashable) -> _Slot:
    return _Slot()


def note_saves(get_response: Callable[[HttpRequest], HttpResponse]) -> Callable[[HttpRequest], HttpResponse]:
    """Middleware that notes when a member sent a form. It must be outside any that opens a transaction."""

    def handle(request: HttpRequest) -> HttpResponse:
        response = get_response(request)
        has_saved = request.method == "POST" and not request.META.get(KEEPS_SUMMARIES)
        if has_saved and settings.SESSION_COOKIE_NAME in request.COOKIES:
            now = str(int(clock.now().timestamp() * 1000))
            is_secure = settings.SESSION_COOKIE_SECURE
            response.set_cookie(
                SAVED_COOKIE, now, max_age=MAX_RUSH_AGE_SECONDS, secure=is_secure, httponly=True, samesite="Lax"
            )
        return response

    return handle
