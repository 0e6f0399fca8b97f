"""Read a hazard zone from GeoJSON (RFC 7946)."""

from typing import Any

import orjson
import shapely

from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.core.errors import gettext_noop as _

MAX_POINTS = 20_000
TOLERANCE_DEGREES = 1e-5  # about a metre
NOT_GEOJSON = _("This is not valid GeoJSON. Convert a Shapefile or KML file to GeoJSON first, for example with QGIS.")
NO_AREA = _("No area was found. A zone needs a polygon with at least three corners.")
PROJECTED = _("These coordinates are not in degrees. Export the file in WGS 84 (EPSG:4326), not in Lambert.")


def parse_zone(data: bytes) -> dict[str, Any]:
    """Merge all the polygons into one MultiPolygon, simplified if it is very detailed. Raises TranslatableError."""
    try:
        shapes = _list_shapes(orjson.loads(data.decode("utf-8-sig", "replace")))
    except (ValueError, TypeError, LookupError, AttributeError, shapely.errors.ShapelyError) as error:
        raise TranslatableError(NOT_GEOJSON) from error
    parts = shapely.get_parts(shapely.get_parts(shapely.make_valid(shapely.force_2d(shapes)))) if shapes else []
    merged = shapely.union_all([part for part in parts if part.area])
    if merged.is_empty:
        raise TranslatableError(NO_AREA)
    if not shapely.box(-180, -85, 180, 85).contains(merged):
        raise TranslatableError(PROJECTED)
    tolerance = TOLERANCE_DEGREES
    while shapely.get_num_coordinates(merged) > MAX_POINTS and tolerance < 20 * TOLERANCE_DEGREES:
        merged, tolerance = merged.simplify(tolerance), tolerance * 2
    return dict(orjson.loads(shapely.to_geojson(shapely.multipolygons(shapely.get_parts(merged)))))


def _list_shapes(node: dict[str, Any] | None) -> list[Any]:
    if node is None:
        return []
    if node["type"] == "FeatureCollection":
        return [shape for feature in node["features"] for shape in _list_shapes(feature)]
    return _list_shapes(node["geometry"]) if node["type"] == "Feature" else [shapely.geometry.shape(node)]
