"""The state of calling: free lines, today's count, and what stops calls."""

import math
from datetime import timedelta
from typing import cast

from django.conf import settings
from django.db.models import Max, QuerySet
from django.utils import timezone

from boucle.foundation.core import clock
from boucle.foundation.voice import backends, speech
from boucle.foundation.voice.backends.base import RING_SECONDS
from boucle.foundation.voice.enums import FOR_STAFF, Problem
from boucle.foundation.voice.models import Call

PROBLEM_LIFETIME = timedelta(hours=1)
MAX_CALL_DURATION = timedelta(minutes=10)  # even if the worker has died, a call then counts as over


def has_provider() -> bool:
    return bool(backends.get_backend_name())


def get_line_count() -> int:
    return cast(int, settings.BOUCLE["VOICE_LINES"])


def get_daily_limit() -> int:
    return cast(int, settings.BOUCLE["VOICE_DAILY_LIMIT"])


def select_ringing() -> QuerySet[Call]:
    return Call.objects.filter(ended_at=None, placed_at__gt=clock.now() - MAX_CALL_DURATION)


def count_today() -> int:
    """Count the calls to which the daily limit applies. One that the provider refused costs nothing."""
    midnight = timezone.localtime(clock.now()).replace(hour=0, minute=0, second=0, microsecond=0)
    return Call.objects.filter(placed_at__gte=midnight, problem="").exclude(purpose__in=FOR_STAFF).count()


def find_failed_call() -> Call | None:
    """Return the call that met the provider's last failure, unless the provider has made a phone ring since."""
    recent = Call.objects.exclude(problem="").filter(ended_at__gt=clock.now() - PROBLEM_LIFETIME)
    failed = recent.order_by("ended_at", "pk").last()
    if failed is None or failed.ended_at is None:
        return None
    last_good = Call.objects.filter(news_at__gte=failed.ended_at, problem="").aggregate(at=Max("placed_at"))["at"]
    return None if last_good and last_good >= failed.ended_at else failed


def find_problem() -> Problem | None:
    if not has_provider():
        return None
    if failed := find_failed_call():
        return Problem(failed.problem)
    return Problem.LIMIT if count_today() >= get_daily_limit() else None


def estimate_minutes(count: int, text: str) -> int:
    """Return how long these calls take if each rings for half the time allowed, and nobody presses a key."""
    by_lines = math.ceil(count / get_line_count()) * (RING_SECONDS / 2 + speech.estimate_seconds(text))
    by_rate = count / backends.get_backend_class().calls_a_second
    return math.ceil(max(by_lines, by_rate) / 60)
