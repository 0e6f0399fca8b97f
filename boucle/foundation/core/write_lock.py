"""Share SQLite's write lock fairly.

SQLite allows one writer at a time and has no queue. By default, a blocked connection waits longer after each attempt,
up to 0.1 s, so newer connections get the lock first. A worker that never paused would also block all other writers.
"""

import sys
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from typing import Any

from django.db import OperationalError, transaction
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.backends.signals import connection_created

from boucle.foundation.core import django_internals

BEGIN = "BEGIN IMMEDIATE"
MAX_BURST_SECONDS = 0.2
PAUSE_SECONDS = 0.12  # long enough for every blocked writer to retry once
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
    try:
        while True:
            try:
                return execute(sql, params, many, context)
            except OperationalError as error:
                if "database is locked" not in str(error) or time.monotonic() > deadline:
                    raise
    finally:
        connection.connection.execute(f"PRAGMA busy_timeout={int(timeout * 1000)}")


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
    """A database execute wrapper. After a burst of writes, it sleeps before the next transaction begins."""

    def __init__(self) -> None:
        self.began = self.last = 0.0

    def __call__(self, execute: Callable[..., Any], sql: str, params: Any, many: bool, context: dict[str, Any]) -> Any:
        if sql.startswith("BEGIN"):
            self.pause_when_due()
        try:
            return execute(sql, params, many, context)
        finally:
            self.last = time.monotonic()

    def pause_when_due(self) -> None:
        now = time.monotonic()
        if now - self.last > PAUSE_SECONDS:
            self.began = now
        elif now - self.began > MAX_BURST_SECONDS:
            time.sleep(PAUSE_SECONDS)
            self.began = time.monotonic()


def enable_write_pauses() -> None:
    sys.setswitchinterval(0.001)  # by default, a thread that holds the write lock waits 5 ms after each statement
    connection_created.connect(_install_wrapper, dispatch_uid="write pauses")


def _install_wrapper(connection: BaseDatabaseWrapper, **_rest: Any) -> None:
    if connection.vendor == "sqlite" and not any(
        isinstance(execute_wrapper, WritePauses) for execute_wrapper in connection.execute_wrappers
    ):
        # Insert before `retry_begin_immediate`, so that its retries do not count as a burst of writes.
        connection.execute_wrappers.insert(0, WritePauses())
