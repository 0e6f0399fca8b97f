"""Dates, times, durations and numbers as people read them, in the active language and time zone.

`site/templatetags/formatting.py` offers them to templates. Files for machines keep their own formats.
"""

from datetime import date, datetime, timedelta
from decimal import Decimal

from django.utils import formats, timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.core import clock
from boucle.foundation.core.languages import get_language_code

NBSP = "\u00a0"
DAY_PATTERNS = {"de": "j."}
DAWN, NOON, EVENING = 5, 12, 18
MAX_DAYS_AS_DAYS, MAX_DAYS_AS_WEEKS, MAX_DAYS_AS_MONTHS = 14, 60, 730
DAYS_IN_WEEK, DAYS_IN_MONTH, DAYS_IN_YEAR = 7, 30.44, 365.25
MAX_HOURS_AS_HOURS = 96
METRES_IN_KILOMETRE = 1000
MIN_SHOWN_SHARE = 0.001


def format_long_date(value: datetime | date | None) -> str:
    """Format a date as `mardi 19 janvier 2027` or `Tuesday 19 January 2027`."""
    return _apply_pattern(value, "l {} F Y")


def format_date(value: datetime | date | None) -> str:
    """Format a date as `19 janvier 2027`."""
    return _apply_pattern(value, "{} F Y")


def format_short_date(value: datetime | date | None, today: date | None = None) -> str:
    """Format a date as `19 janvier`, adding the year if it is not the current one."""
    if value is None:
        return ""
    return _apply_pattern(value, "{} F" if _to_local(value).year == (today or clock.today()).year else "{} F Y")


def format_time(value: datetime | None) -> str:
    """Format a time as `10 h 40` or `10 h` in French, and as `10:40` in English."""
    if value is None:
        return ""
    local_value = _to_local(value)
    assert isinstance(local_value, datetime)
    if not _is_french():
        return format_compact_time(value)
    return f"{local_value.hour}{NBSP}h" + (f"{NBSP}{local_value.minute:02}" if local_value.minute else "")


def format_long_datetime(value: datetime | None) -> str:
    """Format a datetime as `mardi 19 janvier 2027, 10 h 40`."""
    return f"{format_long_date(value)}, {format_time(value)}" if value else ""


def format_datetime(value: datetime) -> str:
    """Format a datetime as `19 janvier 2027 à 10 h 40`, with plain spaces, for the text of a message."""
    return _("%(day)s at %(time)s") % {"day": format_date(value), "time": format_time(value).replace(NBSP, " ")}


def format_compact_date(value: datetime | date) -> str:
    """Format a date as `19/01` in every language, where space is short: an SMS, a log line, a chart's axis."""
    return f"{_to_local(value):%d/%m}"


def format_compact_time(value: datetime) -> str:
    """Format a time as `10:40` in every language."""
    return f"{_to_local(value):%H:%M}"


def format_compact_datetime(value: datetime, *, with_year: bool = False) -> str:
    """Format a datetime as `19/01 10:40` or `19/01/2027 10:40` in every language."""
    return _to_local(value).strftime("%d/%m/%Y %H:%M" if with_year else "%d/%m %H:%M")


def format_numeric_datetime(value: datetime) -> str:
    """Format a datetime as `19/01/2027 10:40`, for tables and the command line."""
    return formats.date_format(_to_local(value), "SHORT_DATETIME_FORMAT")


def format_age(value: datetime | date | None) -> str:
    """Format a time relative to today: `ce matin`, `hier`, `il y a 3 jours`, `il y a 5 semaines`."""
    if value is None:
        return ""
    local_value = _to_local(value)
    days = (clock.today() - (local_value.date() if isinstance(local_value, datetime) else local_value)).days
    if days <= 0:
        return _format_part_of_day(local_value)
    return _format_days_ago(days)


def format_elapsed(value: datetime | timedelta | None) -> str:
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


def format_duration(minutes: float) -> str:
    """Format a number of minutes exactly, as `45 min`, `2 h` or `2 h 30`."""
    hours, rest = divmod(round(minutes), 60)
    if not hours:
        return f"{rest}{NBSP}min"
    return f"{format_integer(hours)}{NBSP}h" + (f"{NBSP}{rest:02}" if rest else "")


def format_distance(metres: float | None) -> str:
    """Format a distance as `850 m`, `1,2 km` or `12 km`."""
    if metres is None:
        return ""
    rounded = round(metres / 10) * 10
    if rounded < METRES_IN_KILOMETRE:
        return f"{rounded}{NBSP}m"
    value = round(metres / METRES_IN_KILOMETRE, 1 if metres < 10 * METRES_IN_KILOMETRE else 0)
    return f"{format_number(value)}{NBSP}km"


def format_integer(number: float) -> str:
    return format_number(number, 0)


def format_euros(amount: float | None, *, with_cents: bool = False) -> str:
    if amount is None:
        return ""
    return f"{format_decimal(amount) if with_cents else format_integer(amount)}\u00a0€"


def format_amount(euros: Decimal | None) -> str:
    """Format an exact sum, with its cents only if it has some."""
    if euros is None:
        return ""
    return f"{formats.number_format(round(euros, 2), 2 if euros % 1 else 0, force_grouping=True)}\u00a0€"


def format_integers(**numbers: float) -> dict[str, str]:
    """Format each number, as parameters for a translated message."""
    return {name: format_integer(number) for name, number in numbers.items()}


def format_number(number: float, max_places: int = 1) -> str:
    """Round a number and drop its trailing zeros: `1 200`, `2,5`."""
    digits = f"{round(number, max_places):.{max_places}f}"
    digits = digits.rstrip("0").rstrip(".") if max_places else digits
    return formats.number_format("0" if digits == "-0" else digits, use_l10n=True, force_grouping=True)


def format_decimal(number: float, places: int = 2) -> str:
    """Round a number to exactly `places` decimals. Django's `number_format` would truncate it."""
    return formats.number_format(round(number, places) or 0, places, use_l10n=True)


def format_percentage(share: float) -> str:
    return _("%(number)s%%") % {"number": format_integer(100 * share)}


def format_small_percentage(share: float) -> str:
    if share < MIN_SHOWN_SHARE:
        return _("less than %(number)s%%") % {"number": format_decimal(100 * MIN_SHOWN_SHARE, 1)}
    return _("%(number)s%%") % {"number": format_decimal(100 * share, 1)}


def join_names(names: list[str]) -> str:
    if len(names) < 2:
        return "".join(names)
    return _("%(first)s and %(last)s") % {"first": ", ".join(names[:-1]), "last": names[-1]}


def format_people_count(count: int) -> str:
    return ngettext("%(count)s person", "%(count)s people", count) % {"count": format_integer(count)}


def _is_french() -> bool:
    return get_language_code() == "fr"


def _to_local(value: datetime | date) -> datetime | date:
    return timezone.localtime(value) if isinstance(value, datetime) and timezone.is_aware(value) else value


def _apply_pattern(value: datetime | date | None, pattern: str) -> str:
    if value is None:
        return ""
    local_value = _to_local(value)
    is_first = _is_french() and local_value.day == 1
    day = r"j\e\r" if is_first else DAY_PATTERNS.get(get_language_code(), "j")
    return formats.date_format(local_value, pattern.format(day))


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
