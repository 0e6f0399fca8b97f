"""Geometry in drawing units: simplify areas for the screen, and keep marks apart."""

from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from boucle.foundation.territories.engine import outlines

LINE_HALF_WIDTH = 5
OVERFLOW = 20  # an area is cut this far outside the drawing, so that the cut never shows as an edge
MIN_TOLERANCE = 0.5


def project_area(geometry: Mapping[str, Any], view: outlines.Viewport) -> BaseGeometry:
    """Return the visible part of a GeoJSON geometry as polygons. A road or a row of houses becomes a strip."""
    shape = shapely.transform(shapely.geometry.shape(geometry), view.project).simplify(MIN_TOLERANCE / 2)
    if "Polygon" not in shape.geom_type and not shape.area:
        shape = shape.buffer(LINE_HALF_WIDTH, quad_segs=3)
    frame = shapely.box(-OVERFLOW, -OVERFLOW, view.width + OVERFLOW, view.height + OVERFLOW)
    return shapely.make_valid(shape, method="structure", keep_collapsed=False).intersection(frame)


def format_area(shape: BaseGeometry, max_length: int) -> str:
    """Return SVG path data of at most `max_length` characters.

    Detail goes by growing the area: a coarse map may show a dry spot as flooded, but never drops a flooded one.
    """
    tolerance, simple = MIN_TOLERANCE, shape
    while len(path := _format_rings(simple)) > max_length:
        simple = shape.buffer(tolerance, quad_segs=1).simplify(tolerance)
        tolerance *= 2
    return path


def _format_rings(shape: BaseGeometry) -> str:
    rings = shapely.get_rings(shapely.get_parts(shape))
    return "".join(outlines.build_ring_path(np.rint(ring.coords).astype(int)) for ring in rings)


def spread(
    points: Sequence[tuple[float, float]], spacing: float, width: float, height: float
) -> list[tuple[float, float]]:
    """Return a spot for each point's mark: the point itself, or the nearest spot that is `spacing` from other marks."""
    step, edge = spacing / 3, spacing / 2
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
