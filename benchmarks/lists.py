"""Benchmark JSON lists (by theme, by bounding box) and text search against the same SQL served by the baseline.

python -m benchmarks.lists [number of fiches]
"""

import random
import sys
from collections.abc import Callable, Iterable
from typing import Any
from urllib.parse import quote

from benchmarks import figures, ground, web

MIN_DISTINCT_RATIO, MIN_REPEATED_RATIO = 1 / 2, 1 / 3
MAX_URLS = 3000  # enough that a run of distinct requests does not repeat one


def main() -> None:
    ground.setup_with_fiches(int(sys.argv[1]) if sys.argv[1:] else 100_000)
    rng = random.Random(1)
    urls = {name: make(rng) for name, make in SCENARIOS.items()}
    baseline = {"statements": {url: _record_list_statements(url) for each in urls.values() for url in each}}
    requests = {name: [web.build_request(url) for url in each] for name, each in urls.items()}
    with web.run_both_servers(baseline, **web.NO_PAGE_CACHE) as ports:
        for name, each in requests.items():
            web.compare_servers(name, ports, each, MIN_DISTINCT_RATIO)
    repeated = [request for each in requests.values() for request in each[:20]]
    with web.run_both_servers(baseline) as ports:
        web.compare_servers("repeated URLs", ports, repeated, MIN_REPEATED_RATIO)


def _record_list_statements(url: str) -> list[tuple[str, list[Any]]]:
    from django.test import RequestFactory

    from boucle.during.initiatives.views.listing import fiche_list

    return record_statements(lambda: fiche_list(RequestFactory().get(url), slug=url.split("/")[2]))


def record_statements(call: Callable[[], object]) -> list[tuple[str, list[Any]]]:
    """Return the statements that a call runs, in the driver's parameter style."""
    from django.db import connection

    found: list[tuple[str, list[Any]]] = []

    def capture(execute: Callable[..., Any], sql: str, params: Any, many: bool, context: Any) -> Any:
        driver = sql if connection.vendor == "postgresql" else sql.replace("%s", "?").replace("%%", "%")
        found.append((driver, list(params or [])))
        return execute(sql, params, many, context)

    with connection.execute_wrapper(capture):
        call()
    return found


def _open_largest_territories(*levels: str) -> list[Any]:
    """Open and return the most populous territories of these levels, whose lists fill a page."""
    from boucle.foundation.territories.models import Territory

    rows = Territory.objects.filter(level__in=levels, country="FR")
    if "commune" in levels:
        rows = rows.filter(lat__isnull=False)
    chosen = list(rows.order_by("-population", "code")[:100])
    Territory.objects.filter(pk__in=[territory.pk for territory in chosen]).update(is_open=True)
    return chosen


def build_theme_urls(rng: random.Random) -> list[str]:
    from boucle.foundation.situations.models import Theme

    slugs = list(Theme.objects.filter(parent=None).order_by("slug").values_list("slug", flat=True))
    large = _open_largest_territories("region", "country")[:14]
    pairs: Iterable[tuple[Any, str]] = [(territory, slug) for territory in large for slug in slugs]
    numbers = range(15)  # an unused parameter makes distinct URLs with the same statements
    found = [f"/t/{territory.slug}/list/?format=json&theme={slug}&n={n}" for territory, slug in pairs for n in numbers]
    return sample_urls(rng, found)


def build_search_urls(rng: random.Random) -> list[str]:
    words = "soupe couvertures téléphone enfants électrogène eau vélos batteries repas bois samedi infirmière".split()
    found = [
        f"/t/{town.slug}/list/?format=json&q={quote(f'{first} {second}')}"
        for town in _open_largest_territories("region", "department")
        for first, second in (rng.sample(words, 2) for _ in range(30))
    ]
    return sample_urls(rng, found)


def build_bbox_urls(rng: random.Random) -> list[str]:
    found = []
    for town in _open_largest_territories("commune") * 30:
        lat, lon = town.lat + rng.gauss(0, 0.2), town.lon + rng.gauss(0, 0.2)
        zone = f"{lon - 0.4:.5f},{lat - 0.3:.5f},{lon + 0.4:.5f},{lat + 0.3:.5f}"
        found.append(f"/t/france/list/?format=json&zone={zone}")
    return sample_urls(rng, found)


def sample_urls(rng: random.Random, urls: list[str]) -> list[str]:
    unique = sorted(set(urls))
    rng.shuffle(unique)
    return unique[:MAX_URLS]


SCENARIOS = {"by theme": build_theme_urls, "by map box": build_bbox_urls, "by words": build_search_urls}

if __name__ == "__main__":
    figures.run(main)
