"""Query the address base (the imported streets and house numbers) for zones, and geocode addresses in bulk."""

import re
from collections import Counter, defaultdict
from itertools import compress
from string import ascii_lowercase
from typing import NamedTuple

import numpy as np
import shapely
from django.db.models import QuerySet
from django.db.models.functions import Length

from boucle.during.crisis.maps.engine import shapes
from boucle.foundation.core import text, tiles
from boucle.foundation.territories.addresses import geocoder, house_numbers
from boucle.foundation.territories.models import Street, Territory

MAX_TRACED_STREETS = 400
STREET_REACH_DEGREES = 0.05  # how far a house may lie from the centre of its street
PACKED_HOUSE = re.compile(r"(\d+)([^, ]*),(-?\d+),(-?\d+)")
NUMBERS_ONLY = str.maketrans(",", " ", ascii_lowercase)  # "3bis,-2,15" becomes "3 -2 15"


class StreetLine(NamedTuple):
    name: str
    lat: float
    lon: float
    lines: list[list[tuple[float, float]]]


class House(NamedTuple):
    address: str
    street: str  # with its commune, in a territory that has several
    number: int
    lat: float | None
    lon: float | None


class Position(NamedTuple):
    lat: float
    lon: float
    street: str
    is_exact: bool


def _select_streets(territory: Territory) -> QuerySet[Street]:
    return Street.objects.filter(territory__outward__outside=territory)


def _list_houses(street: Street) -> list[tuple[int, float, float]]:
    return house_numbers.unpack_houses(street.numbers, (street.lat, street.lon))


def trace_streets(territory: Territory, box: tiles.Box) -> list[StreetLine]:
    """Return the streets that have the most houses in the box. They are used on maps that have no basemap.

    Each street is drawn as a line through its houses.
    """
    inside = _select_streets(territory).filter(lat__range=(box.south, box.north), lon__range=(box.west, box.east))
    return [
        StreetLine(str(street), street.lat, street.lon, shapes.trace_street(_list_houses(street)))
        for street in inside.order_by(Length("numbers").desc(), "pk")[:MAX_TRACED_STREETS]
    ]


def locate_streets(territory: Territory, names: list[str]) -> tuple[shapes.Shape | None, list[str]]:
    """Return (the houses of the named streets as one shape, the names that are unknown or ambiguous)."""
    points, unknown = [], []
    for name in names if geocoder.has_addresses(territory) else ():
        found = geocoder.geocode(name, inside=territory).only
        found = found or geocoder.geocode(shapes.extract_street_name(name), inside=territory).only
        if found is None:
            unknown.append(name)
            continue
        for street in Street.objects.filter(territory=found.territory_id, names__contains=found.street):
            if found.street in street.names.split("\n") and street.locality == found.locality:
                points += [(round(lon, 5), round(lat, 5)) for _number, lat, lon in _list_houses(street)]
    return shapely.MultiPoint(points) if points else None, unknown


def _select_near(territory: Territory, area: shapes.Shape) -> QuerySet[Street]:
    west, south, east, north = area.bounds
    return _select_streets(territory).filter(
        lat__range=(south - STREET_REACH_DEGREES, north + STREET_REACH_DEGREES),
        lon__range=(west - STREET_REACH_DEGREES, east + STREET_REACH_DEGREES),
    )


def list_houses(territory: Territory, area: shapes.Shape) -> list[House]:
    """Return the houses in the area. A street without numbers is one house."""
    houses = []
    columns = ("names", "locality", "territory", "territory__name", "lat", "lon", "numbers")
    for names, locality, place, commune, lat, lon, numbers in _select_near(territory, area).values_list(*columns):
        town = locality or (commune if place != territory.pk else "")
        street = (names.partition("\n")[0] + (f" ({town})" if town else ""))[:180]
        for number, suffix, north, east in PACKED_HOUSE.findall(numbers or "0,0,0"):
            point = lat + int(north) / house_numbers.UNITS_PER_DEGREE, lon + int(east) / house_numbers.UNITS_PER_DEGREE
            address = f"{number}{suffix} {street}" if int(number) else street
            houses.append(House(address, street, int(number), *point))
    are_inside = shapely.contains_xy(area, [each.lon for each in houses], [each.lat for each in houses])
    return list(compress(houses, are_inside))


def count_addresses(territory: Territory, area: shapes.Shape) -> Counter[str]:
    rows = list(_select_near(territory, area).values_list("names", "lat", "lon", "numbers"))
    if not rows:
        return Counter()
    sizes = [numbers.count(" ") + 1 for *_rest, numbers in rows]
    cells = " ".join(numbers or "0,0,0" for *_rest, numbers in rows).translate(NUMBERS_ONLY)
    offsets = np.fromstring(cells, dtype=int, sep=" ").reshape(-1, 3)[:, 1:].T / house_numbers.UNITS_PER_DEGREE
    lats, lons = offsets + np.repeat([(lat, lon) for _names, lat, lon, _numbers in rows], sizes, axis=0).T
    counts: Counter[str] = Counter()
    inside = np.repeat(range(len(rows)), sizes)[shapely.contains_xy(area, lons, lats)]
    for row, count in Counter(inside.tolist()).items():
        counts[rows[row][0].partition("\n")[0]] += count
    return counts


class Locator:
    """Locates many addresses quickly.

    An address that spells its street exactly is looked up in memory. The other addresses go to the geocoder.
    """

    def __init__(self, territory: Territory) -> None:
        self.streets = defaultdict(list)
        for row in _select_streets(territory).values_list("names", "territory", "lat", "lon", "numbers", named=True):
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
