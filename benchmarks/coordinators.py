"""Benchmark coordinators' pages for a country, a region and a commune, on a large database.

python -m benchmarks.coordinators [100000]
"""

import statistics
import sys
import time
from functools import partial
from typing import Any

from benchmarks import figures, ground, profiles

MAX_MILLISECONDS = 200
REPEATS = 5
TERRITORY_CODES = ("FR", "FR-R84", "69266")
PAGES = {
    "dashboard": "/t/{}/dashboard/",
    "staff home": "/moderation/",
    "library": "/t/{}/library/",
    "lessons": "/t/{}/lessons/loop/",
}


def main() -> None:
    ground.setup_with_fiches(int(sys.argv[1]) if sys.argv[1:] else 100_000)
    from boucle.foundation.server.actions.statistics import refresh_statistics
    from boucle.foundation.territories.models import Territory

    refresh_statistics()  # as the worker does each hour
    Territory.objects.filter(code__in=TERRITORY_CODES).update(is_open=True)
    for territory in Territory.objects.filter(code__in=TERRITORY_CODES).order_by("-population"):
        client = _sign_in(territory)
        for name, page in PAGES.items():
            url = page.format(territory.slug)
            median = statistics.median(measure(client, url) for _ in range(REPEATS))
            if not figures.report(f"{name} of a {territory.level}", median, "ms", at_most=MAX_MILLISECONDS):
                profiles.profile_calls(url, [partial(client.get, url)])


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
    figures.run(main)
