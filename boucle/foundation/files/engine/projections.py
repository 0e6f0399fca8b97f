"""Convert coordinates to WGS 84 with PROJ, offline. It is imported only when a file needs it."""

from functools import lru_cache
from typing import Any

import shapely

from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.core.errors import gettext_noop as _

WGS84 = "EPSG:4326"
WGS84_AXIS_METRES = 6_378_137
# Offered for a file that declares none.
SYSTEMS = {
    "EPSG:2154": "Lambert-93",
    "EPSG:31370": "Lambert 72",
    "EPSG:3812": "Lambert 2008",
    WGS84: "WGS 84",
    "EPSG:27572": "Lambert II étendu",
    **{f"EPSG:39{zone}": f"Lambert CC{zone}" for zone in range(42, 51)},
    "EPSG:5490": "UTM 20N, Antilles",
    "EPSG:2972": "UTM 22N, Guyane",
    "EPSG:2975": "UTM 40S, La Réunion",
    "EPSG:4471": "UTM 38S, Mayotte",
    "EPSG:4467": "UTM 21N, Saint-Pierre-et-Miquelon",
}
# A spreadsheet cannot declare its system, but these ranges do not overlap. West, south, east, north, in metres.
LAMBERT_RANGES = {
    "EPSG:2154": (50_000, 6_000_000, 1_300_000, 7_200_000),
    "EPSG:3812": (510_000, 510_000, 810_000, 760_000),
    "EPSG:31370": (10_000, 10_000, 310_000, 260_000),
}
UNKNOWN = _("The file does not give its projection (.prj), or it cannot be used. Ask its publisher which one it is.")


class UnknownProjectionError(TranslatableError):
    def __init__(self) -> None:
        super().__init__(UNKNOWN)


def find_lambert(x: float, y: float) -> str | None:
    for system, (west, south, east, north) in LAMBERT_RANGES.items():
        if west < x < east and south < y < north:
            return system
    return None


def convert_shapes(shapes: Any, *systems: str) -> Any:
    """Convert from the first of these systems that puts the shapes on Earth."""
    for system in filter(None, systems):
        if system == WGS84:
            converted = shapes
        elif transformer := find_transformer(system):
            converted = shapely.transform(shapes, transformer.transform, interleaved=False)
        else:
            continue
        if is_in_degrees(converted):
            return converted
    raise UnknownProjectionError


def is_in_degrees(shape: Any) -> bool:
    return bool((abs(shapely.get_coordinates(shape)) <= (180, 85)).all())


def is_geographic(system: str) -> bool:
    import pyproj

    return find_transformer(system) is not None and pyproj.CRS(system).is_geographic


@lru_cache(maxsize=32)
def find_transformer(system: str) -> Any:
    """Return what converts (x, y) to (longitude, latitude), or None. `system` is a code, a URN or WKT."""
    import pyproj

    pyproj.network.set_network_enabled(False)  # type: ignore[attr-defined, unused-ignore]  # not re-exported
    try:
        crs = pyproj.CRS(system)
        # PROJ would skip the shift of a datum whose name it does not know: 100 m, for Belgium's of 1972.
        is_modern = crs.ellipsoid is not None and crs.ellipsoid.semi_major_metre == WGS84_AXIS_METRES
        return pyproj.Transformer.from_crs(crs, WGS84, always_xy=True, allow_ballpark=is_modern)
    except pyproj.exceptions.ProjError:
        return None
