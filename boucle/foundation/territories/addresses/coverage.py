"""Work on all of a territory's addresses at once: count those of an area, find the nearest, locate many."""

import math
from collections import Counter, defaultdict
from functools import cached_property
from string import ascii_lowercase
from typing import Any, NamedTuple

import numpy as np
import shapely
from django.db.models import QuerySet

from boucle.foundation.core import text
from boucle.foundation.territories.addresses import geocoder, house_numbers
from boucle.foundation.territories.models import Street, Territory

STREET_REACH_DEGREES = 0.05  # how far a house may lie from the centre of its street
SAME_POINT_DEGREES = 0.00005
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


class Gazetteer:
    """A territory's address base, read on first use and shared by several areas."""

    def __init__(self, territory: Territory) -> None:
        self.territory = territory

    @cached_property
    def _locator(self) -> Locator:
        return Locator(self.territory)

    @cached_property
    def _communes(self) -> dict[int, Territory]:
        return Territory.objects.filter(outward__outside=self.territory).in_bulk()

    def locate(self, address: str, territory_id: int) -> Position | None:
        return self._locator.locate(address, self._communes.get(territory_id, self.territory))


class Area:
    """Says who is in a shape: True, False, or None if the address is too vague to tell."""

    def __init__(self, shape: Any, gazetteer: Gazetteer) -> None:
        self.shape = shape
        self.gazetteer = gazetteer
        shapely.prepare(shape)

    @cached_property
    def streets(self) -> Counter[str]:
        """The number of addresses inside, by street."""
        return count_addresses(self.gazetteer.territory, self.shape)

    @cached_property
    def _last_words(self) -> set[str]:
        return {word for street in self.streets for word in text.tokenize(street)[-1:]}

    def judge_position(self, position: Position) -> bool | None:
        """A house that the address base lacks may be anywhere along its street."""
        if shapely.contains_xy(self.shape, position.lon, position.lat):
            return True
        return None if not position.is_exact and position.street in self.streets else False

    def judge_point(self, lat: float, lon: float, address: str, territory_id: int) -> bool | None:
        return bool(shapely.contains_xy(self.shape, lon, lat)) or self.judge_outside(lat, lon, address, territory_id)

    def judge_outside(self, lat: Any, lon: Any, address: str, territory_id: int) -> bool | None:
        """Judge a point that lies outside. It may be no more than the guess that a vague address gave."""
        if not address or self._last_words.isdisjoint(text.tokenize(address)):
            return False
        position = self.gazetteer.locate(address, territory_id)
        if position is None or math.dist((lat, lon), (position.lat, position.lon)) > SAME_POINT_DEGREES:
            return False
        return self.judge_position(position)
