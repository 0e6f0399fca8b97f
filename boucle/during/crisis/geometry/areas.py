"""Alert areas in CAP format: closed polygons of "latitude,longitude" pairs, and circles."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import shapely
from shapely import affinity
from shapely.geometry import base
from shapely.geometry.polygon import orient

from boucle.foundation.core import tiles

MAX_POINTS = 250  # for all polygons together; kept low because CAP repeats them in each language
MIN_TOLERANCE_DEGREES = 0.0002  # about 20 m
RING_SEPARATOR = "|"  # a flood zone has several parts
DECIMALS = 4  # of a degree: about 10 m


@dataclass(frozen=True)
class Circle:
    """A centre in degrees and a radius in kilometres."""

    lat: float
    lon: float
    kilometres: float

    def __str__(self) -> str:
        return f"{round(self.lat, 5)},{round(self.lon, 5)} {self.kilometres:g}"


def parse_circle(text: str) -> Circle | None:
    point, _space, radius = text.partition(" ")
    if not radius:
        return None
    lat, _comma, lon = point.partition(",")
    return Circle(float(lat), float(lon), float(radius))


def draw_circle(circle: Circle) -> Any:
    box = tiles.box_around(circle.lat, circle.lon, circle.kilometres * 1000)
    disc = shapely.Point(circle.lon, circle.lat).buffer(0.5)
    return affinity.scale(disc, box.east - box.west, box.north - box.south)


def parse_polygon(text: str) -> Any:
    """Parse rings of "lat,lon lat,lon…", closed or not. Raise ValueError unless each encloses an area."""
    rings = [_parse_ring(each) for each in split_rings(text)]
    if not rings or shapely.get_num_coordinates(rings).sum() > MAX_POINTS + len(rings):
        raise ValueError(text)
    return rings[0] if len(rings) == 1 else shapely.union_all(rings)


def split_rings(text: str) -> list[str]:
    return [ring.strip() for ring in text.split(RING_SEPARATOR) if ring.strip()]


def join_rings(rings: Iterable[str]) -> str:
    return f" {RING_SEPARATOR} ".join(rings)


def normalize_rings(text: str) -> str:
    """Return the form in which an alert stores its area. Two texts of one area are then equal."""
    return join_rings(format_ring(_parse_ring(each)) for each in split_rings(text))


def fits_one_ring(shape: Any) -> bool:
    """Return whether a shape is a small polygon, which does not cross itself once its corners are rounded."""
    if shape.geom_type != "Polygon" or len(shape.exterior.coords) > MAX_POINTS:
        return False
    return bool(shapely.Polygon(shapely.get_coordinates(shape.exterior).round(DECIMALS)).is_valid)


def _parse_ring(text: str) -> shapely.Polygon:
    numbers = [float(each) for each in re.findall(r"-?\d+(?:\.\d+)?", text)]
    points = list(zip(numbers[1::2], numbers[::2], strict=True))
    if not 3 <= len(set(points)) <= MAX_POINTS or any(abs(lat) > 90 or abs(lon) > 180 for lon, lat in points):
        raise ValueError(text)
    drawn = shapely.Polygon(points)
    # If the outline crosses itself, cover too much rather than too little.
    shape = drawn if drawn.is_valid else drawn.convex_hull
    if not isinstance(shape, shapely.Polygon) or not shape.area:
        raise ValueError(text)
    return shape


def format_polygons(borders: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return simplified CAP polygons that cover the GeoJSON geometries, with a small margin.

    Holes are filled, because CAP cannot express them. Rings are counterclockwise (RFC 7946, 3.1.6).
    """
    if not borders:
        return []
    geometry = shapely.unary_union([shapely.make_valid(shapely.geometry.shape(border)) for border in borders])
    tolerance = MIN_TOLERANCE_DEGREES
    while True:
        shapes = _simplify_outward(geometry, tolerance)
        if sum(len(shape.exterior.coords) for shape in shapes) <= MAX_POINTS or tolerance > 1:
            return [format_ring(shape) for shape in shapes]
        tolerance *= 1.5


def _simplify_outward(geometry: base.BaseGeometry, tolerance: float) -> list[Any]:
    """Return simplified polygons that contain the whole geometry."""
    buffered = shapely.unary_union(
        [shapely.Polygon(part.exterior) for part in shapely.get_parts(geometry.buffer(2 * tolerance, quad_segs=2))]
    )
    return [part for part in shapely.get_parts(buffered.simplify(tolerance)) if part.geom_type == "Polygon"]


def format_ring(shape: Any) -> str:
    ring = orient(shape).exterior.coords
    return " ".join(f"{round(lat, DECIMALS)},{round(lon, DECIMALS)}" for lon, lat in ring)
