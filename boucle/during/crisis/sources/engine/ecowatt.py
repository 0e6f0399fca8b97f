"""RTE's Ecowatt v5 signals: the strain on the French power grid, hour by hour for four days."""

from dataclasses import dataclass
from datetime import UTC, datetime, time, timedelta
from itertools import groupby
from typing import Any

from boucle.during.crisis.sources.engine import awareness, documents, timestamps

LEVELS = {0: awareness.GREEN, 1: awareness.GREEN, 2: awareness.ORANGE, 3: awareness.RED}


@dataclass(frozen=True)
class Period:
    level: int
    begins_at: datetime
    ends_at: datetime


def parse_periods(content: bytes) -> list[Period] | None:
    """Return the periods in which the level stays the same, including green ones.

    Return None if a day is unreadable.
    """
    days = [_parse_day(each) for each in documents.get_objects(documents.parse_object(content), "signals") or ()]
    return [period for day in days for period in day] if days and all(days) else None


def _parse_day(signal: dict[str, Any]) -> list[Period]:
    day = timestamps.parse_timestamp(str(signal.get("jour") or ""), timestamps.CENTRAL_EUROPE)
    values = documents.get_objects(signal, "values") or ()
    hourly = {documents.parse_number(each.get("pas")): each.get("hvalue") for each in values}
    # An hour without a value has the level of its day.
    numbers = [documents.parse_number(hourly.get(hour, signal.get("dvalue"))) for hour in range(24)]
    levels = [LEVELS[int(number)] for number in numbers if number is not None and number in LEVELS]
    if day is None or len(levels) < len(numbers):
        return []
    midnight = datetime.combine(day.astimezone(timestamps.CENTRAL_EUROPE), time(), timestamps.CENTRAL_EUROPE)
    periods = []
    for level, run in groupby(range(24), key=levels.__getitem__):
        hours = list(run)
        begins_at, ends_at = ((midnight + timedelta(hours=hour)).astimezone(UTC) for hour in (hours[0], hours[-1] + 1))
        periods.append(Period(level, begins_at, ends_at))
    return periods
