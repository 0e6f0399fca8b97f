"""Write who saw personal data. Each kind of record has its own table of accesses, which is purged with it."""

from collections.abc import Iterable, Sequence
from datetime import timedelta
from typing import Any

from django.db.models import Model, QuerySet

from boucle.foundation.core import clock, fast_select

SAME_READING = timedelta(minutes=10)  # a page that refreshes itself is logged once in this time


def record(table: type[Model], subjects: Iterable[dict[str, Any]], *, is_live: bool = False, **reader: Any) -> None:
    """Add a row for each subject. `reader` holds the columns that the rows share.

    With `is_live`, skip the subjects already logged for this reader within `SAME_READING`.
    """
    now = clock.now()
    new = list(subjects)
    if new and is_live:
        columns = tuple(new[0])
        asked = {f"{name}__in": {each[name] for each in new} for name in columns}
        logged = set(_list_recent(table, columns, SAME_READING, reader | asked))
        new = [each for each in new if tuple(each[name] for name in columns) not in logged]
    table._default_manager.bulk_create(table(at=now, **reader, **each) for each in new)


def record_list(
    table: type[Model], column: str, ids: Sequence[int], *, period: timedelta = SAME_READING, **reader: Any
) -> set[int]:
    """Like a live `record`, for a table whose rows each list their subjects in `column`. Return the ids added."""
    logged = {pk for (listed,) in _list_recent(table, (column,), period, reader) for pk in listed}
    if new := [pk for pk in ids if pk not in logged]:
        record(table, [{column: new}], **reader)
    return set(new)


def _list_recent(table: type[Model], columns: tuple[str, ...], period: timedelta, lookups: dict[str, Any]) -> list[Any]:
    nulls = tuple(name for name, value in lookups.items() if value is None)
    values = {name: getattr(value, "pk", value) for name, value in lookups.items() if value is not None}
    return _list_rows(table, columns, nulls, at__gt=clock.now() - period, **values)


@fast_select.cache_sql
def _list_rows(table: type[Model], columns: tuple[str, ...], nulls: tuple[str, ...], **values: Any) -> QuerySet[Any]:
    return table._default_manager.filter(**dict.fromkeys(nulls), **values).values_list(*columns)
