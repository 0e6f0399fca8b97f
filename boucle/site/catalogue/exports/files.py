"""A dataset as CSV, xlsx, GeoJSON or JSON, and its Table Schema."""

import tempfile
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import UTC, date, datetime
from itertools import chain, islice
from typing import Any

import orjson

from boucle.commons.opendata.exports.geojson import ORJSON_OPTIONS
from boucle.foundation.core import csv_writer
from boucle.site.catalogue import engine
from boucle.site.catalogue.engine import Dataset, Row, Summary

ITEMS_PER_CHUNK = 100
CHUNK_BYTES = 64 * 1024
MAX_XLSX_ROWS = 20_000  # a workbook must be fully built before it is sent, which takes about 5 s at this size
COLUMN_WIDTH = 22


@dataclass(frozen=True)
class Format:
    label: str
    media_type: str
    file_type: str  # in the EU's table of file types, which DCAT-AP uses
    write: Callable[[Dataset, Iterable[Row]], Iterator[bytes]]


def stream_csv(dataset: Dataset, rows: Iterable[Row]) -> Iterator[bytes]:
    names = [field.name for field in dataset.fields]
    return csv_writer.stream_rows(chain([names], ([row.values[name] for name in names] for row in rows)))


def stream_array(items: Iterable[Any], before: bytes = b"[", after: bytes = b"]\n") -> Iterator[bytes]:
    """Yield `items` as a JSON array, in chunks. `before` and `after` are the bytes that open and close the array."""
    yield before
    remaining, separator = iter(items), b""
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
    import xlsxwriter  # imported on use, to keep web processes small

    with tempfile.TemporaryFile() as file:
        with xlsxwriter.Workbook(file, {"constant_memory": True}) as workbook:
            formats = {
                date: workbook.add_format({"num_format": "yyyy-mm-dd"}),
                datetime: workbook.add_format({"num_format": "yyyy-mm-dd hh:mm:ss"}),
            }
            sheet = workbook.add_worksheet(dataset.key)
            sheet.freeze_panes(1, 0)
            sheet.set_column(0, len(dataset.fields) - 1, COLUMN_WIDTH)
            sheet.write_row(0, 0, [field.name for field in dataset.fields], workbook.add_format({"bold": True}))
            for line, row in enumerate(rows, 1):
                for column, field in enumerate(dataset.fields):
                    _write_cell(sheet, line, column, row.values[field.name], formats)
        file.seek(0)
        yield from iter(lambda: file.read(CHUNK_BYTES), b"")


def _write_cell(sheet: Any, line: int, column: int, value: Any, formats: Mapping[type[date], Any]) -> None:
    if isinstance(value, list | dict):
        value = csv_writer.CONVERTERS[type(value)](value)
    if isinstance(value, date):
        naive = value.astimezone(UTC).replace(tzinfo=None) if isinstance(value, datetime) else value
        sheet.write_datetime(line, column, naive, formats[type(value)])
    elif isinstance(value, str):
        if value:
            sheet.write_string(line, column, value)  # `write` would turn "=…" into a formula
    elif value is not None:
        sheet.write(line, column, value)


FORMATS = {
    "csv": Format("CSV", "text/csv", "CSV", stream_csv),
    "xlsx": Format("Excel", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "XLSX", stream_xlsx),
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
