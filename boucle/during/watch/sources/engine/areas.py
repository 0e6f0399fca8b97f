"""Decide whether an external alert concerns a territory: by geometry, else by zone code, else by name."""

import gzip
import json
import math
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

import shapely
from shapely.geometry import base

from boucle.during.watch.sources.engine.cap import Area, Info
from boucle.foundation.core import text

ZONES_PATH = Path(__file__).parents[2] / "data" / "zones.json.gz"  # see ATTRIBUTION.md beside it
POINT = re.compile(r"([-+]?\d+(?:\.\d+)?)\s*,\s*([-+]?\d+(?:\.\d+)?)")
KM_PER_DEGREE = 111.2  # along a meridian
MIN_OVERLAP = 0.1  # of the smaller shape: zone borders are rough, and neighbours overlap a little
COUNTRY_CODE_SYSTEMS = ("EMMA_ID", "NUTS")  # systems whose codes begin with a country
MAX_POINTS = 400
NAME_SEPARATOR = re.compile(r"[;,/\n]|\bet\b|\band\b")
NAME_STOP_WORDS = frozenset(
    "departement province region commune communes ville metropole agglomeration de du des la le les l d of the"
    " provincie".split()
)


@dataclass(frozen=True)
class Footprint:
    """A territory's `shape` in degrees (None if unknown), and the `names` of it and its ancestors."""

    shape: base.BaseGeometry | None
    names: frozenset[str]
    country: str


def normalize_place_name(name: str) -> str:
    """`Département du Rhône` and `RHONE` give the same result."""
    return " ".join(word for word in text.tokenize(name) if word not in NAME_STOP_WORDS)


def filter_relevant_infos(infos: Sequence[Info], footprint: Footprint) -> list[Info]:
    """Return the info blocks that concern the territory; one without an area concerns everybody."""
    return [info for info in infos if not info.areas or any(is_area_relevant(area, footprint) for area in info.areas)]


def is_area_relevant(area: Area, footprint: Footprint) -> bool:
    geometry = _build_area_geometry(area)
    if geometry is not None:
        return footprint.shape is None or bool(geometry.intersects(footprint.shape))
    zones = [zone for system, code in area.codes if (zone := _find_zone(system, code)) is not None]
    if zones and footprint.shape is not None:
        return any(_has_significant_overlap(zone, footprint.shape) for zone in zones)
    countries = {code[:2] for system, code in area.codes if system.upper().startswith(COUNTRY_CODE_SYSTEMS)}
    if countries and footprint.country not in countries:
        return False
    place_names = {normalize_place_name(part) for part in NAME_SEPARATOR.split(text.fold(area.description))} - {""}
    return bool(place_names & footprint.names) or not (area.description or area.codes)


def is_shape_relevant(shape: dict[str, Any] | None, footprint: Footprint) -> bool:
    """The same test for a stored GeoJSON shape; a missing shape counts as relevant."""
    return (
        shape is None
        or footprint.shape is None
        or _has_significant_overlap(shapely.geometry.shape(shape), footprint.shape)
    )


def _has_significant_overlap(zone: base.BaseGeometry, footprint: base.BaseGeometry) -> bool:
    if not zone.intersects(footprint):
        return False
    smaller = min(zone.area, footprint.area)
    return bool(zone.intersection(footprint).area >= MIN_OVERLAP * smaller)


def _build_area_geometry(area: Area) -> base.BaseGeometry | None:
    shapes = [*map(_parse_polygon, area.polygons), *map(_parse_circle, area.circles)]
    valid = [shape for shape in shapes if shape is not None and not shape.is_empty]
    return shapely.union_all(valid) if valid else None


def _parse_polygon(said: str) -> base.BaseGeometry | None:
    points = list(dict.fromkeys(_parse_points(said)))
    if len(points) > 2:
        return shapely.make_valid(shapely.Polygon(points))
    return shapely.LineString(points) if len(points) == 2 else shapely.Point(points[0]) if points else None


def _parse_circle(said: str) -> base.BaseGeometry | None:
    points = list(_parse_points(said))
    radius = said.split()[-1] if len(said.split()) > 1 else "0"
    if not points or not re.fullmatch(r"\d+(?:\.\d+)?", radius):
        return None
    return build_circle(*points[0], float(radius))


def build_circle(lon: float, lat: float, km: float) -> base.BaseGeometry:
    lat_radius = max(km, 0.01) / KM_PER_DEGREE
    lon_radius = lat_radius / max(math.cos(math.radians(lat)), 0.01)
    angles = [math.tau * step / 32 for step in range(32)]
    return shapely.Polygon(
        [(lon + lon_radius * math.cos(angle), lat + lat_radius * math.sin(angle)) for angle in angles]
    )


def _parse_points(text: str) -> Iterator[tuple[float, float]]:
    """Yield (lon, lat); longitudes may continue past the antimeridian."""
    for lat, lon in POINT.findall(text):
        if abs(float(lat)) <= 90 and abs(float(lon)) <= 360:
            yield float(lon), float(lat)


@cache
def _load_zones() -> dict[tuple[str, str], base.BaseGeometry]:
    data: dict[str, Any] = json.loads(gzip.decompress(ZONES_PATH.read_bytes()))
    zones = {}
    for code, zone in data.items():
        shape = shapely.make_valid(shapely.geometry.shape(zone["geometry"]))
        zones["EMMA_ID", code] = shape
        if zone["nuts"]:
            zones["NUTS3", zone["nuts"]] = shape
    return zones


def _find_zone(system: str, code: str) -> base.BaseGeometry | None:
    return _load_zones().get((system.upper(), code.upper()))


def build_geojson(infos: Iterable[Info]) -> dict[str, Any] | None:
    shapes = []
    for area in {area for info in infos for area in info.areas}:
        geometry = _build_area_geometry(area)
        shapes += [geometry] if geometry is not None else [_find_zone(*code) for code in area.codes]
    valid = [shape for shape in shapes if shape is not None]
    if not valid:
        return None
    union, tolerance = shapely.union_all(valid), 0.0005
    while shapely.get_num_coordinates(union) > MAX_POINTS and tolerance < 1:
        union, tolerance = shapely.simplify(union, tolerance), tolerance * 2
    found: dict[str, Any] = json.loads(shapely.to_geojson(shapely.set_precision(union, 0.0001)))
    return found
