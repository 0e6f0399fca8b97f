"""Stream a closed situation's archive as CSV, JSON or GeoJSON: its public fiches, as they were at closing."""

from collections.abc import Iterable, Iterator
from itertools import chain
from typing import Any

import orjson
from django.db.models import QuerySet

from boucle.commons.opendata.enums import LICENCE_URL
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
    if extension == "geojson":
        return _stream_json({"type": "FeatureCollection"}, "features", map(_build_feature, contents))
    return _stream_csv(contents) if extension == "csv" else _stream_json({}, "items", contents)


def _stream_csv(contents: Iterable[dict[str, Any]]) -> Iterator[bytes]:
    names = [column.name for column in columns.list_columns()]
    return csv_writer.stream_rows(chain([names], ([content.get(name) for name in names] for content in contents)))


def _stream_json(head: dict[str, str], key: str, items: Iterable[dict[str, Any]]) -> Iterator[bytes]:
    """Stream one JSON object that holds the keys of `head`, the licence, and `items` as a list under `key`."""
    head = {**head, "licence": LICENCE_URL, "attribution": geojson.get_attribution()}
    yield orjson.dumps({**head, key: []}).removesuffix(b"]}")
    for index, item in enumerate(items):
        yield (b"," if index else b"") + orjson.dumps(item)
    yield b"]}\n"


def _build_feature(content: dict[str, Any]) -> dict[str, Any]:
    properties = {name: value for name, value in content.items() if name not in {"id", "lat", "lon"}}
    lat, lon = content.get("lat"), content.get("lon")
    geometry = None if lat is None else {"type": "Point", "coordinates": [lon, lat]}
    return {"type": "Feature", "id": content["id"], "geometry": geometry, "properties": properties}
