"""Refresh SQLite's planner statistics, without which it may scan a table instead of using an index.

PostgreSQL does this by itself.
"""

from itertools import compress

from django.db import connection, transaction

ANALYSIS_LIMIT = 1000  # rows sampled per index; SQLite's manual says that this is enough
SMALL_TABLE_ROWS = 10_000
GROWTH_FACTOR = 2
MIN_NEW_ROWS = 200
SMALL_TABLES_SQL = """
    SELECT tbl, MAX(CAST(stat AS INTEGER)) AS size FROM sqlite_stat1
    WHERE tbl IN (SELECT name FROM sqlite_master) GROUP BY tbl HAVING size < %s
"""


def refresh_statistics() -> None:
    if connection.vendor == "sqlite":
        _analyse(["main"])


def follow_growth() -> int:
    """Analyse the small tables that have doubled, and return how many.

    A village's tables hold a few rows until a rush fills them, and SQLite goes on scanning what it believes is small.
    """
    if connection.vendor != "sqlite":
        return 0
    grown = _list_grown_tables()
    if grown:
        _analyse(grown)
    return len(grown)


def _list_grown_tables() -> list[str]:
    with connection.cursor() as cursor:
        if not cursor.execute("SELECT 1 FROM sqlite_master WHERE name = 'sqlite_stat1'").fetchone():
            return []
        sizes = dict(cursor.execute(SMALL_TABLES_SQL, [SMALL_TABLE_ROWS]).fetchall())
        if not sizes:
            return []
        tests = [f"(SELECT 1 FROM {connection.ops.quote_name(table)} LIMIT 1 OFFSET %s)" for table in sizes]
        cursor.execute(f"SELECT {', '.join(tests)}", [size * GROWTH_FACTOR + MIN_NEW_ROWS for size in sizes.values()])
        return list(compress(sizes, cursor.fetchone()))


@transaction.atomic
def _analyse(names: list[str]) -> None:
    with connection.cursor() as cursor:
        cursor.execute(f"PRAGMA analysis_limit = {ANALYSIS_LIMIT}")
        for name in names:
            cursor.execute(f"ANALYZE {connection.ops.quote_name(name)}")
        # Other connections stay open for months, and read the statistics again only after a change of the schema.
        cursor.execute("CREATE VIEW new_statistics AS SELECT 1")
        cursor.execute("DROP VIEW new_statistics")
