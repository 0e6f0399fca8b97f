"""Benchmark the evacuation of 20,000 addresses by 30 teams: the order, the list, and a door's mark on 50 boards.

python -m benchmarks.evacuation
"""

import re
import statistics
import time
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import Any

from benchmarks import figures, ground, room, web, zones

ADDRESSES, TEAMS, REGISTERED, SUBSCRIBERS = 20_000, 30, 400, 4000
DRAWING = "45.74,4.85 45.74,4.93 45.80,4.93 45.80,4.85"
MAX_ORDER_MS, MAX_LIST_MS, MAX_SEARCH_MS = 2000, 100, 200
ANSWERS, MAX_LOCK_MS = 30, 5
QUERIES = ("bench", "N'Diaye", "1 rue Chibaganchi")  # many matches, none, and an address
MARK_INTERVAL = 2.0  # seconds: each team marks a door a minute
EVENT = re.compile(rb"id: (\d+)\n")


@dataclass
class DoorBoard(room.Board):
    first: int = 0  # the event number before the first mark; each mark sends one event

    def read_events(self, body: bytes, written: list[float], now: float) -> None:
        for event in EVENT.findall(body):
            if int(event) > self.heard:
                self.heard, at = int(event), written[int(event) - self.first - 1]
                self.awaited.append((self.heard, at))
                self.entry_delays.append(now - at)


class DoorSimulation(room.Simulation):
    def __init__(self, port: int, crisis: Any, headers: dict[str, str], doors: list[str]) -> None:
        super().__init__(port, crisis, headers, MARK_INTERVAL)
        self.boards = [DoorBoard(each.heard, each.shown, first=each.heard) for each in self.boards]
        self.doors = doors

    def build_write(self) -> bytes:
        body = b"status=left"
        more = {"Content-Type": "application/x-www-form-urlencoded", "Content-Length": str(len(body))}
        return web.build_request(self.doors[len(self.written)], **more).replace(b"GET ", b"POST ", 1) + body


def main() -> None:
    ground.setup_with_territories("evacuation")
    from django.test import Client

    crisis, houses, client = room.create_room(), zones.list_houses()[:ADDRESSES], Client()
    zones.load_addresses(houses)
    zones.seed_people(houses, REGISTERED, SUBSCRIBERS)
    client.force_login(crisis.situation.activated_by)
    base = f"/room/{crisis.pk}/"
    order = _time(_draft_order(client, crisis))
    figures.report(f"order listing {crisis.situation.held_cases.count():,} entries", order, "ms", at_most=MAX_ORDER_MS)
    doors = form_teams(crisis, crisis.situation.activated_by)
    median = statistics.median(_time(partial(client.get, f"{base}people/")) for _run in range(9))
    figures.report("list of people", median, "ms", at_most=MAX_LIST_MS)
    searches = [partial(client.post, f"{base}people/", {"query": each}) for each in QUERIES * 3]
    figures.report("search of that list", statistics.median(map(_time, searches)), "ms", at_most=MAX_SEARCH_MS)
    _time_answers(crisis)
    headers = {"Cookie": f"sessionid={client.session.session_key}", "Accept-Encoding": "gzip"}
    with web.run_site() as port:
        room.warm_up(port, web.build_request(f"{base}?part=1", **headers))
        delay = room.measure_delays(DoorSimulation(port, crisis, headers, doors))[1]
    figures.report(f"a door's mark on {room.BOARDS} boards, p99", delay, "ms", at_most=room.MAX_P99_MS)


def _draft_order(client: Any, crisis: Any) -> Callable[[], Any]:
    """Draft the order, show who is inside, and return the request that approves it."""
    from boucle.during.crisis.alerts import initial_data

    fields = initial_data.build_blank_initial(crisis) | {"kind": "evacuated", "event": "flood", "to": "polygon"}
    page = client.post(f"/room/{crisis.pk}/map/order/", fields | {"polygon": DRAWING}).url
    figures.report("who is inside, before approval", _time(partial(client.get, page)), "ms")
    return partial(client.post, f"{page}decide/", {"seen": crisis.alerts.get().written_at, "override_reason": "bench"})


def _time_answers(crisis: Any) -> None:
    """Time "we are safe" as the released form sends it, and the part of that time spent under the write lock."""
    from django.db import connection, transaction
    from django.test import Client

    from boucle.during.crisis.people.actions import mentions

    held: list[float] = []

    def watch(execute: Callable[..., Any], sql: str, *rest: Any) -> Any:
        if connection.in_atomic_block and not connection.run_on_commit:
            started = time.perf_counter()
            transaction.on_commit(lambda: held.append((time.perf_counter() - started) * 1000))
        return execute(sql, *rest)

    homes = list(crisis.situation.held_cases.filter(kind="address").values_list("address", flat=True)[:ANSWERS])
    send = partial(Client().post, f"/t/{crisis.situation.territory.slug}/evacuation/")
    times, locks = [], []
    for number, home in enumerate(homes):
        with connection.execute_wrapper(watch):
            times.append(_time(partial(send, {"status": "left", "name": f"Foyer{number}", "size": 3, "address": home})))
        locks.append(sum(held))
        held.clear()
    figures.report("“we are safe”", statistics.median(times), "ms")
    figures.report("of which under the write lock", statistics.median(locks), "ms", at_most=MAX_LOCK_MS)
    started = time.perf_counter()
    mentions.catch_up()
    figures.report("the worker's share of each", (time.perf_counter() - started) * 1000 / ANSWERS, "ms")


def _time(request: Callable[[], Any]) -> float:
    started = time.perf_counter()
    if request().status_code not in (200, 302):
        raise SystemExit("A page failed.")
    return (time.perf_counter() - started) * 1000


def form_teams(crisis: Any, user: Any) -> list[str]:
    """Share the streets between the teams, and return the URLs of some doors, each team's in turn."""
    from boucle.during.cases import queries
    from boucle.during.crisis.teams.actions import teams

    streets = [each["street"] for each in queries.list_streets(crisis.situation)]
    urls = []
    for number in range(min(TEAMS, len(streets))):
        team = teams.assign_streets(room=crisis, user=user, name=f"Équipe {number}", streets=streets[number::TEAMS])
        doors = queries.select_doors(crisis.situation, team.streets).filter(queries.IS_ADDRESS)[:20]
        urls.append([f"/doors/{team.pk}/{team.link_key}/{door.pk}/" for door in doors])
    return [url for turn in zip(*urls, strict=False) for url in turn]


if __name__ == "__main__":
    figures.run(main)
