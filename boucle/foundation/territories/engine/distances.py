"""Distances in metres on shapes in degrees, with longitude as x.

A degree of longitude is a third shorter than one of latitude in France and Belgium, so a plain buffer would reach
less far east and west.
"""

import math
from typing import Any

import shapely

METRES_PER_DEGREE = 111_195  # of latitude

Shape = Any  # shapely has no type hints


def grow(shape: Shape, metres: float, *, quad_segs: int = 4) -> Shape:
    """Return the area within `metres` of a shape. `quad_segs` is the number of sides of a quarter circle."""
    _west, south, _east, north = shape.bounds
    scale = (math.cos(math.radians((south + north) / 2)), 1)
    square = shapely.transform(shape, lambda points: points * scale)
    grown = square.buffer(metres / METRES_PER_DEGREE, quad_segs=quad_segs)
    return shapely.transform(grown, lambda points: points / scale)


def draw_disc(lat: float, lon: float, metres: float) -> Shape:
    """Return the area within `metres` of a point, prepared for tests."""
    disc = grow(shapely.Point(lon, lat), metres, quad_segs=16)
    shapely.prepare(disc)
    return disc
