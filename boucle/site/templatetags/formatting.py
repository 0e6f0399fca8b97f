"""Template filters that format dates, times, durations, distances and text in the active language."""

from datetime import date, datetime, timedelta

from django import template
from django.utils import formats, timezone, translation
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text

register = template.Library()

NBSP = "\u00a0"
DAWN, NOON, EVENING = 5, 12, 18
MAX_DAYS_AS_DAYS, MAX_DAYS_AS_WEEKS, MAX_DAYS_AS_MONTHS = 14, 60, 730
DAYS_IN_WEEK, DAYS_IN_MONTH, DAYS_IN_YEAR = 7, 30.44, 365.25
MAX_HOURS_AS_HOURS = 96
METRES_IN_KILOMETRE = 1000


def _is_french() -> bool:
    return (translation.get_language() or "fr").startswith("fr")


def _to_local(value: datetime | date) -> datetime | date:
    return timezone.localtime(value) if isinstance(value, datetime) and timezone.is_aware(value) else value


@register.filter
def day(value: datetime | date | None) -> str:
    """Format a date as `mardi 19 janvier 2027` or `Tuesday 19 January 2027`."""
    return _format_date(value, "l {} F Y")


@register.filter
def plain_day(value: datetime | date | None) -> str:
    """Format a date as `19 janvier 2027`."""
    return _format_date(value, "{} F Y")


@register.filter
def short_day(value: datetime | date | None) -> str:
    """Format a date as `19 janvier`, adding the year if it is not the current one."""
    if value is None:
        return ""
    return _format_date(value, "{} F" if _to_local(value).year == clock.today().year else "{} F Y")


def _format_date(value: datetime | date | None, pattern: str) -> str:
    if value is None:
        return ""
    local_value = _to_local(value)
    first = _is_french() and local_value.day == 1
    return formats.date_format(local_value, pattern.format(r"j\e\r" if first else "j"))


@register.filter
def hour(value: datetime | None) -> str:
    """Format a time as `10 h 40` or `10 h` in French, and as `10:40` in English."""
    if value is None:
        return ""
    local_value = _to_local(value)
    assert isinstance(local_value, datetime)
    if not _is_french():
        return f"{local_value:%H:%M}"
    return f"{local_value.hour}{NBSP}h" + (f"{NBSP}{local_value.minute:02}" if local_value.minute else "")


@register.filter
def day_and_hour(value: datetime | None) -> str:
    """Format a datetime as `mardi 19 janvier 2027, 10 h 40`."""
    return f"{day(value)}, {hour(value)}" if value else ""


@register.filter
def ago(value: datetime | date | None) -> str:
    """Format a time relative to today: `ce matin`, `hier`, `il y a 3 jours`, `il y a 5 semaines`."""
    if value is None:
        return ""
    local_value = _to_local(value)
    days = (clock.today() - (local_value.date() if isinstance(local_value, datetime) else local_value)).days
    if days <= 0:
        return _format_part_of_day(local_value)
    return _format_days_ago(days)


def _format_part_of_day(local_value: datetime | date) -> str:
    if not isinstance(local_value, datetime):
        return _("today")
    if local_value.hour < DAWN:
        return _("last night")
    if local_value.hour < NOON:
        return _("this morning")
    return _("this afternoon") if local_value.hour < EVENING else _("this evening")


def _format_days_ago(days: int) -> str:
    if days == 1:
        return _("yesterday")
    if days < MAX_DAYS_AS_DAYS:
        return ngettext("%(count)s day ago", "%(count)s days ago", days) % {"count": days}
    if days < MAX_DAYS_AS_WEEKS:
        weeks = days // DAYS_IN_WEEK
        return ngettext("%(count)s week ago", "%(count)s weeks ago", weeks) % {"count": weeks}
    if days < MAX_DAYS_AS_MONTHS:
        months = int(days / DAYS_IN_MONTH)
        return ngettext("%(count)s month ago", "%(count)s months ago", months) % {"count": months}
    years = int(days / DAYS_IN_YEAR)
    return ngettext("%(count)s year ago", "%(count)s years ago", years) % {"count": years}


@register.filter
def duration(value: datetime | timedelta | None) -> str:
    """Format a duration, or the time since a datetime, as `50 min`, `31 h` or `5 jours`."""
    if value is None:
        return ""
    span = value if isinstance(value, timedelta) else clock.now() - value
    minutes = max(0, int(span.total_seconds() // 60))
    if minutes < 60:
        return f"{minutes}{NBSP}min"
    hours = minutes // 60
    if hours < MAX_HOURS_AS_HOURS:
        return f"{hours}{NBSP}h"
    return ngettext("%(count)s day", "%(count)s days", hours // 24) % {"count": hours // 24}


@register.filter
def kilometres(metres: float | None) -> str:
    """Format a distance as `850 m`, `1,2 km` or `12 km`."""
    if metres is None:
        return ""
    rounded = round(metres / 10) * 10
    if rounded < METRES_IN_KILOMETRE:
        return f"{rounded}{NBSP}m"
    value = round(metres / METRES_IN_KILOMETRE, 1 if metres < 10 * METRES_IN_KILOMETRE else 0)
    return f"{formats.number_format(value, 0 if value == int(value) else 1)}{NBSP}km"


@register.filter(is_safe=True)
def spaced(value: object) -> object:
    """Apply French spacing before punctuation to user text; other values pass through."""
    return core_text.apply_french_spacing(value) if isinstance(value, str) else value


@register.filter
def lowerfirst(value: object) -> str:
    text = str(value)
    return text[:1].lower() + text[1:]
