"""Read and save a need's own fields as contribution content."""

from datetime import date, datetime, time, timedelta
from typing import Any

from django.utils import timezone

from boucle.during.exchange.engine import text_rules
from boucle.during.exchange.models import Need
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle.models import Contribution

NEED_FIELDS = ("is_weekly", "moments", "cares")
DEFAULT_DELAY, DEFAULT_TIME = timedelta(days=1), time(18)
MIN_DELAY = timedelta(hours=1)


def get_need_content(contribution: Contribution) -> dict[str, Any]:
    need = contribution.need
    return {
        **{name: getattr(need, name) for name in NEED_FIELDS},
        "due_on": need.due_on.isoformat() if need.due_on else "",
        "due_time": need.due_time.isoformat("minutes") if need.due_time else "",
    }


def apply_need_content(contribution: Contribution, content: dict[str, Any]) -> None:
    need = Need.objects.filter(pk=contribution.pk).first() or Need(contribution=contribution)
    requested = need.due_on, need.due_time
    for name in NEED_FIELDS:
        if name in content:
            setattr(need, name, content[name])
    if "due_on" in content:
        need.due_on = date.fromisoformat(content["due_on"]) if content["due_on"] else None
    if "due_time" in content:
        need.due_time = time.fromisoformat(content["due_time"]) if content["due_time"] else None
    if need._state.adding:
        need.attention_at = need.text_changed_at = clock.now()
    if need.next_visit_at and (not need.is_weekly or requested != (need.due_on, need.due_time)):
        need.due_at, need.next_visit_at = need.next_due_at, None
    if need._state.adding or requested != (need.due_on, need.due_time):
        is_for_today = need.due_time is None and text_rules.is_for_today(text.fold(contribution.text))
        need.due_at = compute_deadline(need.due_on or (clock.today() if is_for_today else None), need.due_time)
    need.save(force_insert=need._state.adding)


def compute_deadline(day: date | None, time_of_day: time | None) -> datetime:
    """A day without a time ends early enough for staff to act that same day."""
    if day is None:
        if time_of_day is None:
            return clock.now() + DEFAULT_DELAY
        day = clock.today() + timedelta(days=time_of_day <= timezone.localtime(clock.now()).time())
    deadline = timezone.make_aware(datetime.combine(day, time_of_day or DEFAULT_TIME))
    if time_of_day is not None:
        return deadline
    return min(max(deadline, clock.now() + MIN_DELAY), deadline.replace(hour=23, minute=59))
