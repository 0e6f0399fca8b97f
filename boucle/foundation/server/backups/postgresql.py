"""Dump and restore PostgreSQL with COPY, in one transaction and without external programs."""

import sqlite3
from contextlib import closing
from pathlib import Path
from typing import Any

from django.db import DataError, connection, transaction
from django.utils.translation import gettext as _

from boucle.foundation.core import progress
from boucle.foundation.server import events, schema
from boucle.foundation.server.backups import atomic_migrate, tables
from boucle.foundation.server.backups.archive import DATABASE_FILE, BackupError


def dump_database(folder: Path, names: list[str]) -> dict[str, Any]:
    """Dump one snapshot of every table; return row counts and columns for the manifest."""
    rows = {}
    columns = {}
    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY")
        for table in names:
            columns[table] = _list_columns(table)
            statement = f'COPY "{table}" ({_quote_names(columns[table])}) TO STDOUT'
            with (folder / f"{table}.copy").open("wb") as file, cursor.copy(statement) as chunks:
                for chunk in chunks:
                    file.write(chunk)
            cursor.execute(f'SELECT count(*) FROM "{table}"')
            rows[table] = cursor.fetchone()[0]
    return {"rows": rows, "columns": columns}


def _list_columns(table: str) -> list[str]:
    with connection.cursor() as cursor:
        cursor.execute(
            "SELECT attname FROM pg_attribute WHERE attrelid = %s::regclass AND attnum > 0 AND NOT attisdropped"
            " AND attgenerated = '' ORDER BY attnum",
            [f'"{table}"'],
        )
        return [name for (name,) in cursor.fetchall()]


def _quote_names(columns: list[str]) -> str:
    return ", ".join(f'"{column}"' for column in columns)


def replace_database(folder: Path, manifest: dict[str, Any], on_progress: progress.Callback) -> None:
    """Replace all data in one transaction.

    Read the folder's SQLite file if it has one, and otherwise its COPY files.
    """
    with transaction.atomic():
        if not tables.is_current_version(tables.get_applied_migrations()):
            _drop_tables()
            atomic_migrate.migrate_in_transaction(on_progress)
        events.replacing.send(sender=None)
        names = tables.list_content_tables()
        with connection.cursor() as cursor:
            cursor.execute(f"TRUNCATE {_quote_names(names)} CASCADE")
        counter = progress.Counter(_("Tables: %(done)d of %(total)d"), len(names), on_progress)
        if (folder / DATABASE_FILE).exists():
            _load_from_sqlite(folder / DATABASE_FILE, names, counter)
        else:
            _load_from_copy_files(folder, manifest, counter)
        schema.check_foreign_keys()


def _drop_tables() -> None:
    names = tables.list_content_tables()
    if not names:
        return
    with connection.cursor() as cursor:
        cursor.execute(
            "SELECT DISTINCT tgfoid::regprocedure::text FROM pg_trigger"
            " WHERE NOT tgisinternal AND tgrelid = ANY (%s::regclass[])",
            [[f'"{name}"' for name in names]],
        )
        functions = [function for (function,) in cursor.fetchall()]
        cursor.execute(f"DROP TABLE {_quote_names(names)} CASCADE")
        for function in functions:
            cursor.execute(f"DROP FUNCTION {function}")


def _load_from_sqlite(path: Path, names: list[str], counter: progress.Counter) -> None:
    with closing(sqlite3.connect(path)) as staged:
        for table in names:
            counter.advance()
            columns = _list_columns(table)
            rows = staged.execute(f'SELECT {_quote_names(columns)} FROM "{table}"')
            with connection.cursor() as cursor, cursor.copy(_build_copy_statement(table, columns)) as copy:
                try:
                    for row in rows:
                        copy.write_row(row)
                except DataError as error:  # a character that PostgreSQL cannot store
                    params = {"table": table, "error": error}
                    raise BackupError(_("PostgreSQL refuses a row of %(table)s: %(error)s") % params) from error


def _load_from_copy_files(folder: Path, manifest: dict[str, Any], counter: progress.Counter) -> None:
    for table in manifest["rows"]:
        counter.advance()
        columns = manifest.get("columns", {}).get(table) or _list_columns(table)
        with (
            (folder / f"{table}.copy").open("rb") as file,
            connection.cursor() as cursor,
            cursor.copy(_build_copy_statement(table, columns)) as copy,
        ):
            while chunk := file.read(1 << 20):
                copy.write(chunk)


def _build_copy_statement(table: str, columns: list[str]) -> str:
    return f'COPY "{table}" ({_quote_names(columns)}) FROM STDIN'
