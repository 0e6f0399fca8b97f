"""The baseline for writes: capture the rows that an operation inserts, and replay them with the driver alone."""

import contextlib
import random
import sqlite3
import string
import threading
import time
import uuid
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from typing import Any, NamedTuple

IdMap = dict[int, int]  # index of a captured row → id of its copy
ValueFactory = Callable[[IdMap], Any]


class Statement(NamedTuple):
    """One INSERT; it covers several rows of a table when no other row needs their ids."""

    sql: str
    values: tuple[ValueFactory, ...]
    number: int | None  # index of the row whose id others need


@contextlib.contextmanager
def capture_inserts() -> Iterator[list[Statement]]:
    """Yield a list that, on exit, holds statements to insert every row created in the block, in any table."""
    from django.apps import apps

    models = [model for model in apps.get_models() if model._meta.managed]
    before = {model: set(model._default_manager.values_list("pk", flat=True)) for model in models}
    statements: list[Statement] = []
    yield statements
    added = {model: set(model._default_manager.values_list("pk", flat=True)) - before[model] for model in models}
    new = [row for model in models for row in model._default_manager.filter(pk__in=added[model]).order_by("pk")]
    statements += list(_build_inserts(new))


def _build_inserts(rows: Sequence[Any]) -> Iterator[Statement]:
    """Rows must be in model definition order, so that each follows those it references."""
    numbers: dict[Any, int] = {}
    for number, row in enumerate(rows):
        parent = row._meta.pk.related_model  # a row whose primary key is a relation takes its parent's index
        numbers[type(row), row.pk] = numbers[parent, row.pk] if parent else number
    referenced = {number for row in rows for number in _list_referenced_rows(row, numbers)}
    groups: dict[Any, list[dict[str, ValueFactory]]] = defaultdict(list)
    for number, row in enumerate(rows):
        groups[type(row), number if number in referenced else None].append(_build_column_factories(row, numbers))
    for (model, number), group in groups.items():
        values = tuple(value for each in group for value in each.values())
        yield Statement(_build_insert_sql(model, list(group[0]), len(group), number is not None), values, number)


def _list_referenced_rows(row: Any, numbers: dict[Any, int]) -> Iterator[int]:
    for field in row._meta.concrete_fields:
        key = (field.related_model, getattr(row, field.attname))
        if field.is_relation and key in numbers:
            yield numbers[key]


def _build_column_factories(row: Any, numbers: dict[Any, int]) -> dict[str, ValueFactory]:
    """Return a value factory for each column of a copy."""
    found = {}
    for field in row._meta.concrete_fields:
        value = getattr(row, field.attname)
        if field.is_relation and (field.related_model, value) in numbers:
            found[field.column] = _make_id_factory(numbers[field.related_model, value])
        elif field.primary_key:
            continue
        else:
            found[field.column] = (
                _make_unique_factory(field, value)
                if field.unique and value is not None
                else _make_constant_factory(field, value)
            )
    return found


def _make_id_factory(number: int) -> ValueFactory:
    return lambda ids: ids[number]


def _make_constant_factory(field: Any, value: Any) -> ValueFactory:
    from django.db import connection

    prepared = field.get_db_prep_save(value, connection)
    return lambda ids: prepared


def _make_unique_factory(field: Any, value: Any) -> ValueFactory:
    """Generate a new value of the same length for each copy of a unique column."""
    from django.db import connection

    if isinstance(value, uuid.UUID):
        return lambda ids: field.get_db_prep_save(uuid.uuid4(), connection)
    alphabet = string.ascii_uppercase + string.digits
    return lambda ids: "".join(random.choices(alphabet, k=len(value)))


def _build_insert_sql(model: Any, names: list[str], rows: int, needs_identifier: bool) -> str:
    from django.db import connection

    quote, placeholder = connection.ops.quote_name, "?" if connection.vendor == "sqlite" else "%s"
    row = f"({', '.join([placeholder] * len(names))})"
    end = f" RETURNING {quote(model._meta.pk.column)}" if needs_identifier else ""
    table = quote(model._meta.db_table)
    return f"INSERT INTO {table} ({', '.join(map(quote, names))}) VALUES {', '.join([row] * rows)}{end}"


def replay_inserts(statements: Sequence[Statement], count: int, writers: int) -> float:
    """Insert `count` copies from `writers` threads, one transaction each; return the seconds taken."""
    failures: list[BaseException] = []
    barrier = threading.Barrier(writers + 1)

    def write() -> None:
        try:
            with contextlib.closing(_open_connection()) as raw_connection:
                barrier.wait()
                for _ in range(count // writers):
                    _run_transaction(raw_connection, statements)
        except BaseException as error:
            failures.append(error)
            barrier.abort()

    threads = [threading.Thread(target=write) for _ in range(writers)]
    for thread in threads:
        thread.start()
    barrier.wait()
    started = time.perf_counter()
    for thread in threads:
        thread.join()
    if failures:
        raise failures[0]
    return time.perf_counter() - started


def _open_connection() -> Any:
    from django.db import connection

    if connection.vendor == "postgresql":
        import psycopg

        return psycopg.connect(**connection.get_connection_params() | {"cursor_factory": None}, autocommit=True)
    raw_connection = sqlite3.connect(connection.settings_dict["NAME"], timeout=60, isolation_level=None)
    for pragma in ("journal_mode=WAL", "synchronous=FULL", "cache_size=-65536"):
        raw_connection.execute(f"PRAGMA {pragma}")
    return raw_connection


def _run_transaction(raw_connection: Any, statements: Sequence[Statement]) -> None:
    ids: IdMap = {}
    raw_connection.execute("BEGIN IMMEDIATE" if isinstance(raw_connection, sqlite3.Connection) else "BEGIN")
    for sql, values, number in statements:
        cursor = raw_connection.execute(sql, [value(ids) for value in values])
        if number is not None:
            ids[number] = cursor.fetchone()[0]
    raw_connection.execute("COMMIT")
