"""The geometry of zones. Shapes have longitude as x and latitude as y."""

from collections.abc import Mapping
from typing import Any

import numpy as np
import shapely

from boucle.during.crisis.geometry import areas
from boucle.foundation.territories.engine import distances

METRE = 1 / distances.METRES_PER_DEGREE  # in degrees of latitude
MARGIN_METRES = 50  # the same as for alerts: an address is a point, and a drawing is rough
ROAD_HALF_WIDTH_METRES = 10
HAZARD_TOLERANCE_METRES = 5
MAX_CORNERS = 1000

Shape = Any  # shapely has no type hints


def parse_drawing(text: str, *, is_line: bool) -> tuple[Shape, bool]:
    """Parse "lat,lon lat,lon…" and return (shape, whether its outline crosses itself).

    If the outline crosses itself, the shape covers every enclosed part. Raises ValueError if the drawing is invalid.
    """
    points = [(float(lon), float(lat)) for lat, lon in (pair.split(",") for pair in text.split())]
    is_on_earth = all(abs(lat) <= 85 and abs(lon) <= 180 for lon, lat in points)
    if not is_on_earth or len(points) > MAX_CORNERS or len(set(points)) < (2 if is_line else 3):
        raise ValueError(text)
    if is_line:
        return shapely.LineString(points), False
    ring = shapely.LinearRing(points)
    shape = shapely.unary_union(shapely.get_parts(shapely.polygonize([shapely.node(ring)])))
    if shape.area < METRE**2:
        raise ValueError(text)
    return shape, not ring.is_simple


def load_shape(geometry: Mapping[str, Any]) -> Shape:
    if geometry["type"] == "MultiPoint":  # `shape` builds the houses of streets one by one
        return shapely.multipoints(np.array(geometry["coordinates"]).reshape(-1, 2))
    return shapely.geometry.shape(geometry)


def add_margin(shape: Shape) -> Shape:
    grown = distances.grow(shape, MARGIN_METRES)
    shapely.prepare(grown)
    return grown


def find_centre(shape: Shape) -> tuple[float, float]:
    """Return the latitude and longitude of a point that lies on the shape."""
    point = shape.interpolate(0.5, normalized=True) if shape.geom_type == "LineString" else shape.representative_point()
    return point.y, point.x


def format_alert_polygon(shape: Shape) -> str:
    """Return polygons that cover the shape, as the alert form takes them."""
    if areas.fits_one_ring(shape):
        return areas.format_ring(shape)
    if shape.area:
        return areas.normalize_rings(areas.join_rings(areas.format_polygons([shapely.geometry.mapping(shape)])))
    covering = distances.grow(shape, ROAD_HALF_WIDTH_METRES, quad_segs=1)
    if covering.geom_type != "Polygon" or len(covering.exterior.coords) > areas.MAX_POINTS:
        covering = covering.convex_hull
    return areas.format_ring(covering if len(covering.exterior.coords) <= areas.MAX_POINTS else covering.envelope)


def load_hazard_zone(geometry: Mapping[str, Any]) -> Shape:
    """Official maps are drawn to the metre, which would slow every page of the crisis."""
    return load_shape(geometry).simplify(HAZARD_TOLERANCE_METRES * METRE)


def format_path(shape: Shape) -> str:
    """Return the SVG path of a projected shape. A point becomes a zero-length line, which is drawn as a dot."""
    if shape.geom_type == "MultiPoint":  # a district's houses, which are too many to read one by one
        dots = np.round(shapely.get_coordinates(shape)).astype(int).tolist()
        return "".join(dict.fromkeys(f"M{x} {y}h0" for x, y in dots))
    paths = []
    for part in shapely.get_parts(shape):
        is_area = part.geom_type == "Polygon"
        points = np.round(shapely.get_coordinates(part.exterior if is_area else part)).astype(int)
        paths.append("M" + " ".join(f"{x} {y}" for x, y in points) + ("z" if is_area else "h0"))
    return "".join(dict.fromkeys(paths))
