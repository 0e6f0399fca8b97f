"""Regenerate the schema script for new databases: `python -m tests.tables`, after each new migration."""

import os
import sqlite3
from contextlib import closing


def describe_tables() -> str:
    """Return the SQLite schema that the migrations produce."""
    from boucle.foundation.running.actions.schema import build_schema_script
    from tests import databases

    with closing(sqlite3.connect(databases.ensure_sqlite_template())) as migrated:
        return build_schema_script(migrated)


def main() -> None:
    os.environ["DJANGO_SETTINGS_MODULE"] = "config.settings_test"
    import django

    django.setup()
    from boucle.foundation.running.actions.schema import SCHEMA_SCRIPT

    SCHEMA_SCRIPT.write_text(describe_tables(), encoding="utf-8")


if __name__ == "__main__":
    main()
