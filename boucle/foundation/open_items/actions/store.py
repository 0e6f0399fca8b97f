"""Write the table of items: after each change, from scratch, and when the worker finds a difference."""

import logging
from collections.abc import Iterator, Mapping
from datetime import datetime
from typing import Any

from django.db import DatabaseError, connection, transaction

from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock
from boucle.foundation.core.id_queries import IdQuery, pack_ids
from boucle.foundation.open_items import queries
from boucle.foundation.open_items.actions import triggers
from boucle.foundation.open_items.models import Change, Item

BATCH_SIZE = 500  # records
LOCK_KEY = 0x6F70656E  # of PostgreSQL's advisory lock

logger = logging.getLogger(__name__)


def settle(*, is_committing: bool = False) -> None:
    """Apply the changes that the triggers have noted. Call it in a transaction."""
    _lock(is_committing=is_committing)
    with connection.cursor() as cursor:
        cursor.execute(f"DELETE FROM {Change._meta.db_table} RETURNING watch, value")
        changes = cursor.fetchall()
    _apply(queries.compare(queries.find_concerned(changes)))


def settle_leftovers(**kwargs: Any) -> None:
    """Apply the changes of this transaction so far, and of any write that was made outside one."""
    if not queries.has_changes():
        return
    try:
        with transaction.atomic():
            settle()
    except DatabaseError:  # on a full disk, staff still read what is stored
        logger.exception("open items not settled")


@transaction.atomic
def rebuild() -> None:
    """Compute every item again."""
    triggers.install()
    _lock()
    Change.objects.all().delete()
    for batch in _iter_batches():
        _apply(queries.compare(batch))


def finish_upgrade(*, on_progress: object = None, **kwargs: Any) -> None:
    """`schema.migrate` passes `on_progress` once every table is current."""
    if on_progress is not None:
        rebuild()


def reconcile() -> int:
    """Correct and log the items that differ from their records. The write lock is taken only if some seem to."""
    if triggers.install():
        logger.warning("the triggers of open items were missing")
    corrected = []
    for batch in _iter_batches():
        if not queries.compare(batch).keys:
            continue
        with transaction.atomic():
            settle()
            difference = queries.compare(batch)
            _apply(difference)
        corrected += difference.keys
    if corrected:
        logger.error("%d open items differed from their records: %s", len(corrected), " ".join(corrected[:20]))
    return len(corrected)


def postpone(times: Mapping[Item, datetime | None]) -> None:
    """Set when each item may next need a reminder. An item that has changed since is another row, and stays due."""
    items = list(times)
    for item in items:
        item.remind_at = times[item]
        item.examined_at = clock.now()
    for start in range(0, len(items), BATCH_SIZE):
        with transaction.atomic():
            _lock()
            core_actions.bulk_update(items[start : start + BATCH_SIZE], ["remind_at", "examined_at"])


def _iter_batches() -> Iterator[queries.Records]:
    for name, ids in queries.list_all_records().items():
        ordered = sorted(ids)
        for start in range(0, len(ordered), BATCH_SIZE):
            yield {name: set(ordered[start : start + BATCH_SIZE])}


def _lock(*, is_committing: bool = False) -> None:
    """Take turns, as on SQLite: two transactions could each change half of what an item depends on."""
    if connection.vendor != "postgresql":
        return
    # Deferred foreign keys lock rows, whose holders may be waiting for this lock. So they are checked first.
    checks = "SET CONSTRAINTS ALL IMMEDIATE;" if is_committing else ""
    with connection.cursor() as cursor:
        cursor.execute(f"{checks} SELECT pg_advisory_xact_lock({LOCK_KEY})")


def _apply(difference: queries.Difference) -> None:
    if difference.outdated:
        sql = f"DELETE FROM {Item._meta.db_table} WHERE id IN ({IdQuery.get_ids_sql()})"
        with connection.cursor() as cursor:
            cursor.execute(sql, [pack_ids([item.pk for item in difference.outdated])])
    core_actions.bulk_insert(difference.missing)
