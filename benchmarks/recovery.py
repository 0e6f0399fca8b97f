"""Benchmark the lists and the export of a recovery that has 5,000 files.

python -m benchmarks recovery
"""

import statistics
import time

from benchmarks import figures, ground

FILES = 5000
# Name, path, runs, limit in milliseconds.
PAGES = (
    ("files to rehouse", "", 15, 100),
    ("files to check, page 100", "?tab=check&page=100", 15, 100),
    ("export", "victims.xlsx", 3, 5000),
)


def main() -> None:
    ground.setup_database("recovery", fresh=True)
    from django.db import transaction
    from django.test import Client

    from tests.factories import accounts, contributions, recovery

    town = contributions.commune()
    user = accounts.coordinator(town)
    started = recovery.start(recovery.crisis(town), user)
    with transaction.atomic():
        for number in range(FILES):
            lodging = "home" if number % 10 else "shelter"
            recovery.file(started, name=f"Nom{number}", street=f"{number} rue Basse", lodging=lodging)
    client = Client()
    client.force_login(user)
    for name, path, runs, limit in PAGES:
        times = []
        for _run in range(runs):
            start = time.perf_counter()
            if client.get(f"/rooms/recovery/{started.pk}/{path}").status_code != 200:
                raise SystemExit("The page was not served.")
            times.append(1000 * (time.perf_counter() - start))
        figures.report(f"{name}, median", statistics.median(times), "ms", at_most=limit)


if __name__ == "__main__":
    figures.run(main)
