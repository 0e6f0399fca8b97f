"""Wake the worker when a transaction commits, so that the worker need not poll the database.

On SQLite, the worker checks the mtime and size of the `-wal` file five times a second, since every commit changes them.
On PostgreSQL, it uses `LISTEN` and `NOTIFY`, so it can run on another machine. Connection poolers drop notifications.
Behind a pooler, the worker therefore looks for work every second.
"""

import math
import time
from contextlib import suppress
from pathlib import Path

from django.db import connection, transaction
from django.db.backends.base.base import BaseDatabaseWrapper

CHANNEL = "boucle_work"
POLL_INTERVAL_SECONDS = 0.2
MAX_SYNC_SECONDS = 5.0  # SQLite writes the file, waits for the disk, and only then shows the commit

_notified_at = -math.inf  # by this process, in monotonic time


def wake_workers() -> None:
    """Notify PostgreSQL workers once the transaction commits. SQLite workers notice commits by themselves."""
    if connection.vendor == "postgresql":
        transaction.on_commit(_notify, robust=True)


def _notify() -> None:
    """Send NOTIFY. Call this outside a transaction, because PostgreSQL serializes the commits that notify.

    It is skipped just after another, since a worker looks twice for each notification.
    """
    global _notified_at
    if (now := time.monotonic()) - _notified_at < POLL_INTERVAL_SECONDS:
        return
    with connection.cursor() as cursor:
        cursor.execute(f"NOTIFY {CHANNEL}")
    _notified_at = now


def get_data_version() -> tuple[int, int]:
    """Return a value that changes when another connection commits (https://sqlite.org/pragma.html, data_version).

    On PostgreSQL it changes at every call, so the worker never skips a notification.
    """
    if connection.vendor == "postgresql":
        return time.monotonic_ns(), 0
    with connection.cursor() as cursor:
        cursor.execute("PRAGMA data_version")
        return id(connection.connection), cursor.fetchone()[0]


class CommitListener:
    """Wait for commits made after this object's creation."""

    def __init__(self) -> None:
        self.listener: BaseDatabaseWrapper | None = None
        self.wal_path = Path(f"{connection.settings_dict['NAME']}-wal")
        if connection.vendor == "postgresql":
            self.listener = connection.copy()
            with self.listener.cursor() as cursor:
                cursor.execute(f"LISTEN {CHANNEL}")
            time.sleep(POLL_INTERVAL_SECONDS)  # after which no commit relies on a notification that was not heard
        self.last_stat = self.stat_wal()
        self.written_at = -math.inf
        self.must_look_again = False  # for commits whose notification was skipped

    def stat_wal(self) -> tuple[int, int]:
        with suppress(OSError):
            now = self.wal_path.stat()
            return now.st_mtime_ns, now.st_size
        return 0, 0

    def wait(self, seconds: float) -> bool:
        """Wait up to `seconds` and return whether a commit may have occurred. Raise DatabaseError in an outage."""
        if self.listener is not None:
            return self.listen(self.listener, seconds)
        end = time.monotonic() + seconds
        while (now := self.stat_wal()) == self.last_stat:
            if time.monotonic() >= end:
                return time.monotonic() < self.written_at + MAX_SYNC_SECONDS
            time.sleep(POLL_INTERVAL_SECONDS)
        self.last_stat = now
        self.written_at = time.monotonic()
        return True

    def listen(self, listener: BaseDatabaseWrapper, seconds: float) -> bool:
        if is_second_look := self.must_look_again:
            time.sleep(POLL_INTERVAL_SECONDS)
        with listener.wrap_database_errors:
            notifications = listener.connection.notifies(timeout=0 if is_second_look else seconds, stop_after=1)
            self.must_look_again = bool(list(notifications))
        return is_second_look or self.must_look_again or bool(listener.settings_dict["DISABLE_SERVER_SIDE_CURSORS"])

    def close(self) -> None:
        if self.listener is not None:
            self.listener.close()
