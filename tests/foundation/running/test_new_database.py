"""An empty database is made by a script, as the migrations would make it."""

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest
from django.db import connection

from boucle.foundation.running.actions import schema
from tests import tables

pytestmark = pytest.mark.skipif(connection.vendor != "sqlite", reason="PostgreSQL runs the migrations")


def test_the_script_matches_the_migrations() -> None:
    assert schema.SCHEMA_SCRIPT.read_text(encoding="utf-8") == tables.describe_tables(), "run: python -m tests.tables"


def test_a_database_made_by_the_script_gives_the_same_script(tmp_path: Path) -> None:
    script = schema.SCHEMA_SCRIPT.read_text(encoding="utf-8")
    with closing(sqlite3.connect(tmp_path / "new.sqlite3")) as new:
        new.executescript(script)
        assert schema.build_schema_script(new) == script
