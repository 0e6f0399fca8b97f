"""Spatial index: a point is stored as the Morton code of its web-map tile at zoom 24 (about 2 m).

On both databases, a box is then a few index ranges, and clustering is `GROUP BY tile >> n`. The projection is spherical
Mercator (EPSG:3857). Morton (Z-order) codes are from G. M. Morton, IBM, 1966.
"""

import math
from typing import NamedTuple

ZOOM = 24
LAT_LIMIT = 85.05112878
EARTH_RADIUS_M = 6_371_008.8  # mean radius, IUGG


class Box(NamedTuple):
    south: float
    west: float
    north: float
    east: float


def to_column_row(lat: float, lon: float, zoom: int = ZOOM) -> tuple[int, int]:
    """Return the column and row of the web-map tile that contains a point. Tile (0, 0) is in the north-west."""
    side = 1 << zoom
    lat = max(-LAT_LIMIT, min(LAT_LIMIT, lat))
    x = (lon + 180.0) / 360.0 * side
    y = (1.0 - math.asinh(math.tan(math.radians(lat))) / math.pi) / 2.0 * side
    return min(side - 1, max(0, int(x))), min(side - 1, max(0, int(y)))


def spread_bits(value: int) -> int:
    """Insert a zero bit between consecutive bits of a 24-bit number."""
    value = (value | value << 16) & 0x0000FFFF0000FFFF
    value = (value | value << 8) & 0x00FF00FF00FF00FF
    value = (value | value << 4) & 0x0F0F0F0F0F0F0F0F
    value = (value | value << 2) & 0x3333333333333333
    return (value | value << 1) & 0x5555555555555555


def _compact_bits(value: int) -> int:
    value &= 0x5555555555555555
    value = (value | value >> 1) & 0x3333333333333333
    value = (value | value >> 2) & 0x0F0F0F0F0F0F0F0F
    value = (value | value >> 4) & 0x00FF00FF00FF00FF
    value = (value | value >> 8) & 0x0000FFFF0000FFFF
    return (value | value >> 16) & 0x00000000FFFFFFFF


def interleave(column: int, row: int) -> int:
    return spread_bits(column) | spread_bits(row) << 1


def deinterleave(code: int) -> tuple[int, int]:
    return _compact_bits(code), _compact_bits(code >> 1)


def encode(lat: float, lon: float) -> int:
    """Return the 48-bit Morton code of a point given in degrees."""
    return interleave(*to_column_row(lat, lon))


def tile_corner(column: float, row: float, zoom: int) -> tuple[float, float]:
    """Return the latitude and longitude of a tile's north-west corner.

    A fractional column or row gives a point inside the tile.
    """
    side = 1 << zoom
    lat = math.degrees(math.atan(math.sinh(math.pi * (1 - 2 * row / side))))
    return lat, column / side * 360.0 - 180.0


def tile_centre(code: int, zoom: int) -> tuple[float, float]:
    column, row = deinterleave(code)
    return tile_corner(column + 0.5, row + 0.5, zoom)


def tile_box(zoom: int, column: int, row: int) -> Box:
    north, west = tile_corner(column, row, zoom)
    south, east = tile_corner(column + 1, row + 1, zoom)
    return Box(south, west, north, east)


def tile_range(zoom: int, column: int, row: int) -> tuple[int, int]:
    """Return the first and last Morton codes (inclusive) inside a web-map tile."""
    shift = 2 * (ZOOM - zoom)
    first = interleave(column, row) << shift
    return first, first + (1 << shift) - 1


def box_ranges(box: Box, limit: int = 16) -> list[tuple[int, int]]:
    """Return at most `limit` sorted, merged index ranges that cover a box.

    They may cover more, so the caller must still compare latitudes and longitudes.
    """
    left, top = to_column_row(box.north, box.west)
    right, bottom = to_column_row(box.south, box.east)
    zoom = ZOOM
    while (right - left + 1) * (bottom - top + 1) > limit:
        left = left >> 1
        top = top >> 1
        right = right >> 1
        bottom = bottom >> 1
        zoom = zoom - 1
    cells = sorted(tile_range(zoom, x, y) for x in range(left, right + 1) for y in range(top, bottom + 1))
    merged = [cells[0]]
    for first, last in cells[1:]:
        if first == merged[-1][1] + 1:
            merged[-1] = (merged[-1][0], last)
        else:
            merged.append((first, last))
    return merged


def box_around(lat: float, lon: float, metres: float) -> Box:
    """Return the box that contains every point within `metres` of the given point."""
    tall = math.degrees(metres / EARTH_RADIUS_M)
    wide = tall / max(0.01, math.cos(math.radians(lat)))
    return Box(lat - tall, lon - wide, lat + tall, lon + wide)


def distance_metres(lat: float, lon: float, other_lat: float, other_lon: float) -> float:
    """Great-circle distance (haversine formula)."""
    a = math.radians(lat)
    b = math.radians(other_lat)
    half = math.sin((b - a) / 2) ** 2 + math.cos(a) * math.cos(b) * math.sin(math.radians(other_lon - lon) / 2) ** 2
    return 2 * EARTH_RADIUS_M * math.asin(min(1.0, math.sqrt(half)))
