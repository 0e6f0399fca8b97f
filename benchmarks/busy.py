"""Benchmark the list's p99 latency during a full export, compared with an idle server.

python -m benchmarks.busy [100000]
"""

import contextlib
import multiprocessing
import random
import sys
from collections.abc import Iterator

from benchmarks import figures, ground, lists, web

MAX_RATIO = 3.0
FORMATS = ("csv", "geojson")
REPEATS = 3


def main() -> None:
    ground.setup_with_fiches(int(sys.argv[1]) if sys.argv[1:] else 100_000)
    requests = [web.build_request(url) for url in lists.build_theme_urls(random.Random(1))]
    with web.run_server("config.wsgi:application", web.PORT) as port:
        web.run_load(port, requests[-50:], 1, 1.0)
        for export_format in FORMATS:
            idle = _measure_p99(port, requests)
            with _run_background_exports(port, export_format):
                busy = _measure_p99(port, requests)
            label = f"list during a {export_format} export, p99"
            figures.report(label, busy, "ms", baseline=idle, at_most=MAX_RATIO, relative=True)


def _measure_p99(port: int, requests: list[bytes]) -> float:
    """Return milliseconds on one connection; the best of several runs, since other load only adds time."""
    return min(web.run_load(port, requests, 1).p99 for _ in range(REPEATS))


@contextlib.contextmanager
def _run_background_exports(port: int, form: str) -> Iterator[None]:
    """Download full exports in a loop for the duration of the block."""
    process = multiprocessing.get_context("spawn").Process(target=_download_forever, args=(port, form), daemon=True)
    process.start()
    try:
        yield
    finally:
        process.terminate()
        process.join()


def _download_forever(port: int, form: str) -> None:
    number = 0
    while True:
        number += 1  # a new URL each time bypasses the cache
        connection = web.Connection(port)
        connection.send_request(web.build_request(f"/t/france/list/?format={form}&n={number}", Connection="close"))
        while connection.socket.recv(1 << 18):
            pass


if __name__ == "__main__":
    figures.run(main)
