"""Run long work in background threads, one per name.

A worker task holds a transaction, and on SQLite the write lock; a long computation must hold neither.
"""

import threading
from collections.abc import Callable

from django.db import connection, transaction

threads: dict[str, threading.Thread] = {}


def is_running(name: str) -> bool:
    return name in threads and threads[name].is_alive()


def start(name: str, work: Callable[[], object]) -> None:
    """Start the thread on commit, so that it sees what the current transaction wrote."""
    threads[name] = threading.Thread(target=_run_and_close_connection, args=[work], name=name, daemon=True)
    transaction.on_commit(threads[name].start)


def _run_and_close_connection(work: Callable[[], object]) -> None:
    try:
        work()
    finally:
        connection.close()


def join_all() -> int:
    running = [thread for thread in threads.values() if thread.is_alive()]
    for thread in running:
        thread.join()
    return len(running)
