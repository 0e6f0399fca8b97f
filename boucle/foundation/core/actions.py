"""Insert or update many rows quickly. The ORM takes several times longer to build the SQL than to run it."""

from collections.abc import Sequence
from operator import attrgetter
from typing import Any

from django.db import DEFAULT_DB_ALIAS, connections, models
from django.db.backends.base.base import BaseDatabaseWrapper

MAX_PARAMETERS = 30_000  # under the limits of SQLite and PostgreSQL
# Maps a Python type to the field types that accept it without conversion.
PLAIN_TYPES: dict[type, type | tuple[type, ...]] = {
    str: (models.CharField, models.TextField),
    int: (models.IntegerField, models.ForeignKey),
    float: models.FloatField,
    bool: models.BooleanField,
}


def bulk_insert(rows: Sequence[models.Model]) -> None:
    """Insert unsaved rows of one model, and set their ids. Call this inside a transaction.

    No signal is sent. Expressions and `auto_now` fields are not supported.
    """
    if not rows:
        return
    connection, meta = connections[DEFAULT_DB_ALIAS], rows[0]._meta
    fields = [field for field in meta.concrete_fields if field is not meta.auto_field]
    records = list(zip(*(_prepare_column(field, rows, connection) for field in fields), strict=True))
    names = ", ".join(f'"{field.column}"' for field in fields)
    size, placeholders = MAX_PARAMETERS // len(fields), f"({', '.join(['%s'] * len(fields))})"
    with connection.cursor() as cursor:
        for start in range(0, len(rows), size):
            batch = records[start : start + size]
            values = ", ".join([placeholders] * len(batch))
            cursor.execute(
                f'INSERT INTO "{meta.db_table}" ({names}) VALUES {values} RETURNING "{meta.pk.column}"',
                [value for record in batch for value in record],
            )
            for row, (pk,) in zip(rows[start : start + size], cursor.fetchall(), strict=True):
                setattr(row, meta.pk.attname, pk if meta.auto_field else row.pk)
                row._state.adding, row._state.db = False, connection.alias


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
        else:
            cursor.executemany(f"INSERT INTO {target} VALUES ({', '.join(['%s'] * len(columns))})", rows)


def bulk_update(rows: Sequence[models.Model], names: Sequence[str]) -> None:
    """Save the fields called `names` on rows of one model. No signal is sent."""
    if not rows:
        return
    connection, meta = connections[DEFAULT_DB_ALIAS], rows[0]._meta
    fields = [field for field in meta.concrete_fields if field.name in names]
    assignments = ", ".join(f'"{field.column}" = %s' for field in fields)
    columns = [_prepare_column(field, rows, connection) for field in (*fields, meta.pk)]
    with connection.cursor() as cursor:
        statement = f'UPDATE "{meta.db_table}" SET {assignments} WHERE "{meta.pk.column}" = %s'
        cursor.executemany(statement, list(zip(*columns, strict=True)))


def _prepare_column(field: Any, rows: Sequence[models.Model], connection: BaseDatabaseWrapper) -> list[Any]:
    for row in rows if field.is_relation else ():
        # The related row had no id yet when it was assigned.
        if getattr(row, field.attname) is None and (related := field.get_cached_value(row, None)) is not None:
            row.__dict__[field.attname] = getattr(related, field.target_field.attname)
    plain = {kind for kind, field_types in PLAIN_TYPES.items() if isinstance(field, field_types)}
    return [
        value if value is None or type(value) in plain else field.get_db_prep_save(value, connection)
        for value in map(attrgetter(field.attname), rows)
    ]
