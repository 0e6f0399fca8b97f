"""Recent server errors."""

from datetime import timedelta

from boucle.foundation.core import clock
from boucle.foundation.server.models import Failure

RECENT_PERIOD = timedelta(days=7)
MAX_LISTED = 5


def list_recent_failures() -> list[str]:
    failures = Failure.objects.filter(day__gt=clock.today() - RECENT_PERIOD)[:MAX_LISTED]
    return [
        f"{failure.day} {failure.route}: {failure.error} at {failure.place} (× {failure.count})" for failure in failures
    ]
