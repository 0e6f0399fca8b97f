"""Prepared statements on PostgreSQL, which takes as long to parse and plan a small insert as to run it.

Use them for inserts only. A SELECT would keep the plan made while its table was small, and fail after a migration that
changes the type of a column.
"""

from django.db import DEFAULT_DB_ALIAS, connections
from django.db.backends.utils import CursorWrapper

PREPARE_AFTER = 2  # executions of a statement on one connection


def open_cursor() -> CursorWrapper:
    """Like `connection.cursor()`. Nothing is prepared behind a pooler, where the session changes (see `apps.py`)."""
    connection = connections[DEFAULT_DB_ALIAS]
    cursor = connection.cursor()
    if connection.queries_logged:  # Django cannot show the text of a prepared statement
        return cursor
    if connection.vendor == "postgresql" and not connection.settings_dict["DISABLE_SERVER_SIDE_CURSORS"]:
        import psycopg  # slow to import, and unused with SQLite

        connection.connection.prepare_threshold = PREPARE_AFTER  # Django's own cursors ignore it
        cursor.cursor = psycopg.Cursor(connection.connection)
    return cursor
