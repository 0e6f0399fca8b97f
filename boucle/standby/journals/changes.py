"""Compute, parse and serialize the changes made on the standby laptop, and look up the matching rows on the site.

A change is one row before and after the laptop was used. A journal is a list of changes.
"""

import sqlite3
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import orjson
from django.contrib.auth.hashers import UNUSABLE_PASSWORD_PREFIX
from django.db import models

from boucle.foundation.accounts.models import User
from boucle.foundation.core import stored_labels
from boucle.standby.copies import tables
from boucle.standby.journals import former_rows, policies

Row = dict[str, Any]  # by column attribute, such as "room_id"
Key = tuple[str, Any]  # model label, primary key


@dataclass
class Change:
    """One row, before (`old`) and after (`new`) the laptop was used.

    `old` is None if the row was created. `new` is None if the row was deleted.
    """

    model: Any
    old: Row | None
    new: Row | None

    @property
    def row(self) -> Row:
        return self.new or self.old or {}

    @property
    def pk(self) -> Any:
        return self.row[self.model._meta.pk.attname]

    @property
    def key(self) -> Key:
        return stored_labels.get_label(self.model), self.pk

    @property
    def policy(self) -> policies.Policy:
        return policies.get_policy(self.model)

    def list_references(self) -> list[tuple[Any, Key]]:
        """Return (field, key of the target row) for each foreign key that is not null."""
        return [
            (field, (stored_labels.get_label(field.related_model), self.row[field.attname]))
            for field in self.model._meta.concrete_fields
            if field.is_relation and self.row.get(field.attname) is not None
        ]


def iter_differences(database: Path, base: Path, compared: list[tables.Model]) -> Iterator[list[Any]]:
    """Compare two SQLite files, and yield `[model label, row in base, row in database]` for each row that differs.

    A missing row is None. Values are as SQLite stores them.
    """
    with closing(sqlite3.connect(database, isolation_level=None)) as live:
        live.execute("ATTACH ? AS base", [str(base)])
        live.execute("BEGIN")
        for model in compared:
            old = _select_unmatched(live, model, "base", "main")
            new = _select_unmatched(live, model, "main", "base")
            for pk in sorted({*old, *new}):
                yield [stored_labels.get_label(model), old.get(pk), new.get(pk)]


def is_in_progress(difference: list[Any]) -> bool:
    label, _old, new = difference
    return bool(new) and policies.get_policy(stored_labels.get_model(label)).is_in_progress(new)


def find_last_new_ids(differences: list[list[Any]]) -> dict[tables.Model, int]:
    """Return the highest automatic id among each table's new rows. The differences are in order of id."""
    last = {stored_labels.get_model(label): new for label, old, new in differences if old is None}
    return {model: row[model._meta.pk.attname] for model, row in last.items() if model._meta.auto_field}


def _select_unmatched(live: sqlite3.Connection, model: tables.Model, schema: str, other_schema: str) -> dict[Any, Row]:
    fields = model._meta.concrete_fields
    table = model._meta.db_table
    key = model._meta.pk
    columns = ", ".join(f'a."{field.column}"' for field in fields)
    compared = [each for each in fields if each.name != policies.OWN_COLUMNS.get(stored_labels.get_label(model))]
    # The unary plus leaves the primary key as the only index that SQLite can choose.
    same = " AND ".join(f'+b."{field.column}" IS a."{field.column}"' for field in compared)
    cursor = live.execute(
        f'SELECT {columns} FROM {schema}."{table}" a WHERE NOT EXISTS'
        f' (SELECT 1 FROM {other_schema}."{table}" b WHERE b."{key.column}" = a."{key.column}" AND {same})'
    )
    rows = (dict(zip((field.attname for field in fields), values, strict=True)) for values in cursor)
    return {row[key.attname]: row for row in rows}


def parse_change(stored: list[Any]) -> Change:
    """Parse a stored `[model label, old row, new row]`. Raise LookupError if the model or a column no longer exists."""
    label, old, new = stored[:3]  # a settled conflict also stores the site's row, as a fourth item
    model = stored_labels.get_model(former_rows.MOVED_MODELS.get(label, label))
    old, new = (row and _parse_row(model, former_rows.upgrade(label, row)) for row in (old, new))
    return Change(model, old, new)


def _parse_row(model: Any, row: Row) -> Row:
    # Journals and conflicts of earlier releases use a renamed field's former name, which is still its column's.
    fields = {name: field for field in model._meta.concrete_fields for name in (field.column, field.attname)}
    return {fields[name].attname: _parse_value(fields[name], tables.decode_bytes(value)) for name, value in row.items()}


def _parse_value(field: Any, value: Any) -> Any:
    if value is None or isinstance(value, bytes):
        return value
    if isinstance(field, models.JSONField):
        return orjson.loads(value)
    if isinstance(field, models.DateTimeField):
        return datetime.fromisoformat(value).replace(tzinfo=UTC)
    # PostgreSQL cannot store the NUL character.
    return field.to_python(value.replace("\0", "") if isinstance(value, str) else value)


def format_change(change: Change) -> Any:
    """Return a change in the form that `parse_change` reads."""
    json = {field.attname for field in change.model._meta.concrete_fields if isinstance(field, models.JSONField)}
    rows = [
        row and {name: orjson.dumps(value).decode() if name in json else value for name, value in row.items()}
        for row in (change.old, change.new)
    ]
    return orjson.loads(tables.serialize([change.key[0], *rows]))


def load_row(model: Any, pk: Any, *, lock: bool = False) -> Row | None:
    rows = model._base_manager.filter(pk=pk).order_by()
    row = next(iter((rows.select_for_update(no_key=True) if lock else rows).values()), None)
    if row and model is User:  # as on the laptop, so that the hash is never compared, stored or overwritten
        row["password"] = UNUSABLE_PASSWORD_PREFIX
    return row and {name: bytes(value) if isinstance(value, memoryview) else value for name, value in row.items()}


def is_draft_published_on_site(change: Change) -> bool:
    """Return whether the laptop changed a draft that the site has since published, such as an alert."""
    column = change.policy.published_in
    if not column or change.old is None or change.old[column] is not None:
        return False
    return (load_row(change.model, change.pk) or {}).get(column) is not None


def find_duplicate(change: Change) -> Any:
    """Return the site's row that has the same unique key as this new row, or None."""
    options = change.model._meta
    keys = [
        *(([field.name], None) for field in options.concrete_fields if field.unique and not field.primary_key),
        *((names, None) for names in options.unique_together),
        *((each.fields, each.condition) for each in options.constraints if getattr(each, "fields", None)),
    ]
    for names, condition in keys:
        values = {name: change.row.get(options.get_field(name).attname) for name in names}
        is_renumbered = change.policy.numbered_within and "number" in names
        if None in values.values() or is_renumbered:
            continue
        if found := change.model._base_manager.filter(condition or models.Q(), **values).first():
            return found
    return None
