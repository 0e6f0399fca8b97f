"""Writers take turns at SQLite's write lock."""

import sqlite3
import threading
import time
from pathlib import Path
from types import SimpleNamespace

import pytest
from django.db import OperationalError
from django.db.utils import ConnectionHandler

from boucle.foundation.core import write_lock
from boucle.foundation.core.write_lock import WritePauses

TRANSACTIONS = 200
EACH = 0.015  # seconds


def write_a_lot(path: Path, stop: threading.Event) -> None:
    own, pauses = sqlite3.connect(path, timeout=20, isolation_level=None), WritePauses()
    for _ in range(TRANSACTIONS):
        hold_lock(own, pauses, lambda: time.sleep(EACH))
        if stop.is_set():
            break
    own.close()


def hold_lock(own, pauses, work):
    context = {"connection": SimpleNamespace(connection=own)}
    pauses(lambda sql, *_rest: own.execute(sql), "BEGIN IMMEDIATE", None, False, context)
    pauses(lambda *_rest: work(), "UPDATE", None, False, context)
    own.execute("COMMIT")


@pytest.mark.parametrize(
    ("held", "away", "is_rush", "count"),
    [(0.01, 0, True, 0), (0.3, 5, True, 0), (0.3, 0, False, 1), (0.3, 0, True, write_lock.MAX_PAUSES)],
)
def test_after_a_burst_the_worker_waits_while_visitors_write_but_not_for_ever(
    tmp_path, monkeypatch, held, away, is_rush, count
):
    own, visitor = (sqlite3.connect(tmp_path / "db", isolation_level=None) for _ in range(2))
    visitor.executescript("PRAGMA journal_mode=WAL; PRAGMA synchronous=OFF; CREATE TABLE written (id INTEGER)")
    spent, slept = [], []

    def sleep(seconds):
        slept.append(seconds)
        if is_rush:
            visitor.execute("INSERT INTO written VALUES (1)")

    monkeypatch.setattr(write_lock, "time", SimpleNamespace(monotonic=lambda: sum(spent), sleep=sleep))
    pauses = WritePauses()
    hold_lock(own, pauses, lambda: spent.append(held))
    spent.append(away)
    hold_lock(own, pauses, list)
    own.close()
    visitor.close()
    assert len(slept) == count * write_lock.LOOKS_PER_PAUSE


def test_a_visitor_writes_between_two_transactions_of_a_worker(tmp_path: Path) -> None:
    visitor = sqlite3.connect(tmp_path / "db", timeout=20, isolation_level=None)
    visitor.execute("PRAGMA journal_mode=WAL")
    visitor.execute("CREATE TABLE written (id INTEGER)")
    stop = threading.Event()
    worker = threading.Thread(target=write_a_lot, args=[tmp_path / "db", stop])
    worker.start()
    for _ in range(3):
        time.sleep(0.05)
        visitor.execute("INSERT INTO written VALUES (1)")
    assert worker.is_alive()
    stop.set()
    worker.join()
    visitor.close()


def test_a_transaction_waits_for_the_lock_until_its_timeout(tmp_path, django_db_blocker):
    holder = sqlite3.connect(tmp_path / "db", isolation_level=None, check_same_thread=False)
    options = {"ENGINE": "django.db.backends.sqlite3", "NAME": tmp_path / "db", "OPTIONS": {"timeout": 0.1}}
    waiter = ConnectionHandler({"default": options})["default"]
    holder.execute("BEGIN IMMEDIATE")
    with django_db_blocker.unblock(), waiter.cursor() as cursor:
        with pytest.raises(OperationalError, match="locked"):
            cursor.execute("BEGIN IMMEDIATE")
        waiter.settings_dict["OPTIONS"]["timeout"] = 20
        closing = threading.Timer(0.2, holder.close)
        closing.start()
        cursor.execute("BEGIN IMMEDIATE")
        assert cursor.execute("PRAGMA busy_timeout").fetchone() == (20_000,)
    closing.join()
    waiter.close()
