"""Benchmark coordinators' pages for a country, a region and a commune, on a large database.

python -m benchmarks.coordinators [100000]
"""

import statistics
import sys
import time
from functools import partial
from typing import Any

from benchmarks import ground, profiles

MAX_MILLISECONDS = 200
REPEATS = 5
TERRITORY_CODES = ("FR", "FR-R84", "69266")
PAGES = ("/t/{}/dashboard/", "/moderation/", "/t/{}/library/", "/t/{}/lessons/loop/")


def main() -> None:
    ground.setup_with_fiches(int(sys.argv[1]) if sys.argv[1:] else 100_000)
    from boucle.foundation.server.actions.statistics import refresh_statistics
    from boucle.foundation.territories.models import Territory

    refresh_statistics()  # as the worker does each hour
    Territory.objects.filter(code__in=TERRITORY_CODES).update(is_open=True)
    worst = 0.0
    for territory in Territory.objects.filter(code__in=TERRITORY_CODES).order_by("-population"):
        client = _sign_in(territory)
        for page in PAGES:
            median = statistics.median(measure(client, page.format(territory.slug)) for _ in range(REPEATS))
            worst = max(worst, median)
            verdict = "met" if median <= MAX_MILLISECONDS else "MISSED"
            print(f"{territory.name:24} {page:24} {median:6.0f} ms (target {MAX_MILLISECONDS}): {verdict}")
            if median > MAX_MILLISECONDS:
                profiles.profile_calls(page.format(territory.slug), [partial(client.get, page.format(territory.slug))])
    if worst > MAX_MILLISECONDS:
        raise SystemExit(f"A page takes more than {MAX_MILLISECONDS} ms.")


def _sign_in(territory: Any) -> Any:
    """Return a test client signed in as the territory's coordinator."""
    from django.test import Client

    from boucle.foundation.accounts.models import Scope, User

    user, _ = User.objects.get_or_create(email=f"{territory.slug}@example.org", defaults={"name": territory.name})
    Scope.objects.get_or_create(user=user, territory=territory, post="coordinator", defaults={"can_decide": True})
    client = Client(HTTP_HOST="localhost")
    client.force_login(user)
    return client


def measure(client: Any, url: str) -> float:
    """Return the response time in milliseconds."""
    started = time.perf_counter()
    response = client.get(url)
    assert response.status_code == 200, (url, response.status_code)
    return (time.perf_counter() - started) * 1000


if __name__ == "__main__":
    main()
