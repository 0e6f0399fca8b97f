"""Evaluate opening hours: a week's intervals, and whether a place is open at a given time.

Hours are stored in the OpenStreetMap syntax (https://wiki.openstreetmap.org/wiki/Key:opening_hours/specification) and
evaluated by opening-hours-py. Datetimes are local and naive. A `Span` is (opens, closes), in minutes since the day's
midnight unless stated otherwise.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from functools import lru_cache

from opening_hours import OpeningHours, ParserError, State  # type: ignore[attr-defined]  # missing from the stubs

from boucle.during.initiatives.engine import semantics
from boucle.foundation.files.cells.weekly_hours import DAYS, MINUTES_PER_DAY, Span

WEEK_MINUTES = 7 * MINUTES_PER_DAY

Interval = tuple[datetime, datetime, str]  # start, end, comment such as "by appointment"


@dataclass(frozen=True)
class OpenState:
    """Whether a place is open at a given time, when that will change, and its later opening hours that day.

    `unknown_comment` is None if the current or next opening is certain. Otherwise it holds the comment written in the
    opening hours, such as "by appointment", or "" if there is no comment.
    """

    is_open: bool
    until: datetime | None = None
    opens_at: datetime | None = None
    is_always: bool = False
    later_today: tuple[Span, ...] = ()
    unknown_comment: str | None = None


@dataclass(frozen=True)
class DaySpan:
    span: Span
    is_certain: bool
    comment: str


@lru_cache(maxsize=4096)
def _parse_expression(expression: str, country: str | None = "FR") -> OpeningHours:
    try:
        return OpeningHours(semantics.rewrite_for_evaluation(expression), country=country, max_interval_days=366)
    except ParserError:  # the rewritten expression can be invalid, so fall back on the original
        return OpeningHours(expression, country=country, max_interval_days=366)


def list_open_spans_by_day(expression: str, monday: date, country: str = "FR") -> list[list[Span]]:
    """Return each day's opening spans in the week of `monday`, leaving out uncertain spans.

    An overnight span is listed under the day on which it starts.
    """
    return [
        [day_span.span for day_span in day if day_span.is_certain]
        for day in list_spans_by_day(expression, monday, country)
    ]


def list_spans_by_day(expression: str, monday: date, country: str | None = "FR") -> list[list[DaySpan]]:
    """Return each day's spans in the week of `monday`, even uncertain ones such as "by appointment".

    `country` selects the public holidays. If it is None, no day is a holiday.
    """
    days: list[list[DaySpan]] = [[] for _ in DAYS]
    if not expression:
        return days
    start = datetime.combine(monday, datetime.min.time())
    intervals = list(
        _parse_expression(expression, country).intervals(start - timedelta(days=1), start + timedelta(days=8))
    )
    for kind in (State.OPEN, State.UNKNOWN):
        for begins, ends, comment in _split_at_midnight(
            _merge_intervals((interval[0], interval[1], interval[3]) for interval in intervals if interval[2] == kind)
        ):
            day, opens = divmod(_minutes_between(start, begins), MINUTES_PER_DAY)
            if 0 <= day < 7:
                span = (opens, opens + _minutes_between(begins, ends))
                days[day].append(DaySpan(span, kind == State.OPEN, comment))
    return [sorted(day, key=lambda day_span: day_span.span) for day in days]


def _merge_intervals(ordered: Iterator[Interval]) -> Iterator[Interval]:
    last: Interval | None = None
    for begins, ends, comment in ordered:
        if last is not None and last[1:] == (begins, comment):
            begins = last[0]
        elif last is not None:
            yield last
        last = (begins, ends, comment)
    if last is not None:
        yield last


def _split_at_midnight(ordered: Iterator[Interval]) -> Iterator[Interval]:
    """Split intervals at midnight. An overnight interval stays whole if it lasts under a day and ends by noon."""
    for begins, ends, comment in ordered:
        while True:
            midnight = datetime.combine(begins.date() + timedelta(days=1), datetime.min.time())
            if ends <= midnight or (ends <= midnight + timedelta(hours=12) and ends - begins < timedelta(days=1)):
                yield begins, ends, comment
                break
            yield begins, midnight, comment
            begins = midnight


def _minutes_between(start: datetime, end: datetime) -> int:
    return int((end - start).total_seconds() // 60)


def list_week_spans(expression: str, monday: date, country: str = "FR") -> list[Span]:
    """Return the week's opening spans, sorted, in minutes since Monday 0:00.

    If a span runs past Sunday midnight, the rest of it is moved to the start of Monday.
    """
    found: list[Span] = []
    for day, day_spans in enumerate(list_open_spans_by_day(expression, monday, country)):
        for opens, closes in day_spans:
            first = day * MINUTES_PER_DAY + opens
            last = day * MINUTES_PER_DAY + closes
            found.append((first, min(last, WEEK_MINUTES)))
            if last > WEEK_MINUTES:
                found.append((0, last - WEEK_MINUTES))
    return _merge_spans(sorted(found))


def _merge_spans(ordered: list[Span]) -> list[Span]:
    result: list[Span] = []
    for opens, closes in ordered:
        if result and opens <= result[-1][1]:
            result[-1] = (result[-1][0], max(closes, result[-1][1]))
        else:
            result.append((opens, closes))
    return result


def get_state(expression: str, at: datetime, country: str = "FR") -> OpenState:
    hours = _parse_expression(expression, country)
    if hours.is_open(at):
        change = _find_next_change(hours, at)
        return OpenState(True, change, is_always=change is None, later_today=_list_later_spans(expression, at, country))
    opens_at = at if hours.is_unknown(at) else _find_next_change(hours, at)
    if opens_at is None:
        return OpenState(False)
    kind, comment = hours.state(opens_at)
    return OpenState(False, opens_at=opens_at, unknown_comment=str(comment) if kind == State.UNKNOWN else None)


def _list_later_spans(expression: str, at: datetime, country: str) -> tuple[Span, ...]:
    today = list_open_spans_by_day(expression, at.date() - timedelta(days=at.weekday()), country)[at.weekday()]
    minute = at.hour * 60 + at.minute
    return tuple(each for each in today if each[0] > minute)


def _find_next_change(hours: OpeningHours, at: datetime) -> datetime | None:
    """Return when the state (open, unknown, closed) next changes, or None if it never does."""
    kind = hours.state(at)[0]
    change = hours.next_change(at)
    while change is not None and hours.state(change)[0] == kind:
        change = hours.next_change(change)
    return change
