"""Load model instances with cached SQL.

This is for frequent queries, where the ORM takes ten times longer to build the SQL than the database to run it.
"""

import functools
from collections.abc import Callable
from datetime import UTC, datetime
from typing import Any, TypeVar, TypeVarTuple
from uuid import UUID

from django.db import connection
from django.db.models import BooleanField, DateField, DateTimeField, Field, Model, QuerySet, UUIDField
from django.db.models.expressions import Col

M = TypeVar("M", bound=Model)
Args = TypeVarTuple("Args")
Converter = Callable[[Any], Any]
Rows = tuple[tuple[Any, ...], ...]
MAX_STATEMENTS = 512  # per decorated function


def get_by_unique_field(model: type[M], name: str, value: str | int | UUID) -> M | None:
    field = model._meta.get_field(name)
    assert isinstance(field, Field)
    return next(iter(select(model, f'WHERE "{field.column}" = %s', field.get_db_prep_value(value, connection))), None)


def select(model: type[M], sql_suffix: str, *parameters: Any) -> list[M]:
    """Run a SELECT and return model instances. `sql_suffix` follows the table name and must not hold user input."""
    return build_instances(model, fetch_rows(model, sql_suffix, *parameters))


def cache_sql(build: Callable[[int], QuerySet[M]]) -> Callable[[int], list[M]]:
    """Decorate a function that builds a queryset from an id. The decorated function returns the rows as a list.

    The SQL is compiled once per id and cached; the rows are never cached. The queryset must not depend on the time, and
    must select the model's own columns only.
    """
    compile_query = _cache_compilation(build)

    @functools.wraps(build)
    def run(key: int) -> list[M]:
        model, sql, parameters = compile_query(key)
        return build_instances(model, _execute(sql, parameters))

    return run


def cache_values_sql(build: Callable[[*Args], QuerySet[Any, Any]]) -> Callable[[*Args], Rows]:
    """Like `cache_sql`, for a `values_list` of integers and strings that is built from any hashable arguments."""
    compile_query = _cache_compilation(build)

    @functools.wraps(build)
    def run(*args: *Args) -> Rows:
        _model, sql, parameters = compile_query(*args)
        return _execute(sql, parameters)

    return run


def fetch_rows(model: type[Model], sql_suffix: str, *parameters: Any) -> Rows:
    """Like `select`, but return raw rows. They are hashable, and `build_instances` turns them into instances."""
    statement, _names, _converters = _prepare_select(model, connection.vendor)
    return _execute(f"{statement} {sql_suffix}", parameters)


def build_instances(model: type[M], rows: Rows) -> list[M]:
    _statement, names, converters = _prepare_select(model, connection.vendor)
    return [
        model.from_db(
            connection.alias,
            names,
            [cell if convert is None else convert(cell) for cell, convert in zip(row, converters, strict=True)],
        )
        for row in rows
    ]


def _cache_compilation(build: Callable[..., QuerySet[M, Any]]) -> Callable[..., tuple[type[M], str, tuple[Any, ...]]]:
    @functools.lru_cache(maxsize=MAX_STATEMENTS)
    def compile_query(*args: Any) -> tuple[type[M], str, tuple[Any, ...]]:
        queryset = build(*args)
        return queryset.model, *queryset.query.sql_with_params()

    return compile_query


def _execute(sql: str, parameters: tuple[Any, ...]) -> Rows:
    with connection.cursor() as cursor:
        cursor.execute(sql, parameters)
        return tuple(cursor.fetchall())


@functools.cache
def _prepare_select(model: type[Model], vendor: str) -> tuple[str, list[str], list[Converter | None]]:
    fields = list(model._meta.concrete_fields)
    columns = ", ".join(f'"{field.column}"' for field in fields)
    statement = f'SELECT {columns} FROM "{model._meta.db_table}"'
    return statement, [field.attname for field in fields], [get_converter(field) for field in fields]


def get_converter(field: "Field[Any, Any]") -> Converter | None:
    if connection.vendor == "sqlite" and type(field) in SQLITE_CONVERTERS:
        return SQLITE_CONVERTERS[type(field)]
    column = Col(field.model._meta.db_table, field)
    steps = [*connection.ops.get_db_converters(column), *field.get_db_converters(connection)]
    if not steps:
        return None

    def convert(value: Any) -> Any:
        for step in steps:
            value = step(value, column, connection)
        return value

    return convert


def _convert_datetime(value: datetime | None) -> datetime | None:
    return None if value is None else value.replace(tzinfo=UTC)


def _convert_uuid(value: str | None) -> UUID | None:
    return None if value is None else UUID(int=int(value, 16))


# Faster equivalents of Django's SQLite converters. They matter because exporting a million rows converts eight million
# values. The driver already returns dates, naive datetimes and booleans.
SQLITE_CONVERTERS: dict[type, Converter | None] = {
    DateTimeField: _convert_datetime,
    DateField: None,
    BooleanField: None,
    UUIDField: _convert_uuid,
}
