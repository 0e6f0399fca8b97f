"""Stream a closed situation's archive: its open data columns as of the last day, in constant memory."""

from collections.abc import Iterable, Iterator
from itertools import chain
from typing import Any

import orjson
from django.db.models import QuerySet

from boucle.commons.opendata.exports import columns, geojson
from boucle.foundation.core import csv_writer
from boucle.foundation.situations.models import ArchiveRow

FORMATS = {
    "csv": csv_writer.CONTENT_TYPE,
    "geojson": "application/geo+json",
    "json": "application/json",
}
BATCH_SIZE = 2000


def stream(rows: QuerySet[ArchiveRow], extension: str) -> Iterator[bytes]:
    contents = rows.values_list("content", flat=True).iterator(chunk_size=BATCH_SIZE)
    return {"csv": _stream_csv, "geojson": _stream_geojson, "json": _stream_json}[extension](contents)


def _stream_csv(contents: Iterable[dict[str, Any]]) -> Iterator[bytes]:
    names = [column.name for column in columns.list_columns()]
    return csv_writer.stream_rows(chain([names], ([content.get(name) for name in names] for content in contents)))


def _stream_geojson(contents: Iterable[dict[str, Any]]) -> Iterator[bytes]:
    head = {"type": "FeatureCollection", "licence": geojson.LICENCE_URL, "attribution": geojson.get_attribution()}
    yield orjson.dumps(head)[:-1] + b',"features":['
    yield from _stream_json_items(_build_feature(content) for content in contents)
    yield b"]}\n"


def _build_feature(content: dict[str, Any]) -> dict[str, Any]:
    properties = {name: value for name, value in content.items() if name not in {"id", "lat", "lon"}}
    lat, lon = content.get("lat"), content.get("lon")
    geometry = None if lat is None else {"type": "Point", "coordinates": [lon, lat]}
    return {"type": "Feature", "id": content["id"], "geometry": geometry, "properties": properties}


def _stream_json(contents: Iterable[dict[str, Any]]) -> Iterator[bytes]:
    head = {"licence": geojson.LICENCE_URL, "attribution": geojson.get_attribution()}
    yield orjson.dumps(head)[:-1] + b',"items":['
    yield from _stream_json_items(contents)
    yield b"]}\n"


def _stream_json_items(items: Iterable[dict[str, Any]]) -> Iterator[bytes]:
    separator = b""
    for item in items:
        yield separator + orjson.dumps(item)
        separator = b","
