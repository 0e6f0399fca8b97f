"""Work on all of a territory's addresses at once: count those of an area, find the nearest, locate many."""

import math
from collections import Counter, defaultdict
from string import ascii_lowercase
from typing import Any, NamedTuple

import numpy as np
import shapely
from django.db.models import QuerySet

from boucle.foundation.core import text
from boucle.foundation.territories.addresses import geocoder, house_numbers
from boucle.foundation.territories.models import Street, Territory

STREET_REACH_DEGREES = 0.05  # how far a house may lie from the centre of its street
METRES_PER_DEGREE = 111_195
NUMBERS_ONLY = str.maketrans(",", " ", ascii_lowercase)  # "3bis,-2,15" becomes "3 -2 15"


class Position(NamedTuple):
    lat: float
    lon: float
    street: str
    is_exact: bool


def select_streets(territory: Territory) -> QuerySet[Street]:
    return Street.objects.filter(territory__outward__outside=territory)


def select_near(territory: Territory, area: Any) -> QuerySet[Street]:
    west, south, east, north = area.bounds
    return select_streets(territory).filter(
        lat__range=(south - STREET_REACH_DEGREES, north + STREET_REACH_DEGREES),
        lon__range=(west - STREET_REACH_DEGREES, east + STREET_REACH_DEGREES),
    )


class Houses:
    """The houses of some streets, as arrays. A street without numbers is one house."""

    def __init__(self, streets: QuerySet[Street]) -> None:
        rows = list(streets.values_list("names", "lat", "lon", "numbers"))
        sizes = np.array([numbers.count(" ") + 1 for *_rest, numbers in rows], dtype=int)
        cells = " ".join(numbers or "0,0,0" for *_rest, numbers in rows).translate(NUMBERS_ONLY)
        offsets = np.fromstring(cells, dtype=int, sep=" ").reshape(-1, 3)[:, 1:] / house_numbers.UNITS_PER_DEGREE
        centres = np.array([(lat, lon) for _names, lat, lon, _numbers in rows]).reshape(-1, 2)
        self.lats, self.lons = (offsets + np.repeat(centres, sizes, axis=0)).T
        self.names = [names.partition("\n")[0] for names, *_rest in rows]
        self.streets = np.repeat(np.arange(len(rows)), sizes)

    def count_by_street(self, area: Any) -> Counter[str]:
        counts: Counter[str] = Counter()
        inside = self.streets[shapely.contains_xy(area, self.lons, self.lats)]
        for street, count in Counter(inside.tolist()).items():
            counts[self.names[street]] += count
        return counts

    def find_street_near(self, lat: float, lon: float, metres: int) -> str:
        """Return the street of the nearest house, or "" if none is that close."""
        if not self.names:
            return ""
        distances = np.hypot(self.lats - lat, (self.lons - lon) * math.cos(math.radians(lat)))
        nearest = distances.argmin()
        return self.names[int(self.streets[nearest])] if distances[nearest] * METRES_PER_DEGREE <= metres else ""


def count_addresses(territory: Territory, area: Any) -> Counter[str]:
    return Houses(select_near(territory, area)).count_by_street(area)


class Locator:
    """Locates many addresses quickly.

    An address that spells its street exactly is looked up in memory. The other addresses go to the geocoder.
    """

    def __init__(self, territory: Territory) -> None:
        self.streets = defaultdict(list)
        for row in select_streets(territory).values_list("names", "territory", "lat", "lon", "numbers", named=True):
            self.streets[tuple(text.tokenize(row.names.partition("\n")[0]))].append(row)

    def locate(self, address: str, inside: Territory) -> Position | None:
        if not self.streets or not (words := text.tokenize(address.partition(",")[0]) or text.tokenize(address)):
            return None
        streets = [row for row in self.streets.get(tuple(words[1:]), ()) if row.territory == inside.pk]
        if len(streets) == 1 and words[0].isdecimal():
            row = streets[0]
            spot = house_numbers.locate_house(row.numbers, (row.lat, row.lon), int(words[0]), "")
            return Position(spot.lat, spot.lon, row.names.partition("\n")[0], spot.is_exact)
        found = geocoder.geocode(address, inside=inside).only
        return Position(found.lat, found.lon, found.street, found.is_exact) if found else None
