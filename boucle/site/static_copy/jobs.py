"""Keep the static copy fresh from the worker.

Each refresh is a process of its own, so that rendering pages neither slows the sending of alerts nor keeps memory.
"""

import logging
import subprocess
import sys
import time
from dataclasses import dataclass
from math import inf

from boucle.foundation.server.queries import static_copy
from boucle.site.static_copy import queries

logger = logging.getLogger("boucle.work")
COMMAND = (sys.executable, "-P", "-m", "config.cli", "export", "refresh")
POLL_SECONDS = 3
RETRY_SECONDS = 60
TIMEOUT_SECONDS = 3600


@dataclass
class Refresher:
    """Run the command when the alerts change, and `period` seconds after its last run. Never two runs at once."""

    arguments: tuple[str, ...]
    period: float
    rest_factor: float  # after a run, it rests this many times as long
    process: subprocess.Popen[bytes] | None = None
    fingerprint: str = ""  # of the alerts when the last run started
    started_at: float = 0
    rested_at: float = 0
    due_at: float = 0

    def poll(self, fingerprint: str, now: float) -> None:
        if self.process is not None:
            self._watch(self.process, now)
        is_due = fingerprint != self.fingerprint or now >= self.due_at
        if self.process is None and is_due and now >= self.rested_at:
            self.process = subprocess.Popen([*COMMAND, *self.arguments], stdout=subprocess.DEVNULL)
            self.fingerprint = fingerprint
            self.started_at = now

    def suspend(self) -> None:
        """End any run under way. The next poll starts one."""
        if self.process is not None:
            self.process.kill()
            self.process.wait()
            self.process = None
        self.due_at = 0

    def _watch(self, process: subprocess.Popen[bytes], now: float) -> None:
        duration = now - self.started_at
        if process.poll() is None:
            if duration > TIMEOUT_SECONDS:
                process.kill()
            return
        self.process = None
        self.rested_at = now + self.rest_factor * duration
        self.due_at = now + self.period
        if process.returncode:
            logger.warning("static copy failed", extra={"status": process.returncode})
            self.due_at = now + RETRY_SECONDS


# The whole site may take minutes, which an alert cannot wait for.
REFRESHERS = (Refresher(("--alerts",), period=inf, rest_factor=0), Refresher((), period=600, rest_factor=3))
# A restored server may have no copy to keep, and its proxy would then answer an outage with a bare error.
EMERGENCY_PAGE = Refresher(("--emergency-page",), period=inf, rest_factor=0)


def refresh_if_due() -> None:
    if static_copy.is_kept():
        for refresher in REFRESHERS:
            refresher.suspend()
        EMERGENCY_PAGE.poll("restored", time.monotonic())
        return
    fingerprint = queries.compute_alerts_fingerprint()
    for refresher in REFRESHERS:
        refresher.poll(fingerprint, time.monotonic())
