"""Benchmark the page of a zone's impact, and the address check, in a commune of 100,000 addresses.

python -m benchmarks.zones
"""

import itertools
import random
import statistics
import time
import uuid
from functools import partial
from typing import Any

from benchmarks import figures, ground
from benchmarks.room import create_room

STREETS, HOUSES = 2000, 50
REGISTERED, SUBSCRIBERS = 2000, 100_000
MISSPELT_SHARE = 0.1  # of the register; these addresses need the geocoder
MAX_SECONDS = 1.0
MAX_READ_MS = 5
ORDERED_STREETS, CHECKS, MAX_CHECK_MS = 60, 500, 20
COMMUNE = "69266"
DRAWING = "45.752,4.862 45.752,4.89 45.775,4.9 45.78,4.865"
SYLLABLES = ("ba", "chi", "dor", "fel", "gan", "jou", "lam", "mir", "nus", "pol", "rey", "sau", "tig", "vex")

House = tuple[int, str, float, float]


def main() -> None:
    ground.setup_with_territories("zones")
    from django.test import Client

    room, houses = create_room(), list_houses()
    load_addresses(houses)
    measure_reading(room.situation.territory, houses)
    seconds = seed_people(houses, REGISTERED, SUBSCRIBERS)
    figures.report(f"upgrade of {SUBSCRIBERS:,} subscribers", seconds, "s")
    client = Client()
    client.force_login(room.situation.activated_by)
    url = f"/room/{room.pk}/map/"
    client.get(url)  # staff come from this page
    named = "\n".join(house[1] for house in houses[: 5 * HOUSES : HOUSES])
    for label, fields in (("a drawing", {"drawing": DRAWING}), ("five streets", {"streets": named})):
        location = client.post(url, {"kind": "flood", "form_key": uuid.uuid4(), **fields})["Location"]
        runs = [figures.time_call(partial(client.get, location)) for _run in range(3)]
        if any(response.status_code != 200 for _, response in runs):
            raise SystemExit("The page failed.")
        figures.report(f"impact of {label}, slowest", max(seconds for seconds, _ in runs), "s", at_most=MAX_SECONDS)
    measure_address_check(room, houses)


def measure_reading(place: Any, houses: list[House]) -> None:
    """Each address is written in one of the ways that people use, and read alone, as a form does."""
    from boucle.foundation.territories.addresses import reader
    from tests.factories import spellings

    rng, times = random.Random(ground.SEED), []
    for number, name, _lat, _lon in rng.sample(houses, CHECKS):
        words = spellings.write(spellings.House(number, "", name, "69100", "Villeurbanne"), rng)
        started = time.process_time()
        reader.read_address(words, place)
        times.append((time.process_time() - started) * 1000)
    figures.report("reading an address, CPU, mean", statistics.mean(times), "ms", at_most=MAX_READ_MS)
    figures.report("reading an address, CPU, p99", statistics.quantiles(times, n=100)[-1], "ms")


def measure_address_check(room: Any, houses: list[House]) -> None:
    """Time the whole response under two orders. One address in ten is misspelt, and one in ten is unknown."""
    from django.test import Client

    from boucle.during.crisis.enums import ZoneKind
    from boucle.during.crisis.geometry import shapes
    from boucle.during.crisis.maps import actions

    user = room.situation.activated_by
    named = [house[1] for house in houses[: ORDERED_STREETS * HOUSES : HOUSES]]
    drawing, _is_crossed = shapes.parse_drawing(DRAWING, is_line=False)
    for draft in (
        actions.ZoneDraft(uuid.uuid4(), ZoneKind.EVACUATED, "Bench", named),
        actions.ZoneDraft(uuid.uuid4(), ZoneKind.CONFINED, "Bench", shape=drawing, is_drawn=True),
    ):
        actions.create_zone(room=room, user=user, draft=draft, is_public=False)
    client, url, times = Client(), "/t/villeurbanne/alerts/address/", []
    for index, (number, name, _lat, _lon) in enumerate(random.Random(ground.SEED).sample(houses, CHECKS)):
        address = {0: "chez moi", 1: f"{number} {name}e"}.get(index % 10, f"{number} {name}")
        started = time.process_time()
        if b"data-order" not in client.post(url, {"address": address}).content:
            raise SystemExit("The address check failed.")
        times.append((time.process_time() - started) * 1000)
    figures.report("address check, CPU, mean", statistics.mean(times[1:]), "ms", at_most=MAX_CHECK_MS)
    figures.report("address check, CPU, median", statistics.median(times), "ms", at_most=MAX_CHECK_MS)
    figures.report("address check, CPU, first after an order", times[0], "ms")


def list_houses() -> list[House]:
    rng, houses = random.Random(ground.SEED), []
    for syllables in rng.sample(list(itertools.product(SYLLABLES, repeat=4)), STREETS):
        name, lat, lon = f"Rue {''.join(syllables).title()}", rng.uniform(45.75, 45.79), rng.uniform(4.86, 4.92)
        north, east = rng.uniform(-1e-4, 1e-4), rng.uniform(-1e-4, 1e-4)
        houses += [(number, name, lat + number * north, lon + number * east) for number in range(1, HOUSES + 1)]
    return houses


def load_addresses(houses: list[House], code: str = COMMUNE) -> None:
    from tests.factories import addresses

    addresses.load([(str(n), "", name, "69100", code, "Villeurbanne", lat, lon) for n, name, lat, lon in houses])


def seed_people(houses: list[House], registered: int, subscribers: int, code: str = COMMUNE) -> float:
    """Insert them without keys, and return the seconds taken to give them theirs."""
    from boucle.during.crisis.models import AlertSubscriber
    from boucle.during.mutual_aid.models import RegisteredPerson
    from boucle.foundation.core import clock
    from boucle.foundation.lifecycle.models import Contact
    from boucle.foundation.territories.addresses import refresh
    from boucle.foundation.territories.models import Territory

    rng, now, commune = random.Random(ground.SEED), clock.now(), Territory.objects.get(code=code)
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
    return figures.time_call(refresh.read_missing)[0]


if __name__ == "__main__":
    figures.run(main)
