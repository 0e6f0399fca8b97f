"""Store a street's houses as one string, such as `1,0,0 3bis,-2,15`.

Each house is its number, followed by its two offsets from the street's centre.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass

from boucle.foundation.core import text

UNITS_PER_DEGREE = 100_000  # about a metre
NUMBER = re.compile(r"0*(\d{1,5})(.*)", re.DOTALL)
PACKED_HOUSE = re.compile(r"(\d+)([^, ]*),(-?\d+),(-?\d+)")
SUFFIX_ALIASES = {"b": "bis", "t": "ter", "q": "quater"}  # `12 b` often means `12 bis`; some streets have both
OTHER_SIDE_PENALTY = 10  # in house numbers
House = tuple[int, str, float, float]  # number, suffix, latitude, longitude


@dataclass(frozen=True)
class Location:
    """A house's position. `is_exact` is False if the nearest known house or the street's centre was used instead."""

    lat: float
    lon: float
    is_exact: bool
    suffix: str = ""  # as the base spells it


def parse_house_number(value: str) -> tuple[int, str] | None:
    """The second number of `12-14` is no suffix: packed, it would read 1214."""
    match = NUMBER.match(value.strip())
    if match is None:
        return None
    suffix = "".join(text.tokenize(match[2]))[:12]
    return int(match[1]), "" if suffix[:1].isdecimal() else suffix


def pack_houses(houses: Iterable[House]) -> tuple[float, float, str]:
    """Return the latitude and longitude of the most central house, and all the houses encoded as one string.

    If a house is listed several times, its first position is used, because files list the entrance first.
    """
    known: dict[tuple[int, str], tuple[int, int]] = {}
    for number, suffix, lat, lon in houses:
        known.setdefault((number, suffix), (round(lat * UNITS_PER_DEGREE), round(lon * UNITS_PER_DEGREE)))
    points = list(known.values())
    mean = sum(lat for lat, _ in points) / len(points), sum(lon for _, lon in points) / len(points)
    middle = min(points, key=lambda point: (point[0] - mean[0]) ** 2 + (point[1] - mean[1]) ** 2)
    parts = [
        f"{number or ''}{suffix},{lat - middle[0]},{lon - middle[1]}"
        for (number, suffix), (lat, lon) in sorted(known.items())
        if number
    ]
    return middle[0] / UNITS_PER_DEGREE, middle[1] / UNITS_PER_DEGREE, " ".join(parts)


def unpack_houses(packed: str, middle: tuple[float, float] = (0, 0)) -> list[House]:
    """A street without numbers gives its centre, as number 0."""
    lat = round(middle[0] * UNITS_PER_DEGREE)
    lon = round(middle[1] * UNITS_PER_DEGREE)
    return [
        (int(number), suffix, (lat + int(north)) / UNITS_PER_DEGREE, (lon + int(east)) / UNITS_PER_DEGREE)
        for number, suffix, north, east in PACKED_HOUSE.findall(packed or "0,0,0")
    ]


def locate_house(packed: str, middle: tuple[float, float], number: int | None, suffix: str) -> Location:
    """Locate a house. If its number is unknown, use the nearest known number, preferably on the same side.

    `packed` and `middle`, the street's centre, come from `pack_houses`.
    """
    if number is None or not packed:
        return Location(*middle, is_exact=False)
    suffixes = (suffix, SUFFIX_ALIASES.get(suffix, suffix))

    def sort_key(part: str) -> tuple[int, bool, str]:
        match = NUMBER.match(part[: part.index(",")])
        assert match is not None  # written by `pack_houses`
        gap = abs(int(match[1]) - number)
        return gap + OTHER_SIDE_PENALTY * (gap % 2), match[2] not in suffixes, match[2]

    _, found, rest = f" {packed}".partition(f" {number},")
    is_listed = found and not suffix  # the usual case, which avoids ranking every house of the street
    nearest = f"{number},{rest.partition(' ')[0]}" if is_listed else min(packed.split(" "), key=sort_key)
    _, north, east = nearest.split(",")
    is_exact = sort_key(nearest)[:2] == (0, False)
    lat, lon = middle[0] + int(north) / UNITS_PER_DEGREE, middle[1] + int(east) / UNITS_PER_DEGREE
    return Location(round(lat, 5), round(lon, 5), is_exact, sort_key(nearest)[2])
