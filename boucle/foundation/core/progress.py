"""Progress lines for long commands."""

import time
from collections.abc import Callable

from django.core.management.base import OutputWrapper

Callback = Callable[[str], object]
INTERVAL_SECONDS = 2.0


def ignore(message: str) -> None:
    """The callback of a caller that shows no progress."""


def print_to(output: OutputWrapper) -> Callback:
    """Return a callback that flushes each line, so that it also shows through a pipe."""

    def print_line(message: str) -> None:
        output.write(message)
        output.flush()

    return print_line


class Counter:
    """Reports the first and last steps, and one every few seconds. `message` holds %(done)d and %(total)d."""

    def __init__(self, message: str, total: int, on_progress: Callback) -> None:
        self.message = message
        self.total = total
        self.on_progress = on_progress
        self.done = 0
        self.next_at = 0.0

    def advance(self) -> None:
        self.done += 1
        if self.done == self.total or time.monotonic() >= self.next_at:
            self.next_at = time.monotonic() + INTERVAL_SECONDS
            self.on_progress(self.message % {"done": self.done, "total": self.total})
