"""What a restored site may have forgotten. It is read from the settings, and so costs a page no query."""

from datetime import datetime, timedelta
from typing import NamedTuple

from django.conf import settings

from boucle.foundation.core import clock

LOST_LINKS_EXPLAINED_FOR = timedelta(days=90)
UNKNOWN_RECORD_STATUSES = (404, 410)


class Period(NamedTuple):
    start: datetime
    end: datetime


def get_restored_to() -> datetime | None:
    """Return the backup's time, until staff confirm or the laptop refills the site. Meanwhile, nothing says "none"."""
    stored = str(settings.BOUCLE["RESTORED_TO"])
    return datetime.fromisoformat(stored) if stored else None


def get_lost_period() -> Period | None:
    """Return the time between the last backup and its restore. Confirming the restore brings back no lost request."""
    stored = str(settings.BOUCLE["LOST_PERIOD"])
    if not stored:
        return None
    period = Period(*map(datetime.fromisoformat, stored.split("/")))
    is_recent = clock.now() - period.end < LOST_LINKS_EXPLAINED_FOR
    return period if is_recent or get_restored_to() else None
