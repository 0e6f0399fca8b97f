"""The single source of the current time, which tests and demo data can freeze."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from datetime import UTC, date, datetime

from django.utils import timezone

frozen_now: ContextVar[datetime | None] = ContextVar("frozen_now", default=None)
backdated_to: ContextVar[datetime | None] = ContextVar("backdated_to", default=None)


def now() -> datetime:
    return frozen_now.get() or timezone.now()


def acted_at() -> datetime:
    """Return when the user submitted the current request. This is in the past for a form that was queued offline."""
    return backdated_to.get() or now()


def today() -> date:
    return timezone.localdate(now())


def from_unix_ms(milliseconds: int) -> datetime:
    return datetime.fromtimestamp(milliseconds / 1000, UTC)


@contextmanager
def freeze(timestamp: datetime) -> Iterator[None]:
    token = frozen_now.set(timestamp)
    try:
        yield
    finally:
        frozen_now.reset(token)


@contextmanager
def backdate(timestamp: datetime | None) -> Iterator[None]:
    """Make `acted_at` return `timestamp` inside this block. `now` is not affected."""
    token = backdated_to.set(timestamp)
    try:
        yield
    finally:
        backdated_to.reset(token)


def start_of_day(day: date) -> datetime:
    return timezone.make_aware(datetime.combine(day, datetime.min.time()))
