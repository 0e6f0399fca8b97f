"""Insert or update rows quickly. The ORM takes several times longer to build the SQL than to run it."""

import functools
from collections.abc import Sequence
from typing import Any

from django.db import DEFAULT_DB_ALIAS, connections, models, transaction
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.models.signals import post_save

from boucle.foundation.core import prepared

MAX_PARAMETERS = 30_000  # under the limits of SQLite and PostgreSQL
ROWS_PER_INSERT = 250
# Maps a Python type to the field types that accept it without conversion.
PLAIN_TYPES: dict[type, type | tuple[type, ...]] = {
    str: (models.CharField, models.TextField),
    int: (models.IntegerField, models.ForeignKey),
    float: models.FloatField,
    bool: models.BooleanField,
}
Column = tuple[Any, set[type]]  # a field, and the types that it accepts without conversion


def save(row: models.Model) -> None:
    """Like `row.save()`, but faster for a new row. See `insert` for the limits."""
    if row._state.adding:
        insert(row)
    else:
        row.save()


def insert(row: models.Model, *, unless_taken: str = "") -> bool:
    """Insert an unsaved row, set its id and send `post_save`. Expressions and `auto_now` fields are not supported.

    `unless_taken` names a unique column: if another row has the same value, insert nothing and return False.
    """
    if not _insert_batch([row], f'ON CONFLICT ("{unless_taken}") DO NOTHING' if unless_taken else ""):
        return False
    post_save.send(type(row), instance=row, created=True, update_fields=None, raw=False, using=DEFAULT_DB_ALIAS)
    return True


def bulk_insert(rows: Sequence[models.Model]) -> None:
    """Insert unsaved rows of one model, and set their ids. Call this inside a transaction.

    No signal is sent. Expressions and `auto_now` fields are not supported.
    """
    if not rows:
        return
    size = MAX_PARAMETERS // len(rows[0]._meta.concrete_fields)
    for start in range(0, len(rows), size):
        _insert_batch(rows[start : start + size])


def insert_rows(model: type[models.Model], columns: Sequence[str], rows: Sequence[Sequence[Any]]) -> None:
    """Insert tuples of plain values. No model instance is built, so this is four times faster than `bulk_create`."""
    connection = connections[DEFAULT_DB_ALIAS]
    table, *names = map(connection.ops.quote_name, (model._meta.db_table, *columns))
    target = f"{table} ({', '.join(names)})"
    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            with cursor.copy(f"COPY {target} FROM STDIN") as copy:
                for row in rows:
                    copy.write_row(row)
            return
        # `executemany` would wait for the GIL after each row, while it holds the write lock.
        placeholders = f"({', '.join(['%s'] * len(columns))})"
        for start in range(0, len(rows), ROWS_PER_INSERT):
            chunk = rows[start : start + ROWS_PER_INSERT]
            values = [value for row in chunk for value in row]
            cursor.execute(f"INSERT INTO {target} VALUES {', '.join([placeholders] * len(chunk))}", values)


def bulk_update(rows: Sequence[models.Model], names: Sequence[str]) -> None:
    """Save the fields called `names` on rows of one model. No signal is sent."""
    if not rows:
        return
    connection = connections[DEFAULT_DB_ALIAS]
    meta = rows[0]._meta
    fields = [field for field in meta.concrete_fields if field.name in names]
    assignments = ", ".join(f'"{field.column}" = %s' for field in fields)
    columns = [_describe_column(field) for field in (*fields, meta.pk)]
    with connection.cursor() as cursor:
        statement = f'UPDATE "{meta.db_table}" SET {assignments} WHERE "{meta.pk.column}" = %s'
        cursor.executemany(statement, [_prepare_values(row, columns, connection) for row in rows])


def _insert_batch(rows: Sequence[models.Model], on_conflict: str = "") -> bool:
    connection = connections[DEFAULT_DB_ALIAS]
    meta = rows[0]._meta
    target, placeholders, columns = _prepare_insert(type(rows[0]))
    values = ", ".join([placeholders] * len(rows))
    open_cursor = prepared.open_cursor if len(rows) == 1 else connection.cursor
    with transaction.mark_for_rollback_on_error(), open_cursor() as cursor:
        cursor.execute(
            f'INSERT INTO {target} VALUES {values} {on_conflict} RETURNING "{meta.pk.column}"',
            [value for row in rows for value in _prepare_values(row, columns, connection)],
        )
        if not (inserted := cursor.fetchall()):
            return False
    for row, (pk,) in zip(rows, inserted, strict=True):
        setattr(row, meta.pk.attname, pk if meta.auto_field else row.pk)
        row._state.adding = False
        row._state.db = connection.alias
    return True


@functools.cache
def _prepare_insert(model: type[models.Model]) -> tuple[str, str, list[Column]]:
    fields = [field for field in model._meta.concrete_fields if field is not model._meta.auto_field]
    names = ", ".join(f'"{field.column}"' for field in fields)
    placeholders = ", ".join(["%s"] * len(fields))
    return f'"{model._meta.db_table}" ({names})', f"({placeholders})", [_describe_column(field) for field in fields]


def _describe_column(field: Any) -> Column:
    return field, {kind for kind, field_types in PLAIN_TYPES.items() if isinstance(field, field_types)}


def _prepare_values(row: models.Model, columns: Sequence[Column], connection: BaseDatabaseWrapper) -> list[Any]:
    values = []
    for field, plain in columns:
        value = getattr(row, field.attname)
        if value is None and field.is_relation and (related := field.get_cached_value(row, None)) is not None:
            # The related row had no id yet when it was assigned.
            value = row.__dict__[field.attname] = getattr(related, field.target_field.attname)
        values.append(value if value is None or type(value) in plain else field.get_db_prep_save(value, connection))
    return values
