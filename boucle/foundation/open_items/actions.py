"""Keep the table of items up to date, in the transaction that changes what they watch."""

import hashlib
import logging
import re
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import datetime
from functools import cache, partial
from typing import Any

from django.db import DatabaseError, connection, transaction
from django.db.backends.base.base import BaseDatabaseWrapper

from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock, django_internals
from boucle.foundation.core.id_queries import IdQuery, pack_ids
from boucle.foundation.open_items import queries, registry
from boucle.foundation.open_items.models import Change, Item, Opening
from boucle.foundation.open_items.registry import Watch

PREFIX = "open_items_on_"
LIST_SQL = {
    "sqlite": f"SELECT name FROM sqlite_master WHERE type = 'trigger' AND name LIKE '{PREFIX}%'",
    "postgresql": "SELECT DISTINCT proname FROM pg_trigger JOIN pg_proc ON pg_proc.oid = tgfoid"
    f" WHERE proname LIKE '{PREFIX}%'",
}
ROWS = {"INSERT": ("NEW",), "UPDATE": ("OLD", "NEW"), "DELETE": ("OLD",)}

BATCH_SIZE = 500  # records
LOCK_KEY = 0x6F70656E  # of PostgreSQL's advisory lock

logger = logging.getLogger(__name__)


WRITE = re.compile(r'\s*(INSERT|UPDATE|DELETE)(?: OR \w+)?(?: INTO| FROM)? "?(\w+)')


def install() -> bool:
    """Create the triggers unless they are all there, and return whether some were not."""
    wanted = _build_definitions()
    if list_installed() == set(wanted):
        return False
    with transaction.atomic():
        drop()
        _execute(list(wanted.values()))
    return True


def drop_before_migrations(*, plan: list[Any], **kwargs: Any) -> None:
    """A migration cannot change a column that a trigger reads."""
    if plan:
        drop()


def drop(**kwargs: Any) -> None:
    template = "DROP TRIGGER {}" if connection.vendor == "sqlite" else "DROP FUNCTION {} CASCADE"
    _execute([template.format(name) for name in list_installed()])
    vars(transaction.get_connection()).pop("has_item_triggers", None)


def are_installed() -> bool:
    """They are not while the database is migrated, when the kinds' queries would not match its tables."""
    known = vars(transaction.get_connection())
    if not known.get("has_item_triggers"):
        known["has_item_triggers"] = bool(list_installed())
    return bool(known["has_item_triggers"])


def list_installed() -> set[str]:
    with connection.cursor() as cursor:
        cursor.execute(LIST_SQL[connection.vendor])
        return {name for (name,) in cursor.fetchall()}


def _execute(statements: list[str]) -> None:
    if statements and connection.vendor == "postgresql":
        statements = ["; ".join(statements)]
    with connection.cursor() as cursor:
        for statement in statements:
            cursor.execute(statement)


def _build_definitions() -> dict[str, str]:
    """Return the SQL of each trigger, by a name that changes with it."""
    by_table = defaultdict(list)
    for _name, [(_kind, watch), *_same] in sorted(registry.get_watchers().items()):
        by_table[watch.model._meta.db_table].append(watch)
    templates = [
        _build_template(table, event, body)
        for table, watches in by_table.items()
        for event in ROWS
        if (body := "".join(_build_insert(watch, event) for watch in watches if event in watch.events))
    ]
    named = {PREFIX + hashlib.sha256(each.encode()).hexdigest()[:16]: each for each in templates}
    return {name: template.format(name=name) for name, template in named.items()}


def _build_template(table: str, event: str, body: str) -> str:
    trigger = f'CREATE TRIGGER {{name}} AFTER {event} ON "{table}" FOR EACH ROW'
    if connection.vendor == "sqlite":
        return f"{trigger} BEGIN {body} END"
    function = f"CREATE FUNCTION {{name}}() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN {body} RETURN NULL; END $$"
    return f"{function}; {trigger} EXECUTE FUNCTION {{name}}()"


def _build_insert(watch: Watch, event: str) -> str:
    differs = "IS NOT" if connection.vendor == "sqlite" else "IS DISTINCT FROM"
    changes = " OR ".join(f'OLD."{each}" {differs} NEW."{each}"' for each in watch.changing_columns) or "TRUE"
    selects = " UNION ".join(
        f"""SELECT '{watch.name}', {row}."{watch.column}" WHERE {row}."{watch.column}" IS NOT NULL AND ({changes})"""
        for row in ROWS[event]
    )
    return f"INSERT INTO {Change._meta.db_table} (watch, value) {selects};"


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
    install()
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
    if install():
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


@transaction.atomic
def record_opening(items: Sequence[Item]) -> None:
    """Record that somebody has opened these items. That covers the items that repeat them."""
    cases = [item.case_id for item in items if item.case_id]
    territories = [item.territory_id for item in items]
    related = Item.objects.filter(case_id__in=cases, territory__in=territories, is_repeat=True)
    openings = {
        item.key: Opening(key=item.key, rank=item.rank, attend_at=item.attend_at)
        for item in (*related, *items)
        if item.attend_at
    }
    Opening.objects.bulk_create(
        openings.values(), update_conflicts=True, unique_fields=["key"], update_fields=["rank", "attend_at"]
    )


def purge_openings() -> int:
    return Opening.objects.exclude(key__in=Item.objects.values("key")).delete()[0]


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


class WriteDetector:
    """An execute wrapper, which spares most transactions the search for changes."""

    def __init__(self) -> None:
        self.has_written = False

    def __call__(self, execute: Callable[..., Any], sql: Any, *rest: Any) -> Any:
        if not self.has_written and (write := WRITE.match(str(sql))):
            self.has_written = write.groups() in _list_watched_writes()
        return execute(sql, *rest)


def watch_connection(connection: BaseDatabaseWrapper, **kwargs: Any) -> None:
    vars(connection).pop("has_item_triggers", None)
    # One detector outlives reconnections, so that the commit asks the one that saw the writes.
    detector = vars(connection).get("write_detector")
    if detector is None:
        detector = WriteDetector()
        vars(connection)["write_detector"] = detector
        django_internals.run_before_commit(connection, partial(_settle_if_written, connection, detector))
    if detector not in connection.execute_wrappers:
        connection.execute_wrappers.insert(0, detector)  # `execute_wrapper()` removes the last one when it exits


@cache
def _list_watched_writes() -> set[tuple[str, str]]:
    watches = [watch for kind in registry.get_kinds().values() for watch in kind.watches]
    return {(event, watch.model._meta.db_table) for watch in watches for event in watch.events}


def _settle_if_written(connection: BaseDatabaseWrapper, detector: WriteDetector) -> None:
    # A postponed transaction that only read has not taken SQLite's write lock.
    is_writing = connection.vendor != "sqlite" or connection.connection.in_transaction
    if not (detector.has_written and is_writing):
        return
    detector.has_written = False
    if not (are_installed() and queries.has_changes()):
        return
    try:
        with transaction.atomic():
            settle(is_committing=True)
    except Exception:  # a call for help is saved all the same, and its change stays for the next reader
        logger.exception("open items not settled")
