"""Work on all of a territory's addresses at once: list or count those of an area, find the nearest."""

import math
from collections import Counter
from collections.abc import Collection, Iterable
from itertools import compress
from string import ascii_lowercase
from typing import Any

import numpy as np
import shapely
from django.db.models import Q, QuerySet

from boucle.foundation.territories.addresses import house_numbers
from boucle.foundation.territories.addresses.lookups import StreetRow
from boucle.foundation.territories.addresses.values import Address, Point, Precision
from boucle.foundation.territories.engine.distances import METRES_PER_DEGREE, draw_disc
from boucle.foundation.territories.models import Street, Territory
from boucle.foundation.territories.queries import revision_cache

STREET_REACH_DEGREES = 0.05  # how far a house may lie from the centre of its street
SAME_HOUSE_METRES = 10
MAX_LISTED_STREETS = 10_000  # about 60 kB, compressed
ROW_COLUMNS = (
    "territory territory__name territory__population postal_code locality names words lat lon numbers territory__code"
).split()
NUMBERS_ONLY = str.maketrans(",", " ", ascii_lowercase)  # "3bis,-2,15" becomes "3 -2 15"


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
        self.rows = rows = list_rows(streets)
        sizes = np.array([row.numbers.count(" ") + 1 for row in rows], dtype=int)
        cells = " ".join(row.numbers or "0,0,0" for row in rows).translate(NUMBERS_ONLY)
        offsets = np.fromstring(cells, dtype=int, sep=" ").reshape(-1, 3)[:, 1:] / house_numbers.UNITS_PER_DEGREE
        centres = np.array([(row.lat, row.lon) for row in rows]).reshape(-1, 2)
        self.lats, self.lons = (offsets + np.repeat(centres, sizes, axis=0)).T
        self.names = [row.name for row in rows]
        self.streets = np.repeat(np.arange(len(rows)), sizes)

    def list_rows(self, area: Any) -> list[StreetRow]:
        """Return the streets that have a house in the area."""
        return [self.rows[each] for each in np.unique(self.streets[shapely.contains_xy(area, self.lons, self.lats)])]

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


def list_rows(streets: QuerySet[Street]) -> list[StreetRow]:
    return list(map(StreetRow._make, streets.values_list(*ROW_COLUMNS)))


def list_streets_by_key(territory: Territory, keys: Collection[str]) -> list[StreetRow]:
    if not keys:
        return []
    starts_alike = Q(*(("words__startswith", key) for key in keys), _connector=Q.OR)
    return [row for row in list_rows(select_streets(territory).filter(starts_alike).order_by("pk")) if row.key in keys]


@revision_cache.cache_by_revision
def list_street_names(territory: Territory) -> list[str]:
    """Return the names in every language, or none if they are too many to send to a phone."""
    rows = list(select_streets(territory).values_list("names", flat=True).distinct()[: MAX_LISTED_STREETS + 1])
    if len(rows) > MAX_LISTED_STREETS:
        return []
    return sorted({name for names in rows for name in names.splitlines()})


def find_house_at(territory: Territory, pin: Point) -> Address | None:
    """Return the house on which a person has put a pin, unless another is as near."""
    around = draw_disc(*pin, SAME_HOUSE_METRES)
    found = list_houses(Houses(select_near(territory, around)).list_rows(around), inside=around)
    return found[0] if len(found) == 1 else None


def describe_street(row: StreetRow) -> Address:
    return Address(
        precision=(Precision.STREET if row.numbers else Precision.HAMLET).value,
        commune=row.code,
        street_key=row.key,
        street=row.name,
        locality=row.locality,
        town=f"{row.postal_code} {row.commune}".strip(),
        point=(row.lat, row.lon),
    )


def list_houses(rows: Iterable[StreetRow], inside: Any = None) -> list[Address]:
    """Return each house of these streets once, even if the base spells its street twice."""
    houses: dict[tuple[str, str], Address] = {}
    for row in rows:
        street = describe_street(row)
        if row.numbers:
            street = street._replace(precision=Precision.HOUSE.value)
        found = house_numbers.unpack_houses(row.numbers, (row.lat, row.lon))
        if inside is not None:
            found = list(compress(found, shapely.contains_xy(inside, [(lon, lat) for *_house, lat, lon in found])))
        for number, suffix, lat, lon in found:
            house = street._replace(number=number, suffix=suffix, point=(lat, lon))
            houses.setdefault((house.key, house.town), house)
    return list(houses.values())
