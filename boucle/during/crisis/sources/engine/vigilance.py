"""Météo-France's vigilance map (`cartevigilance/encours`): the colours of each département, today and tomorrow."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from itertools import pairwise
from typing import Any

from boucle.during.crisis.sources.engine import awareness, documents, timestamps

VALIDITY = timedelta(hours=24)  # a map is issued at least twice a day
DOMAIN = re.compile(r"(\d\d|2[AB])(?:10)?")  # a département, or its coast: "30", "3010"
PHENOMENA = {  # values of `plans.enums.Phenomenon`, as MeteoAlarm gives them for the same warnings
    "1": ("wind",), "2": ("flood", "rain"), "3": ("thunder",), "4": ("flood",), "5": ("snow",), "6": ("heat",),
    "7": ("cold",), "8": ("avalanche",), "9": ("coast",),
}  # fmt: skip


@dataclass(frozen=True)
class Period:
    level: int  # 1 green to 4 red; 0: unreadable
    begins_at: datetime
    ends_at: datetime


@dataclass(frozen=True)
class Bulletin:
    issued_at: datetime
    ends_at: datetime
    periods: Mapping[tuple[str, str], Sequence[Period]]  # above green, by département and phenomenon number
    complete: frozenset[str]  # the départements that are on every day's map, with readable colours


def parse_bulletin(content: bytes) -> Bulletin | None:
    """Parse the map. Return None if it is unreadable, so that this is not mistaken for "no warning"."""
    product = _get_object(documents.parse_object(content), "product")
    issued_at = _parse_time(product, "update_time")
    days = documents.get_objects(product, "periods")
    if issued_at is None or not days:
        return None
    found: dict[tuple[str, str], list[Period]] = defaultdict(list)
    listed = []
    ends = []
    for day in days:
        begins_at = _parse_time(day, "begin_validity_time")
        ends_at = _parse_time(day, "end_validity_time")
        if begins_at is None or ends_at is None:
            return None
        domains = documents.get_objects(_get_object(day, "timelaps"), "domain_ids") or []
        for department, phenomenon, period in _parse_domains(domains, Period(0, begins_at, ends_at)):
            found[department, phenomenon].append(period)
        listed.append({str(each.get("domain_id")) for each in domains})
        ends.append(ends_at)
    unreadable = {key[0] for key, periods in found.items() if not all(each.level for each in periods)}
    merged = {key: warnings for key, periods in found.items() if (warnings := _merge_periods(periods))}
    return Bulletin(issued_at, max(ends), merged, frozenset(set.intersection(*listed) - unreadable))


def _get_object(parent: dict[str, Any], name: str) -> dict[str, Any]:
    found = parent.get(name)
    return found if isinstance(found, dict) else {}


def _parse_time(parent: dict[str, Any], name: str) -> datetime | None:
    return timestamps.parse_timestamp(str(parent.get(name) or ""), UTC)


def _parse_level(value: Any) -> int:
    number = documents.parse_number(value)
    return int(number) if number and number in awareness.SEVERITIES else 0


def _parse_domains(domains: Sequence[dict[str, Any]], day: Period) -> Iterator[tuple[str, str, Period]]:
    """Yield (département, phenomenon, period). A colour that comes without hours lasts the whole day."""
    for domain in domains:
        if not (code := DOMAIN.fullmatch(str(domain.get("domain_id")))):
            continue
        highest = 0
        for item in documents.get_objects(domain, "phenomenon_items") or ():
            level = _parse_level(item.get("phenomenon_max_color_id"))
            periods = [
                Period(
                    _parse_level(each.get("color_id")),
                    _parse_time(each, "begin_time") or day.begins_at,
                    _parse_time(each, "end_time") or day.ends_at,
                )
                for each in documents.get_objects(item, "timelaps_items") or ()
            ]
            if all(each.level < level for each in periods):
                periods.append(replace(day, level=level))
            highest = max(highest, *(each.level for each in periods))
            yield from ((code[1], str(item.get("phenomenon_id")), each) for each in periods)
        overall = _parse_level(domain.get("max_color_id"))
        if not (overall or highest):
            yield code[1], "", day
        elif overall > max(highest, awareness.GREEN) and not highest:
            yield code[1], "", replace(day, level=overall)


def _merge_periods(periods: Sequence[Period]) -> list[Period]:
    """Return the periods above green, in order. Adjacent ones of a colour are joined; in an overlap, the worst wins."""
    merged: list[Period] = []
    for start, end in pairwise(sorted({at for each in periods for at in (each.begins_at, each.ends_at)})):
        level = max((each.level for each in periods if each.begins_at <= start < each.ends_at), default=0)
        if merged and (merged[-1].level, merged[-1].ends_at) == (level, start):
            merged[-1] = replace(merged[-1], ends_at=end)
        elif level > awareness.GREEN:
            merged.append(Period(level, start, end))
    return merged
