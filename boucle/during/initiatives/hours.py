"""Format opening hours for display."""

from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import NamedTuple

from django.utils import timezone
from django.utils.dates import WEEKDAYS
from django.utils.text import Truncator, capfirst
from django.utils.translation import gettext as _

from boucle.during.initiatives.engine import hours as initiatives_hours
from boucle.during.initiatives.engine import semantics
from boucle.during.initiatives.enums import Side
from boucle.during.initiatives.models import Initiative
from boucle.foundation.core import clock, formatting
from boucle.foundation.files.cells.weekly_hours import MINUTES_PER_DAY, Span
from boucle.foundation.lifecycle.enums import Origin

MAX_WEEKDAY_DAYS = 7  # beyond this, a date is clearer than a weekday
MAX_BADGE_LENGTH = 60


@dataclass(frozen=True)
class OpenBadge:
    """An opening status badge: CSS class (open, soon, full, closed), short label, and full text for the fiche."""

    css: str
    words: str
    full: str

    @property
    def tone(self) -> str:
        return {"open": "success", "soon": "warning", "full": "warning"}.get(self.css, "")


class Schedule(NamedTuple):
    """An initiative's opening hours, its first and last days, and the country whose public holidays apply."""

    hours: str
    starts_on: date | None
    ends_on: date | None
    country: str


@dataclass(frozen=True)
class DayRow:
    name: str
    words: str
    is_today: bool
    has_times: bool = True


def get_open_badge(initiative: Initiative, at: datetime | None = None) -> OpenBadge | None:
    if initiative.is_full and (full := build_full_badge(initiative.contribution.origin, initiative.side)):
        return full
    schedule = Schedule(initiative.hours, initiative.starts_on, initiative.ends_on, _get_country(initiative))
    return build_schedule_badge(schedule, at or clock.now())


def build_full_badge(origin: str, side: str) -> OpenBadge | None:
    """In an imported list of places, `is_full` means no room left. Elsewhere it only means enough helpers."""
    return _build_badge("full", _("Full at the moment")) if (origin, side) == (Origin.IMPORT, Side.NEED) else None


def build_schedule_badge(schedule: Schedule, when: datetime) -> OpenBadge | None:
    local = timezone.localtime(when).replace(tzinfo=None)
    if schedule.ends_on and schedule.ends_on < local.date():
        return _build_badge(
            "closed", _("Ended on %(day)s") % {"day": formatting.format_short_date(schedule.ends_on, local.date())}
        )
    if schedule.starts_on and schedule.starts_on > local.date():
        return _build_badge(
            "soon", _("Starts on %(day)s") % {"day": formatting.format_short_date(schedule.starts_on, local.date())}
        )
    if not schedule.hours:
        return None
    status = _build_state_badge(initiatives_hours.get_state(schedule.hours, local, schedule.country), local)
    return _add_school_holiday_caveat(status) if semantics.extract_school_holiday_hours(schedule.hours) else status


def _get_country(initiative: Initiative) -> str:
    is_saved = initiative.contribution_id is not None
    return initiative.contribution.territory.country if is_saved else "FR"


def _add_school_holiday_caveat(status: OpenBadge) -> OpenBadge:
    """Add "outside school holidays" to the badge, because Boucle does not know the dates of school holidays."""
    return _build_badge(
        status.css,
        _("%(words)s, outside school holidays") % {"words": status.words},
        _("%(words)s, outside school holidays") % {"words": status.full},
    )


def _build_badge(css: str, words: str, full: str = "") -> OpenBadge:
    return OpenBadge(css, words, full or words)


def _build_state_badge(state: initiatives_hours.OpenState, local: datetime) -> OpenBadge:
    if state.is_always:
        return _build_badge("open", _("Open day and night"))
    if state.is_open and state.until is not None:
        return _build_open_until_badge(state, state.until, local)
    if state.unknown_comment is not None:
        status = capfirst(state.unknown_comment) or _("Call before you go")
        return _build_badge("soon", Truncator(status).chars(MAX_BADGE_LENGTH), status)
    if state.opens_at is None:
        return _build_badge("closed", _("Closed"))
    time = _format_time(state.opens_at)
    if state.opens_at.date() == local.date():
        return _build_badge("soon", _("Opens at %(time)s") % {"time": time})
    return _build_badge(
        "closed",
        _("Closed, opens %(day)s at %(time)s") % {"day": _format_relative_day(state.opens_at, local), "time": time},
    )


def _build_open_until_badge(state: initiatives_hours.OpenState, until: datetime, local: datetime) -> OpenBadge:
    if until - local > timedelta(hours=24):
        return _build_badge("open", _("Open until %(day)s") % {"day": _format_relative_day(until, local)})
    time = _format_time(until)
    short = _("Open until %(time)s") % {"time": time}
    if not state.later_today:
        return _build_badge("open", short)
    later = _(" and ").join(_format_span(each) for each in state.later_today)
    return _build_badge("open", short, _("Open, until %(time)s then from %(later)s") % {"time": time, "later": later})


def _format_relative_day(when: datetime, local: datetime) -> str:
    days = (when.date() - local.date()).days
    if days == 1:
        return _("tomorrow")
    if days < MAX_WEEKDAY_DAYS:
        return str(WEEKDAYS[when.weekday()]).lower()
    return _("on %(day)s") % {"day": formatting.format_short_date(when.date(), local.date())}


def _format_time(when: datetime) -> str:
    return format_minutes(when.hour * 60 + when.minute)


def format_minutes(minute: int) -> str:
    """Format a number of minutes since midnight as a time of day."""
    hour, rest = divmod(minute if minute <= MINUTES_PER_DAY else minute - MINUTES_PER_DAY, 60)
    if not rest:
        return _("%(hour)d:00") % {"hour": hour}
    return _("%(hour)d:%(minute)02d") % {"hour": hour, "minute": rest}


def _format_span(each: Span) -> str:
    opens, closes = each
    words = _("%(opens)s to %(closes)s") % {"opens": format_minutes(opens), "closes": format_minutes(closes)}
    return words + (_(" the next day") if closes > MINUTES_PER_DAY else "")


def build_week_table(hours: str, day: date, country: str = "FR") -> list[DayRow]:
    """Return one row per day for the week of `day`, plus a row for any special hours during school holidays."""
    monday = day - timedelta(days=day.weekday())
    week = initiatives_hours.list_spans_by_day(hours, monday, country)
    usual = initiatives_hours.list_spans_by_day(hours, monday, None) if "PH" in hours else week
    rows = []
    for n, spans in enumerate(week):
        words = _format_day_spans(usual[n])
        if spans != usual[n]:
            holiday = {
                "day": formatting.format_short_date(monday + timedelta(days=n), day),
                "hours": _format_day_spans(spans).lower(),
            }
            words += " " + _("(%(day)s, a public holiday: %(hours)s)") % holiday
        has_times = any(each.span != (0, MINUTES_PER_DAY) for each in spans)
        rows.append(DayRow(capfirst(str(WEEKDAYS[n])), words, n == day.weekday(), has_times))
    return rows + [DayRow(_("School holidays"), words, False) for words in _format_school_holidays(hours, day)]


def _format_school_holidays(hours: str, day: date) -> list[str]:
    holiday_hours = semantics.extract_school_holiday_hours(hours)
    if not holiday_hours:
        return []
    week = initiatives_hours.list_spans_by_day(holiday_hours, day - timedelta(days=day.weekday()))
    return [_format_day_spans(week[day.weekday()])]


def format_uniform_week(rows: list[DayRow], state: OpenBadge | None) -> str:
    """Return one label for the whole week, such as "Day and night", or "" if a table of days is needed.

    A table is needed if the days differ or have opening times. If every day is closed, return the full text of `state`,
    because that text gives the next opening.
    """
    status = {row.words for row in rows}
    if len(status) != 1 or rows[0].has_times:
        return ""
    return state.full if state is not None and status == {_("Closed")} else status.pop()


def _format_day_spans(spans: list[initiatives_hours.DaySpan]) -> str:
    if not spans:
        return _("Closed")
    if [day_span.span for day_span in spans] == [(0, MINUTES_PER_DAY)]:
        return capfirst(spans[0].comment) or (_("Day and night") if spans[0].is_certain else _("Call before you go"))
    words = [_format_span_with_comment(day_span) for day_span in spans]
    return _(" and ").join([", ".join(words[:-1]), words[-1]] if len(words) > 1 else words)


def _format_span_with_comment(day_span: initiatives_hours.DaySpan) -> str:
    comment = day_span.comment or ("" if day_span.is_certain else _("call before you go"))
    return f"{_format_span(day_span.span)} ({comment})" if comment else _format_span(day_span.span)
