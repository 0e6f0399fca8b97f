"""In-memory counters of page views and zero-result searches.

A background thread saves the counts, so that a GET never writes. Keys must not identify a visitor: do not include an IP
address, a cookie or a time more precise than a day.
"""

import atexit
import logging
import threading
from collections import Counter
from collections.abc import Callable, Hashable, Mapping
from typing import Any

from django.db import close_old_connections

FLUSH_INTERVAL_SECONDS = 5.0
Writer = Callable[[Mapping[Any, int]], None]

logger = logging.getLogger("boucle.counters")
lock = threading.Lock()
counts: dict[str, Counter[Any]] = {}
writers: dict[str, Writer] = {}


def register(name: str, writer: Writer) -> None:
    """Register the function that saves a counter's pending counts in one transaction."""
    writers[name] = writer


def increment(name: str, key: Hashable, number: int = 1) -> None:
    with lock:
        counts.setdefault(name, Counter())[key] += number


def flush() -> None:
    """Pass the pending counts to their writers. Counts that fail to save are retried at the next flush."""
    with lock:
        pending = {name: counter for name, counter in counts.items() if counter}
        counts.clear()
    for name, counter in pending.items():
        try:
            writers[name](counter)
        except Exception:  # a failed count must never break a page
            logger.warning("counter flush failed", extra={"counter": name}, exc_info=True)
            for key, number in counter.items():
                increment(name, key, number)


def start_flush_thread() -> None:
    stop = threading.Event()

    def run() -> None:
        while not stop.wait(FLUSH_INTERVAL_SECONDS):
            flush()
            close_old_connections()

    threading.Thread(target=run, name="counters", daemon=True).start()
    atexit.register(flush)
