"""Measure the standby laptop, with a real site and a real laptop process.

python -m benchmarks.standby speed [fiches] [log lines]
python -m benchmarks.standby outages [seeds] [first seed]
"""

import contextlib
import gzip
import os
import re
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from benchmarks import figures, ground

SLOW_LINK = 20_000  # bytes a second
KILL_RATE = 0.05


@contextlib.contextmanager
def run_town(fiches: int) -> Iterator[Any]:
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "site").mkdir()
        ground.setup_with_fiches(fiches) if fiches else ground.setup_database("standby")
        from django.db import connection

        from boucle.foundation.server.backups import sqlite
        from tests.journeys import servers
        from tests.standby import simulation

        with servers.own_database(folder / "site") as environment:
            if fiches and connection.vendor == "sqlite":
                sqlite.dump_database(folder / "site", [])
            with simulation.run_town(folder, environment) as town:
                yield town


def measure(label: str, run: Callable[[], object], target: float) -> None:
    figures.report(label, figures.time_call(run)[0], "s", at_most=target)


def measure_speed(fiches: int = 100_000, lines: int = 10_000) -> None:
    with run_town(fiches) as town:
        town.open_crisis()

        def copy_first() -> None:
            town.pair()
            while not town.state["copy"]:
                assert not town.state["error"], town.state["error"]
                time.sleep(0.1)

        measure(f"first copy of {fiches:,} fiches", copy_first, 120)
        figures.report("its size", town.link.transferred / 1e6, "MB")
        town.press("synchronize")
        town.operate(town.site, "write_line")
        town.link.transferred = 0
        measure("refresh after one change", lambda: town.press("synchronize"), 300)
        figures.report("its size", town.link.transferred / 1e3, "kB", at_most=1000)
        measure("takeover", lambda: town.press("take_over"), 10)
        town.press("sign_in", member=str(town.mayor))
        weight = weigh_page(town, f"/room/{town.room}/")
        figures.report("first page, computed at 20 kB/s", weight / SLOW_LINK, "s", at_most=3)
        town.operate(town.site, "take_call")
        measure("exchange of one call", town.exchange, 40)
        town.facts = town.laptop.call("operate", "write_lines", town.room, f"Ligne {lines}", 0)
        town.link.fault = ""
        measure(f"hand-back of {lines:,} log lines", lambda: town.press("hand_back"), 300)
        assert town.state["mode"] == "standby" and town.list_violations() == []


def weigh_page(town: Any, path: str) -> int:
    page = town.laptop.read(path)
    styles = [town.laptop.read(href) for href in re.findall(r'rel="stylesheet" href="([^"]+)"', page)]
    return sum(len(gzip.compress(each.encode())) for each in (page, *styles))


def simulate_outages(seeds: int = 200, first: int = 0) -> None:
    failed = 0
    with run_town(0) as town:
        town.pair()
        for seed in range(first, first + seeds):
            started = time.monotonic()
            violations = town.run_outage(seed, kill_rate=KILL_RATE)
            failed += bool(violations)
            outcome = f"{violations or 'ok'} in {time.monotonic() - started:.0f} s"
            print(f"seed {seed}: {outcome}; so far {failed} failed, {dict(town.totals)}", file=sys.stderr)
    figures.report(f"of {seeds} outages, with a violation", failed, at_most=0)


if __name__ == "__main__":
    os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
    run = simulate_outages if sys.argv[1:2] == ["outages"] else measure_speed
    figures.run(lambda: run(*map(int, sys.argv[2:])))
