"""Count unhandled exceptions in memory, and save the counts periodically."""

import sys
from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from django.db import transaction
from django.db.models import F
from django.http import HttpRequest

from boucle.foundation.core import clock, counters, logs
from boucle.foundation.core.columns import fit
from boucle.foundation.server.models import Failure

FAILURES_COUNTER = "failures"
RETENTION = timedelta(days=30)


def record_failure(sender: object, request: HttpRequest | None = None, **kwargs: Any) -> None:
    error = sys.exc_info()[1]
    if error is None:
        return
    match = request.resolver_match if request is not None else None
    route = (match.view_name or match.route) if match else "none"
    place = next(reversed(logs.list_traceback_locations(error.__traceback__)), "")
    counters.increment(
        FAILURES_COUNTER,
        (
            clock.today(),
            fit(Failure, "route", route),
            fit(Failure, "error", type(error).__name__),
            fit(Failure, "place", place),
        ),
    )


@transaction.atomic
def save_failure_counts(counts: Mapping[tuple[date, str, str, str], int]) -> None:
    for (day, route, error, place), number in sorted(counts.items()):
        failure, _is_new = Failure.objects.get_or_create(day=day, route=route, error=error, place=place)
        Failure.objects.filter(pk=failure.pk).update(count=F("count") + number)
    Failure.objects.filter(day__lt=clock.today() - RETENTION).delete()
