"""Serialize the fields that a need adds to its contribution, and compute its deadline."""

from datetime import date, datetime, time, timedelta
from typing import Any

from django.utils import timezone

from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contribution

NEED_FIELDS = ("is_weekly", "moments")
DEFAULT_DELAY = timedelta(days=1)
DEFAULT_TIME = time(18)
MIN_DELAY = timedelta(hours=1)


def serialize_need(contribution: Contribution) -> dict[str, Any]:
    need = contribution.need
    return {
        **{name: getattr(need, name) for name in NEED_FIELDS},
        "cares": need.sensitivities,
        "due_on": need.due_on.isoformat() if need.due_on else "",
        "due_time": need.due_time.isoformat("minutes") if need.due_time else "",
    }


def compute_deadline(day: date | None, time_of_day: time | None) -> datetime:
    """Return a need's deadline from the day and time that the requester gave.

    - No day and no time: 24 hours from now.
    - Only a time: the next occurrence of that time.
    - Only a day: 18:00 on that day, or later if needed to leave staff an hour, but never after 23:59.
    """
    if day is None:
        if time_of_day is None:
            return clock.now() + DEFAULT_DELAY
        day = clock.today() + timedelta(days=time_of_day <= timezone.localtime(clock.now()).time())
    deadline = timezone.make_aware(datetime.combine(day, time_of_day or DEFAULT_TIME))
    if time_of_day is not None:
        return deadline
    return min(max(deadline, clock.now() + MIN_DELAY), deadline.replace(hour=23, minute=59))
