"""Bring the items up to date in the transaction that changed their records, just before it commits."""

import logging
import re
from collections.abc import Callable
from functools import cache, partial
from typing import Any

from django.db import transaction
from django.db.backends.base.base import BaseDatabaseWrapper

from boucle.foundation.core import django_internals
from boucle.foundation.open_items import queries, registry
from boucle.foundation.open_items.actions import store, triggers

WRITE = re.compile(r'\s*(INSERT|UPDATE|DELETE)(?: OR \w+)?(?: INTO| FROM)? "?(\w+)')

logger = logging.getLogger(__name__)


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
    if not (triggers.are_installed() and queries.has_changes()):
        return
    try:
        with transaction.atomic():
            store.settle(is_committing=True)
    except Exception:  # a call for help is saved all the same, and its change stays for the next reader
        logger.exception("open items not settled")
