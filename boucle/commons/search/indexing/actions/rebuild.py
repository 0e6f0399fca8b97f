"""Rebuild the search index, and merge its FTS5 segments on SQLite.

A rebuild is needed after a restore, or after a change to the hierarchies or the stemmer. FTS5 writes one segment per
commit, and a query must open every segment, so merging them keeps searches fast. PostgreSQL needs no merging.
"""

import itertools
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager

from django.db import connection, transaction
from django.db.backends.utils import CursorWrapper

from boucle.commons.search.indexing.actions import update
from boucle.commons.search.indexing.actions.update import IndexLookup
from boucle.commons.search.models import Document, IndexRow, Neighbour, Term
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories import actions as territories_actions

REBUILD_HASH_SIZE, DEFAULT_HASH_SIZE = 64 << 20, 1 << 20  # how many bytes of index data FTS5 buffers before it writes
MERGE_PAGES = 500  # per transaction; blocks writers for a few milliseconds
MAX_MERGE_STEPS = 10_000
# If a merge step changes fewer rows, it merged nothing (https://sqlite.org/fts5.html, merge command).
MIN_MERGE_CHANGES = 2
FILL_FTS_SQL = """
INSERT INTO search_words (rowid, words)
SELECT -contribution_id, title || ' ' || body || ' ' || names || ' ' || shelf
FROM search_document ORDER BY contribution_id DESC
"""
CHUNK_SIZE = 2000
COLUMNS = ("lane", "territory_id", "theme_id", "rank", "tile", "contribution_id")
SQLITE_INDEXES_SQL = """
SELECT type, name, sql FROM sqlite_master
WHERE sql IS NOT NULL AND type IN ('index', 'trigger') AND tbl_name IN ('search_shelf', 'search_document')
ORDER BY type, name
"""
POSTGRESQL_INDEXES_SQL = """
SELECT 'INDEX', indexname, indexdef FROM pg_indexes
WHERE schemaname = current_schema() AND tablename IN ('search_shelf', 'search_document') AND indexname NOT LIKE '%_pkey'
ORDER BY indexname
"""


def _ignore_progress(done: int, total: int) -> None:
    pass


@transaction.atomic
def rebuild_index(*, progress: Callable[[int, int], object] = _ignore_progress) -> int:
    """Refill the index tables and return the number of public contributions.

    A million contributions take a few minutes. Meanwhile, searches use the old index on SQLite, and wait on PostgreSQL.
    """
    with _without_indexes():
        _empty_tables()
        count = _fill_tables(progress)
    territory_ids = Contribution.objects.order_by().values_list("territory_id", flat=True).distinct()
    territories_actions.bump_revisions(territory_ids=list(territory_ids))
    return count


@contextmanager
def _without_indexes() -> Iterator[None]:
    """Drop the indexes and triggers of the two large search tables, and recreate them when the block ends.

    On SQLite, the full-text table is also filled at that point.
    """
    listing_sql = SQLITE_INDEXES_SQL if connection.vendor == "sqlite" else POSTGRESQL_INDEXES_SQL
    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            cursor.execute("SET CONSTRAINTS ALL IMMEDIATE")  # CREATE INDEX fails while checks are deferred
        cursor.execute(listing_sql)
        found = cursor.fetchall()
        for kind, name, _ in found:
            cursor.execute(f'DROP {kind} "{name}"')
    yield
    with connection.cursor() as cursor:
        if connection.vendor == "sqlite":
            _fill_fts_table(cursor)
        for _, _, sql in found:
            cursor.execute(sql)


def _empty_tables() -> None:
    with connection.cursor() as cursor:
        if connection.vendor == "sqlite":
            cursor.execute("INSERT INTO search_words (search_words) VALUES ('delete-all')")
        for model in (IndexRow, Document, Neighbour, Term):
            cursor.execute(f'DELETE FROM "{model._meta.db_table}"')


def _fill_tables(progress: Callable[[int, int], object]) -> int:
    contributions = Contribution.objects.filter(state=State.PUBLISHED, erased_at__isnull=True, kind__in=registry.KINDS)
    contributions = contributions.exclude(registry.match_hidden())
    total = contributions.count()
    done = 0
    counts: Counter[str] = Counter()
    lookup = IndexLookup()
    source = contributions.select_related(*registry.KINDS).order_by("pk").iterator(CHUNK_SIZE)
    while batch := list(itertools.islice(source, CHUNK_SIZE)):
        lookup.load(batch)
        _insert_index_rows(batch, lookup)
        documents = [update.build_document(contribution, lookup) for contribution in batch]
        Document.objects.bulk_create(documents, batch_size=CHUNK_SIZE)
        counts.update(update.count_stems(documents))
        done += len(batch)
        progress(done, total)
    update.fill_term_tables(counts)
    return done


def _insert_index_rows(contributions: Iterable[Contribution], lookup: IndexLookup) -> None:
    # Plain tuples, for speed: a million contributions make twelve million rows.
    values = [
        (lane, territory, theme, update.compute_rank(contribution), lookup.get_tile(contribution), contribution.pk)
        for contribution in contributions
        for lane, territory, theme in lookup.list_keys(contribution)
    ]
    sql = f"INSERT INTO search_shelf ({', '.join(COLUMNS)}) VALUES (%s, %s, %s, %s, %s, %s)"
    with connection.cursor() as cursor:
        cursor.executemany(sql, values)


def _fill_fts_table(cursor: CursorWrapper) -> None:
    """Fill the empty FTS5 table from the documents, as one segment."""
    _run_fts_command(cursor, "hashsize", REBUILD_HASH_SIZE)
    cursor.execute(FILL_FTS_SQL)
    cursor.execute("INSERT INTO search_words (search_words) VALUES ('optimize')")
    _run_fts_command(cursor, "hashsize", DEFAULT_HASH_SIZE)


def merge_fts_segments() -> int:
    if connection.vendor != "sqlite":
        return 0
    steps = 0
    while steps < MAX_MERGE_STEPS and _run_merge_step(-MERGE_PAGES if steps == 0 else MERGE_PAGES):
        steps += 1
    return steps


@transaction.atomic
def _run_merge_step(pages: int) -> bool:
    """Run one FTS5 merge step and return whether it merged anything. A negative `pages` merges all segments."""
    with connection.cursor() as cursor:
        before = _count_changes(cursor)
        _run_fts_command(cursor, "merge", pages)
        return _count_changes(cursor) - before >= MIN_MERGE_CHANGES


def _run_fts_command(cursor: CursorWrapper, command: str, number: int) -> None:
    cursor.execute("INSERT INTO search_words (search_words, rank) VALUES (%s, %s)", [command, number])


def _count_changes(cursor: CursorWrapper) -> int:
    cursor.execute("SELECT total_changes()")
    return int(cursor.fetchone()[0])
