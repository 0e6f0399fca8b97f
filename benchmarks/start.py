"""Benchmark the time from the serve command to the first page, on a site that has been started before.

python -m benchmarks.start
"""

import os
import statistics
import time

from benchmarks import figures, ground, web
from tests.journeys import servers

MAX_SECONDS = 1.0
REPEATS = 3


def main() -> None:
    ground.setup_database("start", fresh=True)
    servers.start(dict(os.environ), "--without-worker").stop()  # the first start collects static files
    median = statistics.median(_measure_start() for _ in range(REPEATS))
    figures.report("first page after the command", median, "s", at_most=MAX_SECONDS)


def _measure_start() -> float:
    started = time.perf_counter()
    server = servers.start(dict(os.environ), "--without-worker")
    try:
        web.fetch(int(server.address.rsplit(":", 1)[1]), "/")
        return time.perf_counter() - started
    finally:
        server.stop()


if __name__ == "__main__":
    figures.run(main)
