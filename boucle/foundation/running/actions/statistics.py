"""Refresh SQLite's planner statistics, without which it may scan a table instead of using an index."""

from django.db import connection

ANALYSIS_LIMIT = 1000  # rows per index, enough according to SQLite's manual; milliseconds at any size


def refresh_statistics() -> None:
    """Run ANALYZE on SQLite. PostgreSQL does this automatically."""
    if connection.vendor != "sqlite":
        return
    with connection.cursor() as cursor:
        cursor.execute(f"PRAGMA analysis_limit = {ANALYSIS_LIMIT}")
        cursor.execute("ANALYZE")
