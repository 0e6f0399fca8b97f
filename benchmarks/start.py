"""Benchmark the time from the serve command to the first page, on a site that has been started before.

python -m benchmarks.start
"""

import os
import shutil
import statistics
import time

from benchmarks import ground, web
from tests.journeys import servers

MAX_SECONDS = 1.0
REPEATS = 3


def main() -> None:
    shutil.rmtree(ground.DATA_DIR / "start", ignore_errors=True)
    ground.setup_database("start")
    servers.start(dict(os.environ), "--without-worker").stop()  # the first start collects static files
    median = statistics.median(_measure_start() for _ in range(REPEATS))
    print(f"first page after the command: {median:.1f} s (goal {MAX_SECONDS:.0f} s)")
    if median > MAX_SECONDS:
        raise SystemExit("Too slow.")


def _measure_start() -> float:
    started = time.perf_counter()
    server = servers.start(dict(os.environ), "--without-worker")
    try:
        web.fetch(int(server.address.rsplit(":", 1)[1]), "/")
        return time.perf_counter() - started
    finally:
        server.stop()


if __name__ == "__main__":
    main()
