"""Regenerate the schema script for new databases: `python -m tests.tables`, after each new migration."""

import gc
import os
import sqlite3
import tempfile
from pathlib import Path

RECORD_MIGRATION_SQL = "INSERT INTO django_migrations (app, name, applied) VALUES ('{}', '{}', CURRENT_TIMESTAMP)"


def describe_tables(folder: str | Path) -> str:
    """Return the SQLite schema that the migrations produce."""
    from django.db import connection
    from django.db.migrations.executor import MigrationExecutor

    from boucle.foundation.server import schema
    from boucle.foundation.server.backups import staging

    with staging.use_sqlite_file(Path(folder) / "migrated.sqlite3"):
        with connection.cursor() as cursor:
            cursor.execute("PRAGMA synchronous=OFF")
        executor = MigrationExecutor(connection)
        schema.run_migrations(executor, executor.loader.graph.nodes)
        return build_schema_script(connection.connection)


def build_schema_script(database: sqlite3.Connection) -> str:
    """Return SQL that recreates this database's schema and its record of applied migrations, without data."""
    from boucle.foundation.server import schema

    applied = database.execute("SELECT app, name FROM django_migrations ORDER BY id").fetchall()
    return "".join(
        f"{line};\n"
        for line in (*schema.list_definitions(database), *(RECORD_MIGRATION_SQL.format(*row) for row in applied))
    )


def main() -> None:
    os.environ["DJANGO_SETTINGS_MODULE"] = "config.settings_test"
    import django

    django.setup()
    gc.freeze()  # as in conftest.py: migrations create many objects, and collecting them is slow
    gc.set_threshold(50_000, 20, 50)
    from boucle.foundation.server.schema import SCHEMA_SCRIPT

    with tempfile.TemporaryDirectory() as folder:
        SCHEMA_SCRIPT.write_text(describe_tables(folder), encoding="utf-8")


if __name__ == "__main__":
    main()
