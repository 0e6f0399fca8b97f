"""Read a hazard zone from GeoJSON (RFC 7946)."""

import io
from collections.abc import Sequence
from typing import Any, BinaryIO

import orjson
import shapely

from boucle.foundation.core import isolation
from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.engine import geojson

MAX_POINTS = 20_000
TOLERANCE_DEGREES = 1e-5  # about a metre
NO_AREA = _("No area was found. A zone needs a polygon with at least three corners.")
PROJECTED = _("These coordinates are not in degrees. Export the file in WGS 84 (EPSG:4326), not in Lambert.")


def parse_zone(data: bytes) -> dict[str, Any]:
    """Merge all the polygons into one MultiPolygon, simplified if it is very detailed. Raises TranslatableError."""
    return isolation.FILES.run(merge_polygons, io.BytesIO(data))


def merge_polygons(file: BinaryIO) -> dict[str, Any]:
    shapes = [geojson.parse_shape(each["geometry"]) for each in geojson.iter_features(file) if each["geometry"]]
    if any(shape is None for shape in shapes):
        raise TranslatableError(geojson.NOT_GEOJSON)
    return format_zone(unite(shapes))


def unite(shapes: Sequence[Any]) -> Any:
    """Return the union of the shapes' areas, without their lines and points."""
    parts = shapely.get_parts(shapely.get_parts(shapely.make_valid(shapely.force_2d(shapes)))) if shapes else []
    return shapely.union_all([part for part in parts if part.area])


def format_zone(merged: Any) -> dict[str, Any]:
    if merged.is_empty:
        raise TranslatableError(NO_AREA)
    if not shapely.box(-180, -85, 180, 85).contains(merged):
        raise TranslatableError(PROJECTED)
    tolerance = TOLERANCE_DEGREES
    while shapely.get_num_coordinates(merged) > MAX_POINTS and tolerance < 20 * TOLERANCE_DEGREES:
        merged = merged.simplify(tolerance)
        tolerance = tolerance * 2
    return dict(orjson.loads(shapely.to_geojson(shapely.multipolygons(shapely.get_parts(merged)))))
