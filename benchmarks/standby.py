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

from benchmarks import ground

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


def measure(label: str, run: Callable[[], object], target: float) -> bool:
    started = time.monotonic()
    run()
    print(f"{label}: {(seconds := time.monotonic() - started):.1f} s (target {target} s)", flush=True)
    return seconds <= target


def measure_speed(fiches: int = 100_000, lines: int = 10_000) -> bool:
    with run_town(fiches) as town:
        town.open_crisis()

        def copy_first() -> None:
            town.pair()
            while not town.state["copy"]:
                assert not town.state["error"], town.state["error"]
                time.sleep(0.1)

        met = [measure(f"first copy of {fiches} fiches", copy_first, 120)]
        print(f"  {town.link.transferred / 1e6:.1f} MB", flush=True)
        town.press("synchronize")
        town.operate(town.site, "write_line")
        town.link.transferred = 0
        measure("refresh after one change", lambda: town.press("synchronize"), 300)
        print(f"  {town.link.transferred / 1e3:.0f} kB both ways (target 1,000 kB)", flush=True)
        met += [town.link.transferred < 1e6, measure("takeover", lambda: town.press("take_over"), 10)]
        town.press("sign_in", member=str(town.mayor))
        weight = weigh_page(town, f"/room/{town.room}/")
        print(f"first crisis page and its styles: {weight / 1e3:.0f} kB gzipped, {weight / SLOW_LINK:.1f} s at 20 kB/s")
        town.operate(town.site, "take_call")
        met.append(measure("exchange of one call", town.exchange, 40))
        town.facts = town.laptop.call("operate", "write_lines", town.room, f"Ligne {lines}", 0)
        town.link.fault = ""
        met.append(measure(f"hand-back of {lines} log lines, and refresh", lambda: town.press("hand_back"), 300))
        assert town.state["mode"] == "standby" and town.list_violations() == []
        return all(met)


def weigh_page(town: Any, path: str) -> int:
    page = town.laptop.read(path)
    styles = [town.laptop.read(href) for href in re.findall(r'rel="stylesheet" href="([^"]+)"', page)]
    return sum(len(gzip.compress(each.encode())) for each in (page, *styles))


def simulate_outages(seeds: int = 200, first: int = 0) -> bool:
    failed = 0
    with run_town(0) as town:
        town.pair()
        for seed in range(first, first + seeds):
            started = time.monotonic()
            violations = town.run_outage(seed, kill_rate=KILL_RATE)
            failed += bool(violations)
            outcome = f"{violations or 'ok'} in {time.monotonic() - started:.0f} s"
            print(f"seed {seed}: {outcome}; so far {failed} failed, {dict(town.totals)}", flush=True)
    return not failed


if __name__ == "__main__":
    os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
    run = measure_speed if sys.argv[1] == "speed" else simulate_outages
    sys.exit(0 if run(*map(int, sys.argv[2:])) else 1)
