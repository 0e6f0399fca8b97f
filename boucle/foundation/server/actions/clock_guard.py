"""Suspend irreversible tasks after a clock jump, until an operator confirms the date.

The last trusted time is stored in a `Heartbeat` row. Downtime longer than MAX_CLOCK_JUMP looks like a clock jump, so it
must be confirmed too. If the clock is set back to the right time, the tasks resume without confirmation.
"""

from datetime import datetime, timedelta

from boucle.foundation.core import clock
from boucle.foundation.server.models import Heartbeat
from boucle.foundation.server.queries.health import CLOCK_HEARTBEAT, MAX_CLOCK_JUMP

CHECKPOINT_INTERVAL = timedelta(hours=1)


def update_trusted_time(last: datetime | None) -> bool:
    """Return whether the clock is close to `last`, the last trusted time. If so, update the trusted time."""
    now = clock.now()
    if last is None:
        Heartbeat.objects.get_or_create(name=CLOCK_HEARTBEAT, defaults={"at": now})
    elif abs(now - last) > MAX_CLOCK_JUMP:
        return False
    elif now - last > CHECKPOINT_INTERVAL:
        Heartbeat.objects.filter(name=CLOCK_HEARTBEAT, at=last).update(at=now)
    return True


def confirm_clock() -> datetime:
    now = clock.now()
    Heartbeat.objects.update_or_create(name=CLOCK_HEARTBEAT, defaults={"at": now})
    return now
