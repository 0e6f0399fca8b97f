"""Run long computations in named background threads.

They cannot be worker tasks, because a task holds a transaction, which blocks all other writers on SQLite.
"""

import threading
from collections.abc import Callable

from django.db import connection, transaction

threads: dict[str, threading.Thread] = {}


def is_running(name: str) -> bool:
    return name in threads and threads[name].is_alive()


def start(name: str, work: Callable[[], object]) -> None:
    """Run `work` in a new thread. The thread starts once the current transaction commits, and so sees its writes."""
    threads[name] = threading.Thread(target=_run_and_close_connection, args=[work], name=name, daemon=True)
    transaction.on_commit(threads[name].start)


def _run_and_close_connection(work: Callable[[], object]) -> None:
    try:
        work()
    finally:
        connection.close()


def join_all() -> int:
    """Wait for the running threads to finish, and return how many there were."""
    running = [thread for thread in threads.values() if thread.is_alive()]
    for thread in running:
        thread.join()
    return len(running)
