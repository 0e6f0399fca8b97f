"""Convert Lambert-93, Belgian Lambert 2008 and Belgian Lambert 72 coordinates to WGS 84, within a few metres.

The system is detected from the coordinates, because the three ranges do not overlap. The formulas are those of the
Lambert conformal conic projection with two standard parallels (EPSG method 9802).
"""

from dataclasses import dataclass
from math import atan, atan2, cos, degrees, hypot, log, pi, radians, sin, sqrt, tan

GRS80, HAYFORD = (6378137.0, 1 / 298.257222101), (6378388.0, 1 / 297)  # semi-major axis, flattening


@dataclass(frozen=True)
class Projection:
    name: str
    bounds: tuple[int, int, int, int]  # metres: west, south, east, north
    ellipsoid: tuple[float, float]
    parallels: tuple[float, float]
    origin: tuple[float, float]  # latitude, longitude
    false_origin: tuple[float, float]  # easting, northing
    shift: tuple[float, float, float] = (0, 0, 0)  # metres, from its datum to WGS 84


PROJECTIONS = (
    Projection(
        "Lambert-93", (50_000, 6_000_000, 1_300_000, 7_200_000), GRS80, (49, 44), (46.5, 3), (700_000, 6_600_000)
    ),
    Projection(
        "Lambert 2008",
        (510_000, 510_000, 810_000, 760_000),
        GRS80,
        (49 + 50 / 60, 51 + 10 / 60),
        (50.797815, 4.359215833333333),
        (649_328, 665_262),
    ),
    Projection(
        "Lambert 72",
        (10_000, 10_000, 310_000, 260_000),
        HAYFORD,
        (51.16666723333333, 49.8333339),
        (90, 4.367486666666666),
        (150_000.013, 5_400_088.438),
        (-125.8, 79.9, -100.5),
    ),
)


def find_projection(x: float, y: float) -> Projection | None:
    return next((p for p in PROJECTIONS if p.bounds[0] < x < p.bounds[2] and p.bounds[1] < y < p.bounds[3]), None)


def to_wgs84(projection: Projection, x: float, y: float) -> tuple[float, float]:
    """Return the latitude and longitude in degrees."""
    axis, flattening = projection.ellipsoid
    e = sqrt(flattening * (2 - flattening))

    def scale(lat: float) -> float:
        return cos(lat) / sqrt(1 - (e * sin(lat)) ** 2)

    def correction(lat: float) -> float:
        return float(((1 - e * sin(lat)) / (1 + e * sin(lat))) ** (e / 2))

    def isometric(lat: float) -> float:
        return max(0.0, tan(pi / 4 - lat / 2)) / correction(lat)

    first, second = map(radians, projection.parallels)
    cone = log(scale(first) / scale(second)) / log(isometric(first) / isometric(second))
    factor = axis * scale(first) / (cone * isometric(first) ** cone)
    east = x - projection.false_origin[0]
    south = factor * isometric(radians(projection.origin[0])) ** cone - (y - projection.false_origin[1])
    t = (hypot(east, south) / factor) ** (1 / cone)
    lat = 0.8
    for _iteration in range(6):
        lat = pi / 2 - 2 * atan(t * correction(lat))
    return _shift_datum(projection, lat, atan2(east, south) / cone + radians(projection.origin[1]))


def _shift_datum(projection: Projection, lat: float, lon: float) -> tuple[float, float]:
    axis, flattening = projection.ellipsoid
    squared = flattening * (2 - flattening)
    wgs_squared = GRS80[1] * (2 - GRS80[1])
    radius = axis / sqrt(1 - squared * sin(lat) ** 2)
    point = (radius * cos(lat) * cos(lon), radius * cos(lat) * sin(lon), radius * (1 - squared) * sin(lat))
    x, y, z = (each + shift for each, shift in zip(point, projection.shift, strict=True))
    return degrees(atan2(z, hypot(x, y) * (1 - wgs_squared))), degrees(atan2(y, x))
