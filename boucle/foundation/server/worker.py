"""The background worker. One thread runs the outbox and periodic tasks, and others do network I/O.

Commits wake the threads. If the database is full, busy or unreachable, they wait and retry instead of exiting.
"""

import logging
import os
import threading
import time
from collections.abc import Callable

from django.db import DatabaseError, connection

from boucle.foundation.core import wakeup
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle import registry
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.server.actions import scheduler
from boucle.foundation.server.queries import stored_settings

logger = logging.getLogger("boucle.work")
PARENT_CHECK_SECONDS = 1.0
MAX_BACKOFF_SECONDS = 15.0  # while the database is unavailable
GRACE_SECONDS = 8.0  # container engines kill a process after ten seconds
# A thread that commits keep waking for nothing rests longer each time, up to these limits.
REST_STEP_SECONDS, MAX_URGENT_REST_SECONDS, MAX_REST_SECONDS = 0.1, 0.5, 3.0


class WorkerThread:
    """A thread that calls `work` in a loop. When `work` returns a false value, it sleeps up to `pause()` seconds."""

    def __init__(
        self,
        name: str,
        work: Callable[[], object],
        pause: Callable[[], float],
        is_stopping: threading.Event,
        *,
        is_urgent: bool,
    ) -> None:
        self.rest = 0.0
        self.max_rest = MAX_URGENT_REST_SECONDS if is_urgent else MAX_REST_SECONDS
        self.work = work
        self.pause = pause
        self.is_stopping = is_stopping
        self.is_woken = threading.Event()
        self.thread = threading.Thread(target=self.run, name=name, daemon=True)

    def run(self) -> None:
        failures = 0
        while not self.is_stopping.is_set():
            self.is_woken.clear()  # before the work, so that a concurrent commit is not missed
            try:
                version = wakeup.get_data_version()
                stored_settings.refresh()
                with site_language():
                    has_worked = self.work()
                if has_worked:
                    self.rest /= 2
                else:
                    self.sleep_until_change(self.pause(), version)
                failures = 0
            except Exception:
                failures += 1
                logger.warning("worker thread failed", extra={"job": self.thread.name}, exc_info=True)
                connection.close()
                self.is_stopping.wait(min(MAX_BACKOFF_SECONDS, 2.0 ** min(failures, 8) / 2))
        connection.close()

    def sleep_until_change(self, seconds: float, version: tuple[int, int]) -> None:
        """Sleep up to `seconds`, or until another connection commits and so changes the data `version`.

        The thread ignores its own commits, or it would never sleep.
        """
        started = time.monotonic()
        self.is_stopping.wait(min(seconds, self.rest))
        while self.is_woken.wait(max(0.0, started + seconds - time.monotonic())) and not self.is_stopping.is_set():
            self.is_woken.clear()  # before the check, so that a concurrent commit is not missed
            if wakeup.get_data_version() != version:
                break
        is_busy = time.monotonic() - started < self.rest + 2 * wakeup.POLL_INTERVAL_SECONDS
        self.rest = min(self.max_rest, 1.5 * self.rest + REST_STEP_SECONDS) if is_busy else 0.0


class Worker:
    def __init__(self, parent: int | None = None) -> None:
        self.parent = parent
        self.is_stopping = threading.Event()
        self.threads = [
            WorkerThread("turns", scheduler.run_main_cycle, scheduler.compute_sleep, self.is_stopping, is_urgent=True)
        ]
        for periodic in registry.PERIODIC_TASKS.values():
            for number in range(periodic.threads):
                self.threads.append(self.build_task_thread(periodic, f"{periodic.name} {number + 1}"))

    def build_task_thread(self, periodic: registry.PeriodicTask, name: str) -> WorkerThread:
        def pause() -> float:
            return max(scheduler.MIN_SLEEP_SECONDS, min(scheduler.MAX_SLEEP_SECONDS, periodic.next_in()))

        return WorkerThread(
            name, lambda: scheduler.run_threaded_task(periodic), pause, self.is_stopping, is_urgent=periodic.is_urgent
        )

    def run(self) -> bool:
        """Run the threads until the worker stops; return whether they all finished within the grace period."""
        listener = self.recover_and_listen()
        for worker_thread in self.threads:
            worker_thread.thread.start()
        while not self.is_stopping.is_set() and (self.parent is None or os.getppid() == self.parent):
            listener = self.wait_for_commit(listener)
        if listener is not None:
            listener.close()
        self.is_stopping.set()
        self.wake()
        deadline = time.monotonic() + GRACE_SECONDS
        for worker_thread in self.threads:
            worker_thread.thread.join(max(0.0, deadline - time.monotonic()))
        return not any(worker_thread.thread.is_alive() for worker_thread in self.threads)

    def recover_and_listen(self) -> wakeup.CommitListener | None:
        """Requeue the emails that a killed worker had claimed, and return a commit listener.

        Return None if the database is down.
        """
        try:
            messages_actions.release_dead_claims()
            return wakeup.CommitListener()
        except DatabaseError:
            return None
        finally:
            connection.close()

    def wait_for_commit(self, listener: wakeup.CommitListener | None) -> wakeup.CommitListener | None:
        """Wake the threads on a commit; reconnect after a database outage."""
        try:
            listener = listener or wakeup.CommitListener()
            if listener.wait(PARENT_CHECK_SECONDS):
                self.wake()
            return listener
        except DatabaseError:
            if listener is not None:
                listener.close()
            self.is_stopping.wait(PARENT_CHECK_SECONDS)
            return None

    def wake(self) -> None:
        for worker_thread in self.threads:
            worker_thread.is_woken.set()
