"""Time the first SMS of two opposite orders among 100,000 subscribers, each of whom has their own address.

python -m benchmarks.order_sms

Each time starts when the approval is sent, so it includes the listing of the order's doors and people.
"""

import os
import time
from typing import Any

from benchmarks import figures, ground, sms, zones
from benchmarks.room import create_room

ORDERED_STREETS = 20


def main() -> None:
    ground.setup_with_territories("order_sms")
    from django.test import Client

    from tests import gateways

    room, houses = create_room(), zones.list_houses()
    zones.load_addresses(houses)
    zones.seed_people(houses, zones.REGISTERED, zones.SUBSCRIBERS)
    client = Client()
    client.force_login(room.situation.activated_by)
    streets = [house[1] for house in houses[:: zones.HOUSES]]
    with gateways.serve("brevo") as gateway:
        os.environ.update({f"BOUCLE_{name}": str(value) for name, value in gateway.settings.items()})
        with sms.run_worker() as worker:
            sms.wait_until_idle(worker.pid)
            for at, kind in enumerate(("evacuated", "confined")):
                _measure_order(client, room, gateway, kind, streets[at * ORDERED_STREETS :][:ORDERED_STREETS])
                sms.wait_until_idle(worker.pid)


def _measure_order(client: Any, room: Any, gateway: Any, kind: str, streets: list[str]) -> None:
    from boucle.during.crisis.models import AlertDispatch
    from tests.factories import orders

    draft = orders.draft_order(client, room, kind=kind, streets="\n".join(streets))
    earlier, started = len(gateway.times), time.monotonic()
    orders.approve(client, draft)
    sms.wait_for(AlertDispatch.objects.filter(alert=draft, finished_at__isnull=False).exists)
    figures.report(f"{kind}: all queued", time.monotonic() - started, "s", at_most=sms.MAX_QUEUE_SECONDS)
    figures.report(f"{kind}: first SMS", gateway.times[earlier] - started, "s", at_most=sms.MAX_FIRST_SECONDS)


if __name__ == "__main__":
    figures.run(main)
