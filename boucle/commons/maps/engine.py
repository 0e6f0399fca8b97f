"""Simplify areas for the screen, and keep marks apart."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from boucle.foundation.territories.engine import outlines

LINE_HALF_WIDTH = 5
OVERFLOW = 20  # an area is cut this far outside the drawing, so that the cut never shows as an edge
MIN_TOLERANCE, MIN_TOLERANCE_DEGREES = 0.5, 0.00003
MIN_POINTS = 12
MIN_POINT_LENGTH = 3  # characters of path data


def project_area(geometry: Mapping[str, Any], view: outlines.Viewport) -> BaseGeometry:
    """Return the visible part of a GeoJSON geometry as polygons. A road or a row of houses becomes a strip."""
    shape = shapely.transform(shapely.geometry.shape(geometry), view.project).simplify(MIN_TOLERANCE / 2)
    if "Polygon" not in shape.geom_type and not shape.area:
        shape = shape.buffer(LINE_HALF_WIDTH, quad_segs=3)
    frame = shapely.box(-OVERFLOW, -OVERFLOW, view.width + OVERFLOW, view.height + OVERFLOW)
    return shapely.make_valid(shape, method="structure", keep_collapsed=False).intersection(frame)


def format_area(shape: BaseGeometry, max_length: int) -> str:
    """Return SVG path data of at most `max_length` characters."""
    paths = map(_format_rings, _coarsen(shape, MIN_TOLERANCE, max_length // MIN_POINT_LENGTH))
    return next(path for path in paths if len(path) <= max_length)


def simplify_geometry(geometry: dict[str, Any], max_points: int) -> dict[str, Any]:
    """Return a GeoJSON area with at most `max_points` points. Lines and points are left as they are."""
    shape = shapely.geometry.shape(geometry)
    if not shape.area:
        return geometry
    if shapely.get_num_coordinates(shape) > max_points:
        shape = shapely.make_valid(shape, method="structure", keep_collapsed=False)
    return outlines.to_geojson(next(_coarsen(shape, MIN_TOLERANCE_DEGREES, max(max_points, MIN_POINTS))))


def _coarsen(shape: BaseGeometry, tolerance: float, max_points: int) -> Iterator[BaseGeometry]:
    """Yield ever simpler versions of an area, within `max_points`.

    Detail goes by growing the area: a coarse map may show a dry spot as flooded, but never drops a flooded one.
    """
    while True:
        if shapely.get_num_coordinates(shape) <= max_points:
            yield shape
        shape = shape.buffer(tolerance, join_style="mitre", mitre_limit=2).simplify(tolerance)
        tolerance *= 1.6


def _format_rings(shape: BaseGeometry) -> str:
    rings = shapely.get_rings(shapely.get_parts(shape))
    return "".join(outlines.build_ring_path(np.rint(ring.coords).astype(int)) for ring in rings)


def spread(
    points: Sequence[tuple[float, float]], spacing: float, width: float, height: float
) -> list[tuple[float, float]]:
    """Return a spot for each point's mark: the point itself, or the nearest spot that is `spacing` from other marks."""
    step = spacing / 3
    edge = spacing / 2
    grid = np.mgrid[edge : width - edge : step, edge : height - edge : step].reshape(2, -1).T.round(1)
    spots: dict[int, tuple[float, float]] = {}
    for index, point in enumerate(points):
        if all(np.hypot(point[0] - x, point[1] - y) >= spacing for x, y in spots.values()):
            spots[index] = point
    for spot in spots.values():
        grid = grid[np.hypot(*(grid - spot).T) >= spacing]
    for index, point in enumerate(points):
        if index not in spots and len(grid):
            x, y = grid[np.hypot(*(grid - point).T).argmin()].tolist()
            spots[index] = (x, y)
            grid = grid[np.hypot(*(grid - (x, y)).T) >= spacing]
    return [spots.get(index, point) for index, point in enumerate(points)]
