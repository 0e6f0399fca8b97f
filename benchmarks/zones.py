"""Benchmark the page of a zone's impact in a commune of 100,000 addresses.

python -m benchmarks.zones
"""

import itertools
import random
import shutil
import time
import uuid
from typing import Any

from benchmarks import ground
from benchmarks.room import create_room

STREETS, HOUSES = 2000, 50
REGISTERED, SUBSCRIBERS = 2000, 20_000
MISSPELT_SHARE = 0.1  # of the register; these addresses need the geocoder
MAX_SECONDS = 1.0
COMMUNE = "69266"
DRAWING = "45.752,4.862 45.752,4.89 45.775,4.9 45.78,4.865"
SYLLABLES = ("ba", "chi", "dor", "fel", "gan", "jou", "lam", "mir", "nus", "pol", "rey", "sau", "tig", "vex")

House = tuple[int, str, float, float]


def main() -> None:
    shutil.rmtree(ground.DATA_DIR / "zones", ignore_errors=True)
    ground.setup_database("zones")
    from django.test import Client

    room, houses = create_room(), list_houses()
    load_addresses(houses)
    seed_people(houses, REGISTERED, SUBSCRIBERS)
    client = Client()
    client.force_login(room.situation.activated_by)
    url, slowest = f"/room/{room.pk}/map/", 0.0
    client.get(url)  # staff come from this page
    named = "\n".join(house[1] for house in houses[: 5 * HOUSES : HOUSES])
    for label, fields in (("a drawing", {"drawing": DRAWING}), ("five streets", {"streets": named})):
        location = client.post(url, {"kind": "flood", "form_key": uuid.uuid4(), **fields})["Location"]
        durations = []
        for _run in range(3):
            started, cpu = time.perf_counter(), time.process_time()
            if client.get(location).status_code != 200:
                raise SystemExit("The page failed.")
            durations.append((time.perf_counter() - started, time.process_time() - cpu))
        print(f"{label}: " + ", ".join(f"{wall:.2f} s (CPU {cpu:.2f} s)" for wall, cpu in durations))
        slowest = max(slowest, max(durations)[0])
    if slowest > MAX_SECONDS:
        raise SystemExit(f"Over its limit of {MAX_SECONDS} s.")


def list_houses() -> list[House]:
    rng, houses = random.Random(ground.SEED), []
    for syllables in rng.sample(list(itertools.product(SYLLABLES, repeat=4)), STREETS):
        name, lat, lon = f"Rue {''.join(syllables).title()}", rng.uniform(45.75, 45.79), rng.uniform(4.86, 4.92)
        north, east = rng.uniform(-1e-4, 1e-4), rng.uniform(-1e-4, 1e-4)
        houses += [(number, name, lat + number * north, lon + number * east) for number in range(1, HOUSES + 1)]
    return houses


def load_addresses(houses: list[House]) -> None:
    from tests.factories import addresses

    addresses.load([(str(n), "", name, "69100", COMMUNE, "Villeurbanne", lat, lon) for n, name, lat, lon in houses])


def seed_people(houses: list[House], registered: int, subscribers: int) -> None:
    from boucle.during.crisis.models import AlertSubscriber
    from boucle.during.mutual_aid.models import RegisteredPerson
    from boucle.foundation.core import clock
    from boucle.foundation.lifecycle.models import Contact
    from boucle.foundation.territories.models import Territory

    rng, now, commune = random.Random(ground.SEED), clock.now(), Territory.objects.get(code=COMMUNE)
    contacts = Contact.objects.bulk_create(
        Contact(
            purpose="directory",
            name="Bench",
            phone="0639980000",
            street=f"{number} {name}{'e' * (rng.random() < MISSPELT_SHARE)}",
            consent_at=now,
            keep_until=now.date(),
        )
        for number, name, _lat, _lon in rng.sample(houses, registered)
    )
    RegisteredPerson.objects.bulk_create(
        RegisteredPerson(territory=commune, contact=contact, confirmed_on=now.date()) for contact in contacts
    )
    fields: dict[str, Any] = {"territory": commune, "channel": "sms", "created_at": now, "confirmed_at": now}
    AlertSubscriber.objects.bulk_create(
        AlertSubscriber(destination=f"+33639{index:06}", address=f"{number} {name}", lat=lat, lon=lon, **fields)
        for index, (number, name, lat, lon) in enumerate(rng.sample(houses, subscribers))
    )


if __name__ == "__main__":
    main()
