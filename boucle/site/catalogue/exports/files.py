"""A dataset as CSV, xlsx, GeoJSON or JSON, and its Table Schema."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from itertools import chain, islice
from typing import Any

import orjson

from boucle.commons.opendata.datasets import engine
from boucle.commons.opendata.datasets.engine import Dataset, Row, Summary
from boucle.commons.opendata.exports.geojson import ORJSON_OPTIONS
from boucle.foundation.core import csv_writer, xlsx_writer

ITEMS_PER_CHUNK = 100
MAX_XLSX_ROWS = 20_000  # a workbook must be fully built before it is sent, which takes about 5 s at this size


@dataclass(frozen=True)
class Format:
    label: str
    media_type: str
    file_type: str  # in the EU's table of file types, which DCAT-AP uses
    write: Callable[[Dataset, Iterable[Row]], Iterator[bytes]]


def stream_csv(dataset: Dataset, rows: Iterable[Row]) -> Iterator[bytes]:
    return csv_writer.stream_rows(_iter_table(dataset, rows))


def stream_array(items: Iterable[Any], before: bytes = b"[", after: bytes = b"]\n") -> Iterator[bytes]:
    """Yield `items` as a JSON array, in chunks. `before` and `after` are the bytes that open and close the array."""
    yield before
    remaining = iter(items)
    separator = b""
    while batch := list(islice(remaining, ITEMS_PER_CHUNK)):
        yield separator + orjson.dumps(batch, option=ORJSON_OPTIONS)[1:-1]
        separator = b","
    yield after


def stream_json(dataset: Dataset, rows: Iterable[Row]) -> Iterator[bytes]:
    return stream_array(row.values for row in rows)


def stream_geojson(dataset: Dataset, rows: Iterable[Row]) -> Iterator[bytes]:
    features = (build_feature(row, engine.get_geometry(row)) for row in rows)
    return stream_array(features, b'{"type":"FeatureCollection","features":[', b"]}\n")


def build_feature(row: Row, geometry: Mapping[str, Any] | None) -> dict[str, Any]:
    properties = row.values.copy()
    for name in ("id", "lat", "lon", "wkt"):
        properties.pop(name, None)
    return {"type": "Feature", "id": row.values["id"], "geometry": geometry, "properties": properties}


def stream_xlsx(dataset: Dataset, rows: Iterable[Row]) -> Iterator[bytes]:
    return xlsx_writer.stream_rows(dataset.key, _iter_table(dataset, rows))


def _iter_table(dataset: Dataset, rows: Iterable[Row]) -> Iterator[list[Any]]:
    names = [field.name for field in dataset.fields]
    return chain([names], ([row.values[name] for name in names] for row in rows))


FORMATS = {
    "csv": Format("CSV", "text/csv", "CSV", stream_csv),
    "xlsx": Format("Excel", xlsx_writer.CONTENT_TYPE, "XLSX", stream_xlsx),
    "geojson": Format("GeoJSON", "application/geo+json", "GEOJSON", stream_geojson),
    "json": Format("JSON", "application/json", "JSON", stream_json),
}


def list_extensions(dataset: Dataset, summary: Summary) -> list[str]:
    is_offered = {"xlsx": (summary.count or 0) <= MAX_XLSX_ROWS, "geojson": bool(dataset.layers)}
    return [extension for extension in FORMATS if is_offered.get(extension, True)]


def build_table_schema(dataset: Dataset) -> dict[str, Any]:
    return {
        "$schema": "https://frictionlessdata.io/schemas/table-schema.json",
        "name": f"boucle-{dataset.key}",
        "title": str(dataset.title),
        "description": str(dataset.description),
        "fields": [
            {"name": each.name, "type": each.type, "description": str(each.description)} for each in dataset.fields
        ],
        "primaryKey": ["id"],
        "missingValues": [""],
    }
