"""Decide whether an external alert concerns a territory.

A warning zone's code is tried first, then the geometry, then other codes, then names.
"""

import json
import math
import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any, Literal

import shapely
from shapely.geometry import base

from boucle.during.crisis.sources.engine import geocodes
from boucle.during.crisis.sources.engine.cap import Area, Info
from boucle.foundation.core import text

POINT = re.compile(r"([-+]?\d+(?:\.\d+)?)\s*,\s*([-+]?\d+(?:\.\d+)?)")
KM_PER_DEGREE = 111.2  # along a meridian
COUNTRY_CODE_SYSTEMS = ("EMMA_ID", "NUTS")  # systems whose codes begin with a country
MAX_POINTS = 400
MIN_ZONE_AREA = 0.05  # in square degrees (about 400 km²); a smaller shape is assumed to be precise
NAME_SEPARATOR = re.compile(r"[;,/\n():]|\s-\s")
CONJUNCTION = re.compile(r"\s(?:et|and)\s")
NAME_STOP_WORDS = frozenset(
    "departement province region commune communes ville metropole agglomeration de du des la le les l d of the"
    " provincie".split()
)


@dataclass(frozen=True)
class Footprint:
    """The ways to recognise a territory in an alert: its shape in degrees (if known), its names and its codes."""

    shape: base.BaseGeometry | None
    names: frozenset[str]
    country: str
    codes: frozenset[str] = frozenset()  # codes of the territories that contain this one or lie inside it
    margin: base.BaseGeometry | None = None  # if the border is unknown, all the land that may be in the territory

    @property
    def reach(self) -> base.BaseGeometry | None:
        return self.shape if self.margin is None else self.margin


def normalize_place_name(name: str) -> str:
    """Normalize a place name, so that `Département du Rhône` equals `RHONE`."""
    return " ".join(word for word in text.tokenize(name) if word not in NAME_STOP_WORDS)


def filter_relevant_infos(infos: Sequence[Info], footprint: Footprint) -> list[Info]:
    """Return the CAP info blocks that concern the territory, each with only its relevant areas.

    A block without an area concerns everybody.
    """
    found = []
    for info in infos:
        relevant = tuple(area for area in info.areas if _is_area_relevant(area, footprint))
        if relevant or not info.areas:
            found.append(replace(info, areas=relevant))
    return found


def _is_area_relevant(area: Area, footprint: Footprint) -> bool:
    located = may_touch_territory(area, footprint)
    if located is not None:
        return located
    return bool(list_place_names(area.description) & footprint.names) or not (area.description or area.codes)


def list_place_names(description: str) -> set[str]:
    """Return the normalized place names in a description.

    "Eure et Loir" may be one name or two, so it gives "Eure", "Loir" and the whole phrase.
    """
    parts = NAME_SEPARATOR.split(text.fold(description))
    return {normalize_place_name(name) for part in parts for name in (part, *CONJUNCTION.split(part))} - {""}


def may_touch_territory(area: Area, footprint: Footprint) -> bool | None:
    """Return whether the area may touch the territory, or None if it has neither a geometry nor a known code."""
    geometry = _build_area_geometry(area)
    if geometry is not None:
        return footprint.reach is None or bool(geometry.intersects(footprint.reach))
    codes = geocodes.resolve_codes(area.codes)
    if codes & footprint.codes:
        return True
    countries = {code[:2] for system, code in area.codes if system.upper().startswith(COUNTRY_CODE_SYSTEMS)}
    return False if codes or (countries and footprint.country not in countries) else None


def is_stored_area_relevant(shape: dict[str, Any] | None, codes: Collection[str], footprint: Footprint) -> bool:
    """Return whether a stored alert may concern the territory. Always True if the alert has no shape and no codes."""
    if shape is None or not footprint.codes.isdisjoint(codes):
        return not codes or not footprint.codes.isdisjoint(codes)
    if footprint.shape is None:
        return True
    return bool(shapely.make_valid(shapely.geometry.shape(shape)).intersects(footprint.reach))


def assess_stored_area(
    shape: dict[str, Any] | None, codes: Collection[str], description: str, footprint: Footprint, zones: Collection[str]
) -> Literal["here", "maybe", "neighbour"]:
    """Return how certainly a stored alert applies to the territory: "here", "maybe" or "neighbour".

    "neighbour": the alert draws and names another département or province. `zones` holds the normalized names of
    all départements and provinces.

    "maybe": the alert's shape does not touch the territory's. The alert may still apply, because a territory's shape is
    approximate until its border is loaded.
    """
    names = list_place_names(description)
    if shape is None or footprint.shape is None or names & footprint.names or not footprint.codes.isdisjoint(codes):
        return "here"
    stored = shapely.make_valid(shapely.geometry.shape(shape))
    if stored.area >= MIN_ZONE_AREA and names and names <= set(zones):
        return "neighbour"
    return "here" if stored.intersects(footprint.shape) else "maybe"


def list_territory_codes(infos: Iterable[Info]) -> list[str]:
    """Return the territory codes of the areas that have no geometry.

    The codes of the other areas are ignored, because a geometry is more precise than a code.
    """
    coded = [area for info in infos for area in info.areas if _build_area_geometry(area) is None]
    return sorted(geocodes.resolve_codes(code for area in coded for code in area.codes))


def _build_area_geometry(area: Area) -> base.BaseGeometry | None:
    """Return the area's geometry, or None for a warning zone: its drawing is too rough to place a commune."""
    if geocodes.resolve_zones(area.codes):
        return None
    shapes = [*map(_parse_polygon, area.polygons), *map(_parse_circle, area.circles)]
    valid = [shape for shape in shapes if shape is not None and not shape.is_empty]
    return shapely.union_all(valid) if valid else None


def _parse_polygon(value: str) -> base.BaseGeometry | None:
    points = list(dict.fromkeys(_parse_points(value)))
    if len(points) > 2:
        return shapely.make_valid(shapely.Polygon(points))
    if len(points) == 2:
        return shapely.LineString(points)
    return shapely.Point(points[0]) if points else None


def _parse_circle(value: str) -> base.BaseGeometry | None:
    points = list(_parse_points(value))
    radius = value.split()[-1] if len(value.split()) > 1 else "0"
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


def build_geojson(infos: Iterable[Info]) -> dict[str, Any] | None:
    shapes = map(_build_area_geometry, {area for info in infos for area in info.areas})
    valid = [shape for shape in shapes if shape is not None]
    return simplify_to_geojson(shapely.union_all(valid)) if valid else None


def simplify_to_geojson(union: base.BaseGeometry) -> dict[str, Any]:
    tolerance = 0.0005
    while shapely.get_num_coordinates(union) > MAX_POINTS and tolerance < 1:
        union = shapely.simplify(union, tolerance)
        tolerance = tolerance * 2
    found: dict[str, Any] = json.loads(shapely.to_geojson(shapely.set_precision(union, 0.0001)))
    return found
