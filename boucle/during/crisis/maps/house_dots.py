"""The houses of the address base, which stand in for streets on a map that has no basemap."""

from typing import NamedTuple

from django.db.models.functions import Length

from boucle.foundation.core import tiles
from boucle.foundation.territories.addresses import coverage, house_numbers
from boucle.foundation.territories.models import Territory

MAX_STREETS = 400


class DottedStreet(NamedTuple):
    name: str
    lat: float
    lon: float
    houses: list[tuple[float, float]]


def list_streets(territory: Territory, box: tiles.Box) -> list[DottedStreet]:
    """Return the streets of the box that have the most houses."""
    streets = coverage.select_streets(territory)
    inside = streets.filter(lat__range=(box.south, box.north), lon__range=(box.west, box.east))
    found = []
    for street in inside.order_by(Length("numbers").desc(), "pk")[:MAX_STREETS]:
        houses = house_numbers.unpack_houses(street.numbers, (street.lat, street.lon))
        found.append(DottedStreet(str(street), street.lat, street.lon, [house[2:] for house in houses]))
    return found
