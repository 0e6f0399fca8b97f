"""An empty database is made by a script, as the migrations would make it."""

import sqlite3
from contextlib import closing
from io import StringIO
from pathlib import Path

import pytest
from django.contrib.contenttypes.models import ContentType
from django.core.management import call_command
from django.db import connection

from boucle.foundation.server import schema
from boucle.foundation.server.backups import staging
from boucle.foundation.server.queries import diagnostics
from tests import tables

pytestmark = pytest.mark.only_on("sqlite", reason="PostgreSQL runs the migrations")


@pytest.mark.slow
@pytest.mark.exhaustive  # CI compares the script's schema with that of an upgraded release
@pytest.mark.django_db(transaction=True)
def test_the_script_matches_the_migrations(tmp_path: Path) -> None:
    assert schema.SCHEMA_SCRIPT.read_text(encoding="utf-8") == tables.describe_tables(tmp_path), (
        "run: python -m tests.tables"
    )


def test_a_database_made_by_the_script_gives_the_same_script(tmp_path: Path) -> None:
    script = schema.SCHEMA_SCRIPT.read_text(encoding="utf-8")
    with closing(sqlite3.connect(tmp_path / "new.sqlite3")) as new:
        new.executescript(f"BEGIN; {script} COMMIT;")
        assert tables.build_schema_script(new) == script


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("command", ["migrate", "upgrade"])
def test_the_commands_create_an_empty_database_by_the_script(command, tmp_path, monkeypatch) -> None:
    monkeypatch.delattr(schema, "run_migrations")
    with staging.use_sqlite_file(tmp_path / "new.sqlite3"):
        call_command(command, stdout=StringIO())
        assert diagnostics.list_missing_migrations() == []
        assert ContentType.objects.filter(app_label="lifecycle", model="contribution").exists()
    ContentType.objects.clear_cache()


@pytest.mark.django_db(transaction=True)
def test_migrate_keeps_the_options_of_django(tmp_path) -> None:
    with staging.use_sqlite_file(tmp_path / "new.sqlite3"):
        call_command("migrate", "sessions", stdout=StringIO())
        assert connection.introspection.table_names() == ["django_migrations", "django_session"]
