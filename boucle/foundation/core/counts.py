"""Run several COUNT or EXISTS queries in one SQL statement. Staff pages use this for their menus."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from django.core.exceptions import EmptyResultSet
from django.db import connection
from django.db.models import QuerySet
from django.db.models.sql import Query

COUNT, EXISTS = "(SELECT COUNT(*) FROM ({}) AS counted)", "EXISTS ({})"


class Column(NamedTuple):
    """A compiled count. Compiling takes longer than running, so keep one that depends on no clock."""

    sql: str
    params: Sequence[Any]


def count_together(querysets: Mapping[str, QuerySet[Any] | Column]) -> dict[str, int]:
    columns = [each if isinstance(each, Column) else compile_count(each) for each in querysets.values()]
    return dict(zip(querysets, map(int, _select_each(columns)), strict=True))


def exist_together(querysets: Sequence[QuerySet[Any]]) -> list[bool]:
    return list(map(bool, _select_each(map(compile_test, querysets))))


def compile_count(rows: QuerySet[Any]) -> Column:
    return _compile(COUNT, rows.order_by().values("pk").query)


def compile_test(rows: QuerySet[Any]) -> Column:
    """Count no further than one."""
    return _compile(EXISTS, rows.query.exists())


def _compile(template: str, query: Query) -> Column:
    try:
        sql, params = query.sql_with_params()
    except EmptyResultSet:
        return Column("0", ())
    return Column(template.format(sql), params)  # safe: the ORM generated this SQL


def _select_each(columns: Iterable[Column]) -> Sequence[int]:
    listed = list(columns)
    if not listed:
        return []
    with connection.cursor() as cursor:
        params = [value for column in listed for value in column.params]
        cursor.execute(f"SELECT {', '.join(column.sql for column in listed)}", params)
        return list(cursor.fetchone())
