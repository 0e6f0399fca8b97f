"""Stream a consistent snapshot of the site's database to the standby laptop, skipping the rows that the laptop has."""

import hashlib
from collections.abc import Generator, Iterable, Iterator, Mapping
from contextlib import closing
from itertools import groupby
from typing import Any

from django.conf import settings
from django.db import connection, models

from boucle.foundation.accounts.models import User
from boucle.foundation.core import stored_labels
from boucle.foundation.server.models import StoredSetting
from boucle.foundation.server.queries import stored_settings
from boucle.foundation.territories.basemap import tilefile
from boucle.standby.copies import tables

PUBLIC_SETTINGS = ("NAME", "PUBLISHER", "CONTACT", "OFFICER", "AUDIT")
PARTS_PER_QUERY = 16

Part = tuple[str, bytes]  # the name of a range of one table's rows, and those rows as JSON


def iter_copy(parts: Iterable[Part], known: Mapping[str, str], summary: Any) -> Generator[bytes, None, dict[str, str]]:
    """Yield a JSON line for each changed part, then a summary line. Return the digests of all the parts.

    `known` maps the name of each part that the laptop has to its digest.
    """
    digests = {}
    for name, content in parts:
        digests[name] = digest = hashlib.sha256(content).hexdigest()[:20]
        if known.get(name) != digest:
            yield b'{"part":"%s","digest":"%s","rows":%s}\n' % (name.encode(), digest.encode(), content)
    yield tables.serialize({"site": summary, "removed": sorted(set(known) - set(digests))}) + b"\n"
    return digests


def iter_snapshot() -> Iterator[Part]:
    # Use a separate connection, because a transaction on the default one would take SQLite's write lock.
    with closing(connection.copy()) as reader, reader.cursor() as cursor:
        reader.inc_thread_sharing()  # the web server may resume this generator in another thread
        cursor.execute("BEGIN" if reader.vendor == "sqlite" else "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY")
        yield from iter_parts(cursor, tables.list_copied_models())


def iter_parts(cursor: Any, copied: Iterable[tables.Model]) -> Iterator[Part]:
    for model in copied:
        for number, rows in _iter_ranges(cursor, model):
            yield f"{stored_labels.get_label(model)}:{number}", tables.serialize(rows)


def describe_site() -> dict[str, Any]:
    basemap = tilefile.get_path()
    logo = StoredSetting.objects.filter(name=stored_settings.LOGO)
    public_settings = {
        name: settings.BOUCLE[key] for name, key in stored_settings.KEYS.items() if key in PUBLIC_SETTINGS
    }
    return {
        "secret_key": settings.SECRET_KEY,  # private links and digests must be the same on both sides
        "time_zone": settings.TIME_ZONE,
        "settings": [*([name, value, None] for name, value in public_settings.items()), *logo.values_list()],
        "basemap": str(basemap.stat().st_mtime_ns) if basemap.exists() else "",
    }


def _iter_ranges(cursor: Any, model: tables.Model) -> Iterator[tuple[int, list[Any]]]:
    fields = model._meta.concrete_fields
    key = model._meta.pk
    size = tables.get_part_size(model)
    select = f'SELECT {", ".join(map(_build_column, fields))} FROM "{model._meta.db_table}"'
    if size is None:
        cursor.execute(f'{select} ORDER BY "{key.column}"')
        yield 0, cursor.fetchall()
        return
    position = fields.index(key)
    start = 0
    while True:
        cursor.execute(f'SELECT min("{key.column}") FROM "{model._meta.db_table}" WHERE "{key.column}" >= {start}')
        if (first := cursor.fetchone()[0]) is None:
            return
        start = (first // size + PARTS_PER_QUERY) * size
        cursor.execute(f'{select} WHERE "{key.column}" BETWEEN {first} AND {start - 1} ORDER BY "{key.column}"')
        for number, rows in groupby(cursor.fetchall(), lambda row: row[position] // size):
            yield number, list(rows)


def _build_column(field: Any) -> str:
    if field.model is User and field.name == "password":
        return "'!'"  # Django's mark of an unusable password
    if connection.vendor == "sqlite":
        return f'+"{field.column}"'  # an expression is returned as stored, without parsing dates
    if isinstance(field.target_field if field.is_relation else field, models.UUIDField):
        return f"replace(\"{field.column}\"::text, '-', '')"
    return f'"{field.column}"'
