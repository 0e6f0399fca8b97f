"""Convert a backup to an SQLite file with the current schema. This happens in a temporary folder."""

import re
import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

from django.db import connection, connections
from django.db.backends.sqlite3.base import DatabaseWrapper

from boucle.foundation.core import progress
from boucle.foundation.server import schema
from boucle.foundation.server.backups import copy_format, tables
from boucle.foundation.server.backups.archive import DATABASE_FILE


@contextmanager
def use_sqlite_file(path: Path) -> Iterator[None]:
    """Point Django's default connection at this SQLite file inside the block."""
    original = connections["default"]
    settings = {"ENGINE": "django.db.backends.sqlite3", "NAME": str(path), "OPTIONS": {}}
    connections["default"] = DatabaseWrapper({**original.settings_dict, **settings}, "default")
    try:
        yield
    finally:
        connections["default"].close()
        connections["default"] = original


def migrate(path: Path, on_progress: progress.Callback = progress.ignore) -> None:
    with use_sqlite_file(path), schema.checking_foreign_keys_once():
        schema.migrate(on_progress=on_progress)


def read_applied_migrations(folder: Path, manifest: dict[str, Any]) -> set[tables.Migration]:
    if manifest["engine"] == "sqlite":
        with closing(sqlite3.connect(folder / DATABASE_FILE)) as copy:
            return set(copy.execute(f"SELECT app, name FROM {tables.MIGRATIONS_TABLE}"))
    rows = copy_format.read_rows(folder / f"{tables.MIGRATIONS_TABLE}.copy", [str] * 4)
    return {(str(app), str(name)) for _, app, name, _ in rows}


def convert_to_sqlite(
    folder: Path, manifest: dict[str, Any], applied: set[tables.Migration], on_progress: progress.Callback
) -> None:
    """Build an SQLite file from PostgreSQL COPY files, with the schema of the backup's version."""
    path = folder / DATABASE_FILE
    if connection.vendor == "sqlite" and tables.get_applied_migrations() == applied:
        _copy_current_schema(path)
    else:
        create_schema_by_migrations(path, applied, on_progress)
    with use_sqlite_file(path):
        connection.disable_constraint_checking()
        connection.ensure_connection()
        database: sqlite3.Connection = connection.connection
        database.execute("BEGIN")
        for table in manifest["rows"]:
            _load_table(database, table, folder / f"{table}.copy", manifest.get("columns", {}).get(table))
        database.execute("COMMIT")
        connection.check_constraints()


def _copy_current_schema(path: Path) -> None:
    current = sqlite3.connect(connection.settings_dict["NAME"])
    with closing(current), closing(sqlite3.connect(path)) as new:
        for definition in schema.list_definitions(current):
            new.execute(definition)


def create_schema_by_migrations(
    path: Path, applied: set[tables.Migration], on_progress: progress.Callback = progress.ignore
) -> None:
    with use_sqlite_file(path):
        schema.migrate(only=applied, on_progress=on_progress)


def _load_table(database: sqlite3.Connection, table: str, source: Path, manifest_columns: list[str] | None) -> None:
    [sql] = database.execute("SELECT sql FROM sqlite_master WHERE type = 'table' AND name = ?", [table]).fetchone()
    declared = {column[1]: column[2] for column in database.execute(f'PRAGMA table_info("{table}")')}
    json = set(re.findall(r'JSON_VALID\("(\w+)"\)', sql))
    legacy_columns = copy_format.LEGACY_COLUMNS.get(table)
    columns = manifest_columns or (legacy_columns.split() if legacy_columns else list(declared))
    parsers = [copy_format.get_parser(declared[column], column in json) for column in columns]
    names = ", ".join(f'"{column}"' for column in columns)
    placeholders = ", ".join("?" * len(columns))
    database.execute(f'DELETE FROM "{table}"')  # remove the rows that the migrations inserted
    rows = copy_format.read_rows(source, parsers)
    database.executemany(f'INSERT INTO "{table}" ({names}) VALUES ({placeholders})', rows)
