"""Refresh SQLite's planner statistics, without which it may scan a table instead of using an index."""

from django.db import connection

ANALYSIS_LIMIT = 1000  # rows sampled per index; SQLite's manual says that this is enough


def refresh_statistics() -> None:
    """Run ANALYZE on SQLite. PostgreSQL does this automatically."""
    if connection.vendor != "sqlite":
        return
    with connection.cursor() as cursor:
        cursor.execute(f"PRAGMA analysis_limit = {ANALYSIS_LIMIT}")
        cursor.execute("ANALYZE")
