"""Share SQLite's write lock fairly.

SQLite allows one writer at a time and has no queue. By default, a blocked connection waits longer after each attempt,
up to 0.1 s, so newer connections get the lock first. A worker that never paused would also block all other writers.
"""

import os
import sqlite3
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import cache
from typing import Any

from django.db import OperationalError, transaction
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.backends.signals import connection_created

from boucle.foundation.core import django_internals

BEGIN = "BEGIN IMMEDIATE"
MAX_BURST_SECONDS = 0.1
FAIR_SHARE = 0.25  # a thread that holds the lock for less than this part of its time away never pauses
PAUSE_SECONDS = 0.12  # long enough for every blocked writer to retry once
LOOKS_PER_PAUSE = 6
MAX_PAUSES = 5  # in a row: the next transaction may be the notice of an emergency
ATTEMPT_MILLISECONDS = 3
DEFAULT_TIMEOUT_SECONDS = 5  # the default of the sqlite3 module


def retry_begin_immediate(
    execute: Callable[..., Any], sql: str, params: Any, many: bool, context: dict[str, Any]
) -> Any:
    """Retry `BEGIN IMMEDIATE` every few milliseconds until the connection times out. This is an execute wrapper."""
    if sql != BEGIN:
        return execute(sql, params, many, context)
    connection = context["connection"]
    timeout = connection.settings_dict["OPTIONS"].get("timeout", DEFAULT_TIMEOUT_SECONDS)
    deadline = time.monotonic() + timeout
    connection.connection.execute(f"PRAGMA busy_timeout={ATTEMPT_MILLISECONDS}")
    queue = _get_queue(connection.settings_dict["NAME"], os.getpid())
    is_first = queue.acquire(timeout=timeout)
    try:
        while True:
            try:
                return execute(sql, params, many, context)
            except OperationalError as error:
                if "database is locked" not in str(error) or time.monotonic() > deadline:
                    raise
    finally:
        if is_first:
            queue.release()
        connection.connection.execute(f"PRAGMA busy_timeout={int(timeout * 1000)}")


@cache
def _get_queue(database: object, pid: int) -> threading.Lock:
    """One thread of a process retries at a time. Otherwise the worker, which has the most, would win most often."""
    return threading.Lock()


@contextmanager
def atomic_from_first_write() -> Iterator[None]:
    """Like `transaction.atomic`, but leave SQLite's write lock to others until the block needs it.

    Earlier reads see what others commit meanwhile, as they do on PostgreSQL. A deferred transaction would not do: it
    fails at its first write if anybody has committed since its first read.
    """
    connection = transaction.get_connection()
    # The wrapper is removed before the commit, whose callbacks may open transactions of their own.
    with ExitStack() as stack, connection.execute_wrapper(_PostponedBegin()):
        stack.enter_context(transaction.atomic())
        yield


class _PostponedBegin:
    """An execute wrapper that holds back `BEGIN IMMEDIATE` until a write, or a statement of an inner atomic block."""

    def __init__(self) -> None:
        self.is_pending = False

    def __call__(self, execute: Callable[..., Any], sql: str, params: Any, many: bool, context: dict[str, Any]) -> Any:
        connection = context["connection"]
        if sql == BEGIN and not self.is_pending:
            self.is_pending = True
            return None
        if sql != BEGIN and self.is_pending and _needs_lock(sql, connection):
            with connection.cursor() as cursor:
                cursor.execute(BEGIN)
            self.is_pending = False
        return execute(sql, params, many, context)


def _needs_lock(sql: str, connection: Any) -> bool:
    return django_internals.count_atomic_blocks(connection) > 1 or not sql.lstrip().startswith("SELECT")


class WritePauses:
    """A database execute wrapper. After a burst of writes, it lets others write before its next transaction."""

    def __init__(self) -> None:
        self.held_seconds = 0.0  # since the last pause, less the time for which the lock was left to others
        self.last_at = time.monotonic()  # the end of the last statement made under the lock

    def __call__(self, execute: Callable[..., Any], sql: str, params: Any, many: bool, context: dict[str, Any]) -> Any:
        database = context["connection"].connection
        if sql.startswith("BEGIN"):
            self._pause_when_due(database)
        had_lock = database.in_transaction
        result = execute(sql, params, many, context)
        if had_lock:
            self.held_seconds += time.monotonic() - self.last_at
        if database.in_transaction:
            self.last_at = time.monotonic()
        return result

    def _pause_when_due(self, database: sqlite3.Connection) -> None:
        self.held_seconds = max(0.0, self.held_seconds - FAIR_SHARE * (time.monotonic() - self.last_at))
        if self.held_seconds < MAX_BURST_SECONDS:
            return
        self.held_seconds = 0.0
        for _pause in range(MAX_PAUSES):
            if not _pause_and_see_rush(database):
                return


def _pause_and_see_rush(database: sqlite3.Connection) -> bool:
    """Sleep, and return whether others committed several times meanwhile."""
    versions = {database.execute("PRAGMA data_version").fetchone()}
    for _look in range(LOOKS_PER_PAUSE):
        time.sleep(PAUSE_SECONDS / LOOKS_PER_PAUSE)
        versions.add(database.execute("PRAGMA data_version").fetchone())
    return len(versions) > 2


def enable_write_pauses() -> None:
    sys.setswitchinterval(0.001)  # by default, a thread that holds the write lock waits 5 ms after each statement
    connection_created.connect(_install_wrapper, dispatch_uid="write pauses")


def _install_wrapper(connection: BaseDatabaseWrapper, **_rest: Any) -> None:
    if connection.vendor == "sqlite" and not any(
        isinstance(execute_wrapper, WritePauses) for execute_wrapper in connection.execute_wrappers
    ):
        # Insert before `retry_begin_immediate`, so that its retries do not count as a burst of writes.
        connection.execute_wrappers.insert(0, WritePauses())
