"""Map the events of a real chronology onto the minutes of an exercise."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta

# Times of day written in words, in folded form.
TIME_KEYWORDS = (
    ("debut d'apres-midi", time(13, 30)),
    ("debut d’apres-midi", time(13, 30)),
    ("fin d'apres-midi", time(17)),
    ("fin d’apres-midi", time(17)),
    ("fin de matinee", time(11)),
    ("apres-midi", time(15)),
    ("afternoon", time(15)),
    ("matin", time(9)),
    ("morning", time(9)),
    ("midi", time(12)),
    ("noon", time(12)),
    ("soir", time(20)),
    ("evening", time(20)),
    ("nuit", time(2)),
    ("night", time(2)),
)
TIME_PATTERN = re.compile(r"\b([01]?\d|2[0-4])\s*(?:h(?:eures?)?|:|\.)\s*([0-5]\d)?\b")
MAX_WINDOW = timedelta(hours=48)  # by default, a long chronology is cut to this length


@dataclass(frozen=True)
class Event:
    """One row of a chronology; `at` is None when it has no date."""

    line: int
    at: datetime | None
    title: str
    text: str


def parse_time(text: str) -> time | None:
    """Return the first time of day in a text such as “02:30 a 03:30”, “vers 17 h” or “apres-midi”, or None.

    The text must be lower-case and unaccented.
    """
    clock = TIME_PATTERN.search(text)
    if clock:
        hour = int(clock[1])
        return time(hour % 24, int(clock[2] or 0))
    return next((hour for word, hour in TIME_KEYWORDS if word in text), None)


def build_events(days: Sequence[tuple[int, date | None, str, str, str]]) -> list[Event]:
    """Build events from (line number, day, hour, title, text) rows. The hour is free text, read by `parse_time`.

    A row without an hour takes the time of the previous row if that row is on the same day, and noon otherwise.
    """
    events: list[Event] = []
    last: datetime | None = None
    for line, day, hour, title, text in days:
        at = None
        if day is not None:
            parsed_time = parse_time(hour)
            is_after = parsed_time is None and last is not None and last.date() == day
            at = last if is_after else datetime.combine(day, parsed_time or time(12))
            last = at
        events.append(Event(line, at, title, text))
    return events


def find_busiest_window(events: Sequence[Event]) -> tuple[datetime, datetime]:
    """Find the 48-hour period with the most events, and return the times of its first and last event."""
    timestamps = sorted(event.at for event in events if event.at is not None)
    start = max(timestamps, key=lambda begin: (sum(begin <= at <= begin + MAX_WINDOW for at in timestamps), begin))
    return start, max(at for at in timestamps if at <= start + MAX_WINDOW)


def rescale_times(events: Sequence[Event], start: datetime, end: datetime, minutes: int) -> list[tuple[int, Event]]:
    """Scale the period from `start` to `end` to an exercise that lasts `minutes`, and return (minute, event) pairs.

    For example, an event halfway through the period is at minute 45 of a 90-minute exercise. The pairs are in
    chronological order, and events outside the period are left out.
    """
    length = (end - start) or timedelta(minutes=1)
    inside = [(event.at, event) for event in events if event.at is not None and start <= event.at <= end]
    return [(round((at - start) / length * minutes), event) for at, event in sorted(inside, key=lambda pair: pair[0])]
