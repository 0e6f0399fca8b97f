"""Parse on-call periods in local time, such as "du 04/01/2027 18h au 11/01/2027 8h".

A date without a time covers the whole day.
"""

import re
from datetime import datetime, timedelta

MOMENT = re.compile(
    r"(?<!\d)(\d{1,2})[/.](\d{1,2})[/.](\d{4}|\d\d)(?!\d)(?:,? +(?:[àa] +)?(\d{1,2}) ?[:h] ?(\d\d)?(?![\d/]))?",
    re.IGNORECASE,
)


def parse_periods(text: str) -> list[tuple[datetime, datetime]]:
    """Return the periods as naive (start, end) pairs. Raises ValueError with the first invalid line."""
    periods = []
    for line in filter(None, map(str.strip, re.split(r"[\n;]", text))):
        moments = MOMENT.findall(line)
        try:
            start, end = _build_moment(moments[0], is_end=False), _build_moment(moments[-1], is_end=True)
        except (IndexError, ValueError, OverflowError):
            raise ValueError(line) from None
        # A leftover digit belongs to a date or a time that was not understood.
        if len(moments) > 2 or end <= start or re.search(r"\d", MOMENT.sub("", line)):
            raise ValueError(line)
        periods.append((start, end))
    return periods


def _build_moment(parts: tuple[str, ...], *, is_end: bool) -> datetime:
    day, month, year, hour, minute = parts
    midnight = datetime.fromisoformat(f"{year if len(year) == 4 else '20' + year}-{month:0>2}-{day:0>2}")
    if not hour:
        return midnight + timedelta(days=is_end)
    return midnight + timedelta(days=1) if hour == "24" else midnight.replace(hour=int(hour), minute=int(minute or 0))


def is_on_call(text: str, local: datetime) -> bool:
    periods = parse_periods(text)
    return not periods or any(start <= local.replace(tzinfo=None) < end for start, end in periods)
