"""Moderation exports. Exporting rows that are not public requires the export right."""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import chain
from typing import Any

import orjson
from django.db import connection
from django.db.models import QuerySet
from django.db.models.expressions import RawSQL

from boucle.commons.moderation.queries import queue
from boucle.commons.opendata.exports import columns as columns_exports
from boucle.commons.opendata.exports import geojson
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import csv_writer
from boucle.foundation.core.languages import get_country
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.registry import Column
from boucle.foundation.situations.models import ArchiveRow

FORMATS = {
    "csv": csv_writer.CONTENT_TYPE,
    "geojson": "application/geo+json",
    "json": "application/json",
}
BATCH_SIZE = 2000

CHUNK_SIZE = 500
KIND_TABLE_ALIAS = re.compile(r"\bk\.")  # the alias used in `Kind.lookups`
SHARED_COLUMNS = (
    Column("reference", "short reference", lambda row: row.reference),
    Column("id", "permanent identifier (UUIDv7)", lambda row: str(row.uid)),
    Column("kind", "kind of fiche", lambda row: row.kind),
    Column("state", "lifecycle state", lambda row: row.state),
    Column("title", "title", lambda row: row.title),
    Column("text", "description, Markdown", lambda row: row.text),
    Column("theme", "theme", lambda row: row.theme.slug if row.theme else ""),
    Column("territory", "territory code", lambda row: row.territory.code),
    Column("territory_name", "territory name", lambda row: row.territory.name),
    Column("address", "public address", lambda row: row.address),
    Column("lat", "latitude, degrees, WGS 84", lambda row: row.lat),
    Column("lon", "longitude, degrees, WGS 84", lambda row: row.lon),
    Column("situation", "situation", lambda row: row.situation.slug if row.situation else ""),
    Column("nature", "real, exercise, test or planned", lambda row: row.nature),
    Column("origin", "submission channel", lambda row: row.origin),
    Column("source", "data source", lambda row: row.source),
    Column("urgent", "whether it is urgent", lambda row: row.is_urgent),
    Column("proposed_at", "first proposed, UTC", lambda row: row.created_at),
    Column("published_at", "first published, UTC", lambda row: row.published_at),
    Column("verified_at", "last verified, UTC", lambda row: row.verified_at),
    Column("review_on", "next review date", lambda row: row.review_on),
    Column("revision_waits", "whether a revision is pending", lambda row: row.has_waiting_revision),
    Column("asked_at", "pending since, UTC", lambda row: row.asked_at),
    Column("due_at", "next escalation, UTC", lambda row: row.due_at),
    Column("climbs", "number of escalations", lambda row: row.escalation_count),
)


def stream_archive(rows: QuerySet[ArchiveRow], extension: str, *, only_used: bool = False) -> Iterator[bytes]:
    """Stream a situation's archive. With `only_used`, a CSV file has only the columns of the kinds that it holds."""
    contents = rows.values_list("content", flat=True).iterator(chunk_size=BATCH_SIZE)
    if extension == "geojson":
        return _stream_json({"type": "FeatureCollection"}, "features", map(_build_feature, contents))
    if extension != "csv":
        return _stream_json({}, "items", contents)
    kinds = [code for code in registry.KINDS if rows.filter(content__kind=code).exists()] if only_used else None
    return _stream_csv(contents, columns_exports.list_names(kinds))


def _stream_csv(contents: Iterable[dict[str, Any]], names: Sequence[str]) -> Iterator[bytes]:
    return csv_writer.stream_rows(chain([names], ([content.get(name) for name in names] for content in contents)))


def _stream_json(head: dict[str, str], key: str, items: Iterable[dict[str, Any]]) -> Iterator[bytes]:
    """Stream one JSON object that holds the keys of `head`, the licence, and `items` as a list under `key`."""
    head = {**head, "licence": get_country().licence.url, "attribution": geojson.get_attribution()}
    yield orjson.dumps({**head, key: []}).removesuffix(b"]}")
    for index, item in enumerate(items):
        yield (b"," if index else b"") + orjson.dumps(item)
    yield b"]}\n"


def _build_feature(content: dict[str, Any]) -> dict[str, Any]:
    properties = {name: value for name, value in content.items() if name not in {"id", "lat", "lon"}}
    lat, lon = content.get("lat"), content.get("lon")
    geometry = None if lat is None else {"type": "Point", "coordinates": [lon, lat]}
    return {"type": "Feature", "id": content["id"], "geometry": geometry, "properties": properties}


def stream_fiches(user: User) -> Iterator[bytes]:
    return csv_writer.stream_rows(_list_rows(user))


def _list_rows(user: User) -> Iterator[Sequence[object]]:
    # Kinds without a public page are about people who ask for help, so they are never exported.
    kinds = sorted((kind for kind in registry.KINDS.values() if kind.url_name), key=lambda kind: kind.number)
    columns_by_kind = {kind.code: kind.columns for kind in kinds}
    names = list(
        dict.fromkeys(
            column.name for column in [*SHARED_COLUMNS, *(column for kind in kinds for column in kind.columns)]
        )
    )
    yield names
    contributions = (
        queue.select_in_scope(user, Right.EXPORT)
        .filter(kind__in=columns_by_kind)
        .select_related("territory", "theme", "situation", *columns_by_kind)
    )
    looked_up = [(kind.code, name) for kind in kinds for name in kind.lookups]
    contributions = contributions.annotate(
        **{f"{kind.code}_{name}": value for kind in kinds for name, value in _iter_lookup_annotations(kind)}
    )
    for contribution in contributions.order_by("id").iterator(chunk_size=CHUNK_SIZE):
        for code, name in looked_up:
            if code == contribution.kind:
                setattr(getattr(contribution, code), name, getattr(contribution, f"{code}_{name}"))
        yield _build_cells(contribution, columns_by_kind[contribution.kind], names)


def _iter_lookup_annotations(kind: registry.Kind) -> Iterator[tuple[str, RawSQL]]:
    """Yield (name, SQL expression) for each computed value that the kind's export columns read."""
    table = connection.ops.quote_name(kind.model._meta.db_table)
    for name, sql in kind.lookups.items():
        yield name, RawSQL(KIND_TABLE_ALIAS.sub(f"{table}.", sql), [])


class RecordAdapter:
    """Wraps a contribution for the open data columns, which expect `theme` to be a slug."""

    def __init__(self, contribution: Contribution) -> None:
        self.row = contribution
        self.theme = contribution.theme.slug if contribution.theme else ""

    def __getattr__(self, name: str) -> Any:
        return getattr(self.row, name)


def _build_cells(contribution: Contribution, columns: Sequence[Column], names: list[str]) -> list[object]:
    record = RecordAdapter(contribution)
    values = {column.name: column.read(contribution) for column in SHARED_COLUMNS} | {
        column.name: column.read(record) for column in columns
    }
    return [values.get(name) for name in names]
