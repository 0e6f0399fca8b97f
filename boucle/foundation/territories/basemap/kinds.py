"""Feature kinds: their OpenStreetMap tags, first zoom and width."""

from collections.abc import Mapping
from enum import IntEnum
from typing import Protocol

ZOOMS = (8, 10, 12, 14, 16)  # the stored zoom levels; the levels in between use enlarged tiles
MAX_ZOOM = 19
TILE_SIZE = 2048  # tile units; one is 0.2 m at the deepest stored zoom


class Kind(IntEnum):
    """The kinds of map feature, in the order in which they are painted."""

    WOOD = 0
    GREEN = 1
    WATER = 2
    BUILDING = 3
    STREAM = 4
    RIVER = 5
    PATH = 6
    SERVICE = 7
    RAILWAY = 8
    STREET = 9
    TERTIARY = 10
    SECONDARY = 11
    PRIMARY = 12
    MOTORWAY = 13


FIRST_ZOOM = {
    Kind.WOOD: 8,
    Kind.GREEN: 12,
    Kind.WATER: 8,
    Kind.BUILDING: 16,
    Kind.STREAM: 14,
    Kind.RIVER: 8,
    Kind.PATH: 16,
    Kind.SERVICE: 16,
    Kind.RAILWAY: 10,
    Kind.STREET: 14,
    Kind.TERTIARY: 12,
    Kind.SECONDARY: 10,
    Kind.PRIMARY: 8,
    Kind.MOTORWAY: 8,
}
SURFACES = frozenset({Kind.WOOD, Kind.GREEN, Kind.WATER, Kind.BUILDING})
ROADS = frozenset({Kind.STREET, Kind.TERTIARY, Kind.SECONDARY, Kind.PRIMARY, Kind.MOTORWAY, Kind.SERVICE})
# Widths in tile units at each stored zoom. At the deepest zoom they are true to scale.
WIDTHS: dict[Kind, tuple[int, ...]] = {
    Kind.STREAM: (0, 0, 0, 8, 14),
    Kind.RIVER: (6, 8, 10, 16, 36),
    Kind.PATH: (0, 0, 0, 0, 9),
    Kind.SERVICE: (0, 0, 0, 0, 20),
    Kind.RAILWAY: (0, 5, 6, 8, 10),
    Kind.STREET: (0, 0, 0, 15, 38),
    Kind.TERTIARY: (0, 0, 10, 21, 46),
    Kind.SECONDARY: (0, 7, 13, 25, 52),
    Kind.PRIMARY: (6, 10, 17, 29, 60),
    Kind.MOTORWAY: (10, 14, 20, 33, 72),
}

HIGHWAYS = {
    "motorway": Kind.MOTORWAY,
    "trunk": Kind.MOTORWAY,
    "primary": Kind.PRIMARY,
    "secondary": Kind.SECONDARY,
    "tertiary": Kind.TERTIARY,
    "motorway_link": Kind.TERTIARY,
    "trunk_link": Kind.TERTIARY,
    "primary_link": Kind.TERTIARY,
    "secondary_link": Kind.TERTIARY,
    "tertiary_link": Kind.STREET,
    "unclassified": Kind.STREET,
    "residential": Kind.STREET,
    "living_street": Kind.STREET,
    "pedestrian": Kind.STREET,
    "road": Kind.STREET,
    "service": Kind.SERVICE,
    "track": Kind.PATH,
    "path": Kind.PATH,
    "footway": Kind.PATH,
    "cycleway": Kind.PATH,
    "bridleway": Kind.PATH,
    "steps": Kind.PATH,
}
WATERWAYS = {"river": Kind.RIVER, "canal": Kind.RIVER, "stream": Kind.STREAM}
RAILWAYS = frozenset({"rail", "light_rail", "narrow_gauge", "tram", "funicular"})
SIDINGS = frozenset({"yard", "siding", "spur", "crossover"})
LAND = {
    ("natural", "water"): Kind.WATER,
    ("waterway", "riverbank"): Kind.WATER,
    ("landuse", "reservoir"): Kind.WATER,
    ("landuse", "basin"): Kind.WATER,
    ("natural", "wood"): Kind.WOOD,
    ("landuse", "forest"): Kind.WOOD,
    ("leisure", "park"): Kind.GREEN,
    ("leisure", "garden"): Kind.GREEN,
    ("leisure", "pitch"): Kind.GREEN,
    ("leisure", "golf_course"): Kind.GREEN,
    ("leisure", "nature_reserve"): Kind.GREEN,
    ("landuse", "grass"): Kind.GREEN,
    ("landuse", "village_green"): Kind.GREEN,
    ("landuse", "recreation_ground"): Kind.GREEN,
    ("landuse", "cemetery"): Kind.GREEN,
    ("landuse", "allotments"): Kind.GREEN,
}
LAND_KEYS = ("natural", "landuse", "leisure", "waterway")
LINE_KEYS = ("highway", "railway", "waterway")
PLACES: Mapping[str, tuple[int, int]] = {  # first and last zoom of a place's label
    "city": (8, 15),
    "town": (10, 15),
    "village": (11, 15),
    "suburb": (13, 16),
    "quarter": (14, 17),
    "hamlet": (14, 18),
    "neighbourhood": (15, 18),
    "locality": (16, 18),
}


class Tags(Protocol):
    def get(self, key: str, default: str, /) -> str: ...


def classify_surface(tags: Tags) -> Kind | None:
    if tags.get("building", "no") != "no":
        return Kind.BUILDING
    for key in LAND_KEYS:
        kind = LAND.get((key, tags.get(key, "")))
        if kind is not None:
            return kind
    return None


def classify_line(tags: Tags) -> Kind | None:
    highway = tags.get("highway", "")
    if highway:
        is_walkway = highway == "footway" and tags.get("footway", "") in ("sidewalk", "crossing")
        is_surface = tags.get("area", "") == "yes"
        return None if is_walkway or is_surface else HIGHWAYS.get(highway)
    if tags.get("railway", "") in RAILWAYS:
        return None if tags.get("service", "") in SIDINGS else Kind.RAILWAY
    return None if tags.get("tunnel", "") in ("yes", "culvert") else WATERWAYS.get(tags.get("waterway", ""))
