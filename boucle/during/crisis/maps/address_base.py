"""Query the address base (the imported streets and house numbers) for zones."""

import re
from itertools import compress
from typing import NamedTuple

import shapely
from django.db.models.functions import Length

from boucle.during.crisis.maps.engine import shapes
from boucle.foundation.core import tiles
from boucle.foundation.territories.addresses import coverage, geocoder, house_numbers
from boucle.foundation.territories.models import Street, Territory

MAX_TRACED_STREETS = 400
PACKED_HOUSE = re.compile(r"(\d+)([^, ]*),(-?\d+),(-?\d+)")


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
    territory_id: int
    key: str  # the same whether the commune or its group lists it


def _list_houses(street: Street) -> list[tuple[int, float, float]]:
    return house_numbers.unpack_houses(street.numbers, (street.lat, street.lon))


def trace_streets(territory: Territory, box: tiles.Box) -> list[StreetLine]:
    """Return the streets that have the most houses in the box. They are used on maps that have no basemap.

    Each street is drawn as a line through its houses.
    """
    inside = coverage.select_streets(territory).filter(
        lat__range=(box.south, box.north), lon__range=(box.west, box.east)
    )
    return [
        StreetLine(str(street), street.lat, street.lon, shapes.trace_street(_list_houses(street)))
        for street in inside.order_by(Length("numbers").desc(), "pk")[:MAX_TRACED_STREETS]
    ]


def locate_streets(territory: Territory, names: list[str]) -> tuple[shapes.Shape | None, list[str]]:
    """Return (the houses of the named streets as one shape, the names that are unknown or ambiguous)."""
    points = []
    unknown = []
    for name in names if geocoder.has_addresses(territory) else ():
        if found := find_street(territory, name):
            points += list_street_points(found)
        else:
            unknown.append(name)
    return shapely.multipoints(points) if points else None, unknown


def find_street(territory: Territory, name: str) -> geocoder.Address | None:
    found = geocoder.geocode(name, inside=territory).only
    return found or geocoder.geocode(shapes.extract_street_name(name), inside=territory).only


def list_street_points(found: geocoder.Address) -> list[tuple[float, float]]:
    """Return the longitude and latitude of each house in the street of an address."""
    rows = Street.objects.filter(territory=found.territory_id, names__contains=found.street, locality=found.locality)
    streets = [each for each in rows if found.street in each.names.split("\n")]
    return [(round(lon, 5), round(lat, 5)) for each in streets for _number, lat, lon in _list_houses(each)]


def list_houses(territory: Territory, area: shapes.Shape) -> list[House]:
    """Return the houses in the area. A street without numbers is one house."""
    houses = []
    columns = ("names", "locality", "territory", "territory__name", "lat", "lon", "numbers")
    for names, locality, place, commune, lat, lon, numbers in coverage.select_near(territory, area).values_list(
        *columns
    ):
        town = locality or (commune if place != territory.pk else "")
        street = _name_street(names, town)
        own_street = _name_street(names, locality)
        for number, suffix, north, east in PACKED_HOUSE.findall(numbers or "0,0,0"):
            point = lat + int(north) / house_numbers.UNITS_PER_DEGREE, lon + int(east) / house_numbers.UNITS_PER_DEGREE
            prefix = f"{number}{suffix} " if int(number) else ""
            houses.append(House(prefix + street, street, int(number), *point, place, f"address:{prefix}{own_street}"))
    are_inside = shapely.contains_xy(area, [each.lon for each in houses], [each.lat for each in houses])
    return list(compress(houses, are_inside))


def _name_street(names: str, town: str) -> str:
    return (names.partition("\n")[0] + (f" ({town})" if town else ""))[:180]
