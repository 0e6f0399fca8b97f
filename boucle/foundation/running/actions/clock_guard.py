"""Suspend irreversible tasks after a clock jump, until an operator confirms the date.

The last trusted time is stored as a heartbeat. A day of downtime looks the same as a clock that is a day off, so both
need confirmation. Correcting a wrong clock restores trust by itself.
"""

from datetime import datetime, timedelta

from boucle.foundation.core import clock
from boucle.foundation.running.models import Heartbeat
from boucle.foundation.running.queries.health import CLOCK_HEARTBEAT, MAX_CLOCK_JUMP

CHECKPOINT_INTERVAL = timedelta(hours=1)


def verify_clock(last: datetime | None) -> bool:
    """Return whether the clock is close to the last trusted time, advancing that time if so."""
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
