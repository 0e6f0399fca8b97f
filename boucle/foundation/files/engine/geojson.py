"""Read GeoJSON (RFC 7946), and convert features to rows: their properties, plus latitude and longitude columns."""

import gzip
import io
import json
import re
import zlib
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any, BinaryIO

from shapely.geometry import shape

from boucle.foundation.core import isolation, unpacking
from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.engine import encodings
from boucle.foundation.files.engine.table import Row, UnreadableFileError

LAT, LON = "lat", "lon"
MAX_JSON_BYTES = 300_000_000  # it is parsed in memory
GZIP_MAGIC = b"\x1f\x8b"
SURROGATE = re.compile(r"\\u[dD][89a-fA-F]")
NOT_GEOJSON = _("This is not valid GeoJSON. Convert it first, for example with QGIS.")


def read_features(path: Path) -> Iterator[dict[str, Any]]:
    """Return the features of a large file of borders or streets. Raise TranslatableError or OSError."""
    with path.open("rb") as file:
        return isolation.MAP_DATA.stream(iter_features, file)


def iter_features(file: BinaryIO) -> Iterator[dict[str, Any]]:
    """Yield the features of a collection, a single feature or a bare geometry. Call it under `isolation`."""
    try:
        yield from _walk_features(load_json(file))
    except isolation.IsolationError:
        raise
    except UnreadableFileError as error:
        raise (
            isolation.IsolationError("limit") if error.is_about_limits else TranslatableError(NOT_GEOJSON)
        ) from error
    except (ValueError, RecursionError, OSError, EOFError, zlib.error) as error:
        raise TranslatableError(NOT_GEOJSON) from error


def count_features(file: BinaryIO) -> int:
    return sum(1 for _feature in iter_features(file))


def _walk_features(node: Any) -> Iterator[dict[str, Any]]:
    if not isinstance(node, dict):
        raise TranslatableError(NOT_GEOJSON)
    if isinstance(node.get("features"), list):
        inherited = {"type": "Feature", "crs": node.get("crs")}
        for each in node["features"]:
            yield from _walk_features(inherited | each) if isinstance(each, dict) else ()
    elif "coordinates" in node or "geometries" in node:
        yield {"type": "Feature", "geometry": node, "properties": {}, "crs": node.get("crs")}
    elif node.get("type") == "Feature" or "geometry" in node:
        properties = node.get("properties")
        yield {"geometry": None, **node, "properties": properties if isinstance(properties, dict) else {}}
    else:
        raise TranslatableError(NOT_GEOJSON)


def load_json(file: BinaryIO) -> Any:
    """Parse a JSON file in any encoding, gzipped or not."""
    unpacking.check_size(file, MAX_JSON_BYTES)
    if file.read(2) == GZIP_MAGIC:
        file = io.BytesIO(gzip.decompress(GZIP_MAGIC + file.read()))
    return parse_json(encodings.decode(file))


def parse_json(text: str) -> Any:
    """Raise ValueError for invalid JSON. orjson would reserve many times the text's size, past the memory limit."""
    try:
        content = json.loads(text, parse_constant=lambda _name: None)
    except RecursionError as error:
        raise ValueError("nested too deeply") from error
    if SURROGATE.search(text):
        json.dumps(content, ensure_ascii=False).encode()  # raises for half a character, which no database can store
    return content


def parse_shape(geometry: Any) -> Any:
    """Return a shapely geometry, or None if it is invalid."""
    try:
        return shape(geometry)
    except MemoryError:
        raise
    except Exception:  # shapely raises many exception types for invalid geometry
        return None


def parse_feature(feature: dict[str, Any]) -> dict[str, str]:
    """Return a feature's cells; a line or polygon gives a representative point."""
    properties = feature.get("properties")
    cells = (
        {str(name): format_value(value) for name, value in properties.items()} if isinstance(properties, dict) else {}
    )
    if feature.get("id") is not None:
        cells.setdefault("id", str(feature["id"]))
    lat, lon = find_point(feature.get("geometry"))
    return {name: value for name, value in {**cells, LAT: lat, LON: lon}.items() if value}


def format_value(value: Any) -> str:
    if value is None:
        return ""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, list):
        return ", ".join(filter(None, map(format_value, value)))
    return str(value).strip()


def find_point(geometry: Any) -> tuple[str, str]:
    try:
        place = parse_shape(geometry).representative_point()
        return repr(place.y), repr(place.x)
    except Exception:  # shapely raises many exception types for invalid geometry
        return "", ""


def list_columns(records: Iterable[dict[str, str]]) -> list[str]:
    return list(dict.fromkeys(name for record in records for name in record))


def build_rows(records: Iterable[dict[str, str]]) -> Iterator[Row]:
    return (Row(place, cells, "" if cells else "empty") for place, cells in enumerate(records, start=1))
