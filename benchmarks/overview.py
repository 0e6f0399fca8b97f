"""Benchmark the processor time of an overview's reload, with 100 and then 18,000 open items.

python -m benchmarks.overview

Of ten items, six are unread signals, one is an urgent signal, and three are households in difficulty. The crisis also
lists as many doors as items.
"""

import statistics
import time
from collections.abc import Callable
from datetime import timedelta
from functools import partial
from typing import Any

from benchmarks import figures, ground

SMALL, LARGE = 100, 18_000
RUNS = 21
STATUSES = ("help", "transport", "refuses")
MAX_RELOAD_MS, MAX_SHARED_MS, MAX_GROWTH = 40, 5, 1.5


def main() -> None:
    ground.setup_with_territories("overview")
    from django.conf import settings
    from django.test import Client

    from boucle.during.crisis import actions
    from boucle.foundation.territories import actions as territories_actions
    from boucle.foundation.territories import queries
    from tests.factories import accounts, situations

    settings.OUTAGE_CHECK_SECONDS = None  # no worker runs, and the page would say so
    commune = territories_actions.open_territory(territory=queries.list_communes(queries.find_by_code("FR-30"))[0])
    user = accounts.coordinator(commune)
    room = actions.get_or_create_room(situations.situation(commune, by=user))
    client = Client()
    client.force_login(user)
    reload = partial(client.get, f"/room/{room.pk}/?part=1")
    _add_items(room, range(SMALL))
    small = _measure_cpu(reload)
    figures.report(f"overview's reload, {SMALL} items, CPU", small, "ms", at_most=MAX_RELOAD_MS)
    _add_items(room, range(SMALL, LARGE))
    figures.report(
        f"with {LARGE:,} items", _measure_cpu(reload), "ms", baseline=small, at_most=MAX_GROWTH, relative=True
    )
    shared = _measure_cpu(partial(reload, headers={"Live-Reload": "1"}))
    figures.report("already rendered", shared, "ms", at_most=MAX_SHARED_MS)
    figures.report("its map", _measure_cpu(partial(client.get, f"/room/{room.pk}/?part=map")), "ms")


def _add_items(room: Any, numbers: range) -> None:
    from django.db import transaction

    from boucle.during.cases.enums import CaseOrigin
    from boucle.during.cases.models import Case, identify
    from boucle.during.crisis.enums import Urgency
    from boucle.during.crisis.models import Signal
    from boucle.foundation.core import clock

    place = room.situation.territory
    signals, cases = [], []
    for number in numbers:
        at = clock.now() - timedelta(seconds=number)
        listed = {"situation": room.situation, "territory": place, "instruction": "leave", "status_at": at}
        cases.append(Case(**identify(CaseOrigin.ADDRESS, number), kind="address", size=0, headcount=0, **listed))
        turn = number % 10
        if turn < len(STATUSES):
            name = f"Foyer {number}"
            cases.append(
                Case(**identify(CaseOrigin.STAFF, number), kind="household", name=name, status=STATUSES[turn], **listed)
            )
        else:
            dates = {"first_at": at, "last_at": at, "unread_since": at, "attention_at": at}
            urgency = Urgency.HIGH if turn == len(STATUSES) else Urgency.LOW
            signals.append(Signal(room=room, title="Cave", urgency=urgency, lat=place.lat, lon=place.lon, **dates))
    with transaction.atomic():
        Case.objects.bulk_create(cases, batch_size=ground.BATCH_SIZE)
        Signal.objects.bulk_create(signals, batch_size=ground.BATCH_SIZE)


def _measure_cpu(get: Callable[[], Any]) -> float:
    """Return the median time of a request, in ms, after one that warms up."""
    if get().status_code != 200:
        raise SystemExit("A page failed.")
    times = []
    for _run in range(RUNS):
        started = time.process_time()
        get()
        times.append((time.process_time() - started) * 1000)
    return statistics.median(times)


if __name__ == "__main__":
    figures.run(main)
