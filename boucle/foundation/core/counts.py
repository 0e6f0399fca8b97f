"""Run several COUNT or EXISTS queries in one SQL statement. Staff pages use this for their menus."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from django.core.exceptions import EmptyResultSet
from django.db import connection
from django.db.models import QuerySet
from django.db.models.sql import Query

COUNT, EXISTS = "(SELECT COUNT(*) FROM ({}) AS counted)", "EXISTS ({})"


def count_together(
    querysets: Mapping[str, QuerySet[Any]], *, tested: Mapping[str, QuerySet[Any]] | None = None
) -> dict[str, int]:
    """Count the rows of each queryset. Those of `tested` are not counted further than one."""
    parts = {name: (COUNT, rows.order_by().values("pk").query) for name, rows in querysets.items()}
    parts |= {name: (EXISTS, rows.query.exists()) for name, rows in (tested or {}).items()}
    return dict(zip(parts, map(int, _select_each(parts.values())), strict=True))


def exist_together(querysets: Sequence[QuerySet[Any]]) -> list[bool]:
    return list(map(bool, _select_each((EXISTS, rows.query.exists()) for rows in querysets)))


def _select_each(parts: Iterable[tuple[str, Query]]) -> Sequence[int]:
    columns: list[str] = []
    params: list[Any] = []
    for template, query in parts:
        try:
            sql, values = query.sql_with_params()
        except EmptyResultSet:
            columns.append("0")
        else:
            columns.append(template.format(sql))  # safe: the ORM generated this SQL
            params += values
    if not columns:
        return []
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT {', '.join(columns)}", params)
        return list(cursor.fetchone())
