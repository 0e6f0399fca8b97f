"""Export columns, shared and per kind; listed in docs/reference/export-columns.md."""

from collections.abc import Callable, Iterable, Mapping
from functools import lru_cache
from operator import attrgetter
from typing import Any

from django.conf import settings
from django.utils.translation import gettext_lazy as _

from boucle.commons.opendata.queries.records import Record
from boucle.foundation.lifecycle import queries, registry
from boucle.foundation.lifecycle.registry import Column


def build_record_url(record: Record) -> str:
    return settings.ORIGIN.rstrip("/") + queries.build_detail_path(record.kind, record.reference)


SHARED_COLUMNS = (
    Column("id", _("identifier that never changes (UUIDv7)"), lambda record: str(record.uid)),
    Column("reference", _("short reference, said aloud or typed"), attrgetter("reference")),
    Column("kind", _("kind of listing"), attrgetter("kind")),
    Column("title", _("title"), attrgetter("title")),
    Column("text", _("description, Markdown"), attrgetter("text")),
    Column("theme", _("theme, see /api/v1/themes"), attrgetter("theme")),
    Column("territory", _("code of the commune or territory (INSEE, NIS)"), attrgetter("territory_code")),
    Column("territory_name", _("its name"), attrgetter("territory_name")),
    Column("address", _("public address"), attrgetter("address")),
    Column("lat", _("latitude, degrees, WGS 84"), attrgetter("lat"), type="number"),
    Column("lon", _("longitude, degrees, WGS 84"), attrgetter("lon"), type="number"),
    Column("url", _("its page"), build_record_url),
    Column("state", _("state: always published in open data"), attrgetter("state")),
    Column("published_at", _("first published, UTC"), attrgetter("published_at"), type="datetime"),
    Column("verified_at", _("last checked, UTC"), attrgetter("verified_at"), type="datetime"),
    Column("review_on", _("day of its next check"), attrgetter("review_on"), type="date"),
    Column("licence", _("licence, SPDX identifier"), attrgetter("licence")),
    Column("source", _("provenance"), attrgetter("source")),
    Column("nature", _("real or planned; exercises are never exported"), attrgetter("nature")),
    Column("language", _("language of the text"), attrgetter("language")),
)

# https://hxlstandard.org: an optional second header row, used by humanitarian partners to join files.
HXL_TAGS: Mapping[str, str] = {
    "id": "#meta+id",
    "reference": "#meta+code",
    "kind": "#activity+type",
    "title": "#activity+name",
    "text": "#description",
    "theme": "#sector",
    "territory": "#adm4+code",
    "territory_name": "#adm4+name",
    "address": "#loc+address",
    "lat": "#geo+lat",
    "lon": "#geo+lon",
    "url": "#meta+url",
    "state": "#status",
    "published_at": "#date+published",
    "verified_at": "#date+verified",
    "review_on": "#date+review",
    "licence": "#meta+license",
    "source": "#meta+source",
    "language": "#meta+lang",
    "starts_on": "#date+start",
    "ends_on": "#date+end",
    "hours": "#loc+hours",
    "access": "#access",
    "organisation": "#org+name",
    "phone": "#contact+phone",
    "email": "#contact+email",
    "website": "#contact+url",
    "audiences": "#population+type",
}


def list_columns() -> list[Column]:
    """Return the export columns of all contribution kinds, in CSV order and each name once.

    The original columns, which have no `added_on` date, come first, ordered by kind. A name that several kinds use
    appears at its last position. Later columns follow in the order of `added_on`, so adding one never moves another.
    """
    kinds = sorted(registry.KINDS.values(), key=lambda kind: kind.number)
    named = [*SHARED_COLUMNS, *(column for kind in kinds for column in kind.columns)]
    undated = {column.name: column for column in reversed(named) if not column.added_on}
    found = dict(reversed(undated.items()))
    for column in sorted(named, key=attrgetter("added_on")):
        found.setdefault(column.name, column)
    return list(found.values())


def list_names(kinds: Iterable[str] | None = None) -> tuple[str, ...]:
    """Return the names of the columns that these kinds fill, or by default of those of all kinds."""
    if kinds is None:
        return tuple(column.name for column in list_columns())
    filled = (name for kind in kinds for name in get_column_getters(kind)[0])
    return tuple(dict.fromkeys([*(column.name for column in SHARED_COLUMNS), *filled]))


@lru_cache
def get_column_getters(kind: str) -> tuple[tuple[str, ...], tuple[Callable[[Any], Any], ...]]:
    """Return two parallel tuples for a contribution kind: its column names, and the functions that read them."""
    own = {column.name: column.read for column in registry.get_kind(kind).columns}
    found = {**{column.name: column.read for column in SHARED_COLUMNS}, **own}
    return tuple(found), tuple(found.values())


def serialize_record(record: Record) -> dict[str, Any]:
    names, getters = get_column_getters(record.kind)
    return dict(zip(names, [read(record) for read in getters], strict=True))
