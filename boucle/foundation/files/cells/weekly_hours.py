"""Validate weekly time spans, in minutes from midnight, and format them as OpenStreetMap opening hours.

https://wiki.openstreetmap.org/wiki/Key:opening_hours/specification
"""

import itertools
import re
from collections.abc import Sequence

Span = tuple[int, int]  # (opens, closes) in minutes, end excluded; `closes` exceeds 1440 after midnight

DAYS = ("Mo", "Tu", "We", "Th", "Fr", "Sa", "Su")
MINUTES_PER_DAY = 24 * 60
ALWAYS = "24/7"
EVENING = 17 * 60  # a span starting this late may end the next morning
NOON = 12 * 60
CLOSED_WORDS = {"", "-", "off", "closed", "fermé", "ferme", "x"}
ALL_DAY_WORDS = {"24/24", "24h/24", "24h", "24:00", "jour et nuit", "day and night", "0-24", "0:00-24:00"}
SPAN = re.compile(r"(\d{1,2})(?:[:h](\d{2})?)?-(\d{1,2})(?:[:h](\d{2})?)?")


class HoursError(ValueError):
    """The hours are invalid. `code` is "unreadable", "order" or "overlap". `opens` and `closes` are in minutes."""

    def __init__(self, code: str, text: str = "", opens: int = 0, closes: int = 0) -> None:
        super().__init__(text or code)
        self.code = code
        self.text = text
        self.opens = opens
        self.closes = closes


def parse_day(value: str) -> list[Span]:
    """Parse one day's hours: `8:00-12:00, 14:00-19:00`, `8 h à 12 h et 14 h à 19 h`, `fermé`, `24h/24`.

    A period that starts at 17:00 or later and ends by noon runs overnight, as for a night shelter. Raise HoursError for
    invalid hours.
    """
    text = " ".join(value.lower().split())
    if text in CLOSED_WORDS:
        return []
    if text.replace(" ", "") in ALL_DAY_WORDS or text in ALL_DAY_WORDS:
        return [(0, MINUTES_PER_DAY)]
    text = re.sub(r"\bde\b", "", text)
    text = re.sub(r"\s*(?:à|a|to|–|—)\s*", "-", text)
    parts = [part.replace(" ", "") for part in re.split(r",|;|/|\bet\b|\band\b|\bpuis\b", text)]
    return sort_spans([_parse_span(part, value) for part in parts if part])


def _parse_span(part: str, value: str) -> Span:
    match = SPAN.fullmatch(part)
    if match is None:
        raise HoursError("unreadable", value)
    from_hour, from_minute, to_hour, to_minute = (int(group or 0) for group in match.groups())
    if from_hour > 23 or to_hour > 24 or from_minute > 59 or to_minute > 59:
        raise HoursError("unreadable", value)
    return build_span(from_hour * 60 + from_minute, to_hour * 60 + to_minute)


def build_span(opens: int, closes: int) -> Span:
    """Return a valid span or raise HoursError. An overnight span ends after minute 1440."""
    if closes > MINUTES_PER_DAY:
        raise HoursError("unreadable")
    if closes > opens:
        return opens, closes
    if opens >= EVENING and closes <= NOON:
        return opens, closes + MINUTES_PER_DAY
    raise HoursError("order", opens=opens, closes=closes)


def sort_spans(spans: Sequence[Span]) -> list[Span]:
    ordered = sorted(spans)
    for (opens, closes), following in itertools.pairwise(ordered):
        if following[0] < closes:
            raise HoursError("overlap", opens=opens, closes=closes)
    return ordered


def format_week(week: Sequence[Sequence[Span]], remarks: Sequence[str] = ("",) * 7) -> str:
    """Format seven days as `Mo-Fr 08:00-12:00,14:00-19:00; Sa 10:00-17:00`, or "" if always closed.

    `remarks` has one comment per day. If any span is overnight, rules are joined by commas, because a semicolon would
    end the span at midnight.
    """
    days = [(list(spans), remark) for spans, remark in zip(week, remarks, strict=True)]
    if all(day == ([(0, MINUTES_PER_DAY)], "") for day in days):
        return ALWAYS
    rules: list[str] = []
    first = 0
    for day in range(7):
        if day < 6 and days[day + 1] == days[first]:
            continue
        spans, remark = days[first]
        if spans:
            names = DAYS[first] if first == day else f"{DAYS[first]}-{DAYS[day]}"
            comment = f' "{remark}"' if remark else ""
            rules.append(f"{names} {','.join(format_span(each) for each in spans)}{comment}")
        first = day + 1
    has_nights = any(closes > MINUTES_PER_DAY for spans in week for _opens, closes in spans)
    return (", " if has_nights else "; ").join(rules)


def format_span(each: Span) -> str:
    opens, closes = each
    return f"{format_time(opens)}-{format_time(closes if closes <= MINUTES_PER_DAY else closes - MINUTES_PER_DAY)}"


def format_time(minutes: int) -> str:
    """Format minutes since midnight as `08:30`. 1440 gives `24:00`."""
    return f"{minutes // 60:02d}:{minutes % 60:02d}"
