"""Run the same queries on 10,000 fiches and on more: the median may at most double.

python -m benchmarks.growth [10000 100000 1000000]
"""

import json
import os
import statistics
import subprocess
import sys
import time
from collections.abc import Callable
from random import Random
from typing import TYPE_CHECKING

from benchmarks import ground, lists

if TYPE_CHECKING:
    from django.http import HttpRequest

MAX_RATIO = 2.0
REQUEST_COUNT = 400
REPEATS = 3  # the best median counts: other load only adds time


def main() -> None:
    sizes = [int(size) for size in sys.argv[1:]] or [10_000, 100_000, 1_000_000]
    figures: dict[int, dict[str, float]] = {}
    for _ in range(REPEATS):
        for size in sizes:  # interleaved, so that other load affects all sizes alike
            found = _measure_in_subprocess(size)
            figures[size] = {name: min(time, figures.get(size, found)[name]) for name, time in found.items()}
    passed = True
    for name, first in figures[sizes[0]].items():
        ratios = {size: figures[size][name] / first for size in sizes[1:]}
        passed = passed and all(ratio <= MAX_RATIO for ratio in ratios.values())
        summary = "  ".join(f"×{ratio:.2f} at {size:,}" for size, ratio in ratios.items())
        print(f"{name:24} {first:6.2f} ms at {sizes[0]:,}  {summary}  (at most ×{MAX_RATIO:.0f})")
    if not passed:
        raise SystemExit("A path grows too fast.")


def _measure_in_subprocess(size: int) -> dict[str, float]:
    """Return median milliseconds by scenario. Each size needs its own process to open its own database."""
    command = [sys.executable, "-m", "benchmarks.growth", "--one", str(size)]
    process = subprocess.run(command, env=os.environ, check=True, stdout=subprocess.PIPE, text=True)
    return dict(json.loads(process.stdout.splitlines()[-1]))


def _measure_size(size: int) -> dict[str, float]:
    ground.setup_with_fiches(size)
    from django.test import RequestFactory

    requests = RequestFactory()
    found = {}
    for name, make in SCENARIOS.items():
        prepared = [requests.get(url) for url in make(Random(1))[:REQUEST_COUNT]]
        found[name] = min(_measure_median(prepared) for _ in range(REPEATS))
    return found


def _measure_median(prepared: "list[HttpRequest]") -> float:
    """Time whole responses: URL parsing, querying, counting and JSON serialisation."""
    from boucle.during.initiatives.views.listing import fiche_list

    times = []
    for request in prepared:
        started = time.perf_counter()
        fiche_list(request, slug=request.path.split("/")[2])
        times.append((time.perf_counter() - started) * 1000)
    return statistics.median(times)


def _widen_to_country(make: Callable[[Random], list[str]]) -> Callable[[Random], list[str]]:
    """Send the same queries to the whole country, where the most rows match."""

    def addresses(rng: Random) -> list[str]:
        return ["/t/france/list/?" + url.partition("?")[2] for url in make(rng)]

    return addresses


SCENARIOS = {
    "list, a theme": lists.build_theme_urls,
    "list, a box": lists.build_bbox_urls,
    "words, a town": lists.build_search_urls,
    "words, the country": _widen_to_country(lists.build_search_urls),
}

if __name__ == "__main__":
    if sys.argv[1:2] == ["--one"]:
        print(json.dumps(_measure_size(int(sys.argv[2]))))
    else:
        main()
