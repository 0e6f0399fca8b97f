"""Estimate what this server holds after an alert, from a fraction of a second of typical work.

The constants were fitted to `benchmarks.after_alert`: see "Size a server for the rush" in benchmarks/README.md.
"""

import os
import statistics
import tempfile
import time
from contextlib import suppress
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path

from django.conf import settings
from django.db import connection
from django.template import Context, Engine

from boucle.foundation.core import clock
from boucle.foundation.server.models import Failure
from boucle.foundation.territories.models import Territory

ROUNDS = 7
SAMPLE_TEMPLATE = (
    '{% for row in rows %}{% if row %}<a href="{{ row.route }}">{{ row|title }}</a>{% endif %}{% endfor %}'
)
# Costs are processor time, as multiples of `_time_sample`.
FORM_COST = 2.5  # of one form, with the worker's part
FIXED_COST = 42.0  # of one second of readers, staff and SMS
LOCKED_SHARE = 0.3  # of a form's time, during which SQLite lets nobody else write
MAX_USED_PROCESSORS = 5  # `boucle serve` starts at most four web processes, and a worker
RESIDENTS_PER_FORM = 3000  # for each form a second: one resident in five writes within ten minutes
CPU_QUOTA_FILE = Path("/sys/fs/cgroup/cpu.max")  # of a container


@dataclass(frozen=True)
class Measure:
    processors: float
    sample_seconds: float  # of processor time
    sync_seconds: float | None  # to save to SQLite's disk, or None with PostgreSQL

    @property
    def processor_rate(self) -> float:
        samples = min(self.processors, MAX_USED_PROCESSORS) / self.sample_seconds
        # On a small server, staff pages reload less often, and so leave forms a share.
        return max(samples - FIXED_COST, samples / 3) / FORM_COST

    @property
    def disk_rate(self) -> float:
        if self.sync_seconds is None:
            return float("inf")
        return 1 / (self.sync_seconds + LOCKED_SHARE * FORM_COST * self.sample_seconds)

    @property
    def forms_per_second(self) -> int:
        return max(1, int(min(self.processor_rate, self.disk_rate)))

    @property
    def residents(self) -> int:
        return self.forms_per_second * RESIDENTS_PER_FORM

    @property
    def needs_several_servers(self) -> bool:
        """Whether more processors would not help."""
        return self.disk_rate < self.processor_rate or self.processors >= MAX_USED_PROCESSORS


@dataclass(frozen=True)
class Estimate:
    measure: Measure
    largest: Territory | None  # of the open territories whose population is known

    @property
    def is_short(self) -> bool:
        return self.largest is not None and (self.largest.population or 0) > self.measure.residents


def estimate() -> Estimate:
    largest = Territory.objects.open().exclude(population=None).order_by("-population").first()
    return Estimate(_measure_once(clock.now().strftime("%F %H")), largest)


@lru_cache(maxsize=1)
def _measure_once(hour: str) -> Measure:
    return measure()


def measure() -> Measure:
    sample_seconds = min(_time_sample() for _round in range(ROUNDS))  # other work only ever adds time
    return Measure(count_processors(), sample_seconds, _time_sync() if connection.vendor == "sqlite" else None)


def count_processors() -> float:
    count: float = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    with suppress(OSError, ValueError):  # no such file, or its quota is "max"
        quota, period = map(int, CPU_QUOTA_FILE.read_text().split())
        count = min(count, quota / period)
    return count


def _time_sample() -> float:
    """Build queries and render a template, as a request does. Waiting for a busy processor is not counted."""
    started = time.thread_time()
    rows = [Failure(route=f"/room/{number}/", count=number) for number in range(300)]
    Engine().from_string(SAMPLE_TEMPLATE).render(Context({"rows": rows}))
    for row in rows[:50]:
        Failure.objects.filter(route=row.route, count__gt=0).exclude(error="").query.sql_with_params()
    return time.thread_time() - started


def _time_sync() -> float | None:
    """Return None if the disk cannot be written, which has its own finding."""
    times = []
    with suppress(OSError), tempfile.TemporaryFile(dir=settings.DATA, buffering=0) as file:
        for _round in range(ROUNDS):
            started = time.monotonic()
            file.write(bytes(16_384))
            os.fsync(file.fileno())
            times.append(time.monotonic() - started)
    return statistics.median(times) if times else None
