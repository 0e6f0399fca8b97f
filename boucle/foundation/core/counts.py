"""Run several COUNT or EXISTS queries in one SQL statement. Staff pages use this for their menus and open items."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from django.core.exceptions import EmptyResultSet
from django.db import connection
from django.db.models import QuerySet
from django.db.models.sql import Query


def count_together(querysets: Mapping[str, QuerySet[Any]]) -> dict[str, int]:
    queries = (rows.order_by().values("pk").query for rows in querysets.values())
    return dict(zip(querysets, _select_each("(SELECT COUNT(*) FROM ({}) AS counted)", queries), strict=True))


def exist_together(querysets: Sequence[QuerySet[Any]]) -> list[bool]:
    return list(map(bool, _select_each("EXISTS ({})", (rows.query.exists() for rows in querysets))))


def _select_each(template: str, queries: Iterable[Query]) -> Sequence[int]:
    columns: list[str] = []
    params: list[Any] = []
    for query in queries:
        try:
            sql, values = query.sql_with_params()
        except EmptyResultSet:
            columns.append("0")
        else:
            columns.append(template.format(sql))  # safe: the ORM generated this SQL
            params += values
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT {', '.join(columns)}", params)
        return list(cursor.fetchone())
