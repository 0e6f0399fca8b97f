"""Benchmark fiche pages, map clusters and 304 responses against the same bytes served from memory.

python -m benchmarks.pages [number of fiches]
"""

import base64
import random
import sys
import time

from benchmarks import figures, ground, web

MIN_RATIO, MIN_RATIO_304 = 1 / 3, 1 / 2
PAGE_COUNT = 40  # distinct pages being read at the same time


def main() -> None:
    ground.setup_with_fiches(int(sys.argv[1]) if sys.argv[1:] else 100_000)
    rng = random.Random(2)
    measure("cached fiche", _build_fiche_urls(rng))
    measure("cached map", _build_cluster_urls(rng))


def measure(name: str, urls: list[str]) -> None:
    with web.run_server("config.wsgi:application", web.PORT + 2) as port:
        responses = {url: web.fetch(port, url) for url in urls}
    uncached = [url for url, (status, headers, _) in responses.items() if status != 200 or "etag" not in headers]
    if uncached:
        raise SystemExit(f"Not a cached page: {uncached[0]} ({responses[uncached[0]][0]})")
    canned = {
        url: (headers["etag"], base64.b64encode(body).decode(), list(headers.items()))
        for url, (_, headers, body) in responses.items()
    }
    with web.run_both_servers({"answers": canned}) as ports:
        _wait_for_cache_window()
        for url in canned:
            web.fetch(ports[0], url)
        web.compare_servers(name, ports, [web.build_request(url) for url in canned], MIN_RATIO)
        conditional = [web.build_request(url, **{"If-None-Match": etag}) for url, (etag, _, _) in canned.items()]
        web.compare_servers(f"{name}, 304", ports, conditional, MIN_RATIO_304)


def _wait_for_cache_window() -> None:
    """Cached pages expire on the minute, so wait until enough of a minute remains to measure cache hits only."""
    while time.time() % 60 > 60 - 10 * web.SECONDS and web.SECONDS < 6:
        time.sleep(0.2)


def _build_fiche_urls(rng: random.Random) -> list[str]:
    from boucle.foundation.lifecycle.models import Contribution

    references = list(Contribution.objects.order_by("pk").values_list("reference", flat=True)[: 10 * PAGE_COUNT])
    return [f"/f/{reference}/" for reference in rng.sample(references, PAGE_COUNT)]


def _build_cluster_urls(rng: random.Random) -> list[str]:
    found = []
    for zoom in (5, 8, 11, 14):
        width = 360 / 2**zoom * 3
        for _ in range(PAGE_COUNT // 4):
            west, south = 4.83 + rng.gauss(0, 1), 45.76 + rng.gauss(0, 1)
            box = f"{west:.4f},{south:.4f},{west + width:.4f},{min(south + width * 0.7, 85):.4f}"
            found.append(f"/t/france/clusters/?z={zoom}&box={box}")
    return found


if __name__ == "__main__":
    figures.run(main)
