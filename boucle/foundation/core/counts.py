"""Count several querysets in one SQL statement, for the menus that every staff page shows."""

from collections.abc import Mapping
from typing import Any

from django.core.exceptions import EmptyResultSet
from django.db import connection
from django.db.models import QuerySet


def count_together(querysets: Mapping[str, QuerySet[Any]]) -> dict[str, int]:
    columns: list[str] = []
    params: list[Any] = []
    for rows in querysets.values():
        try:
            sql, values = rows.order_by().values("pk").query.sql_with_params()
        except EmptyResultSet:
            columns.append("0")
        else:
            columns.append(f"(SELECT COUNT(*) FROM ({sql}) AS counted)")  # safe: the ORM generated this SQL
            params += values
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT {', '.join(columns)}", params)
        return dict(zip(querysets, cursor.fetchone(), strict=True))
