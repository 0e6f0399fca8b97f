"""Benchmark a crisis room with a long log and full shelters: how soon an entry reaches each board; the log's speed.

python -m benchmarks.room [lines]
"""

import heapq
import json
import random
import re
import selectors
import sys
import time
import uuid
from datetime import timedelta
from functools import partial
from typing import Any

from benchmarks import ground, lists, web

BOARDS = 50
SHELTERS, HOUSEHOLDS, HOUSEHOLD_SIZE = 20, 125, 2  # 5,000 people
WRITE_INTERVAL, POLL_INTERVAL, RELOAD_INTERVAL = 0.5, 0.5, 5.0  # seconds; the last two match the page's scripts
MAX_P99_MS = 1000  # for an entry to reach a board
MIN_RATIO = 1 / 3
CSRF_TOKEN = "b" * 32
EVENT = re.compile(rb'id: (\d+)\ndata: [^\n]*?"text":"line (\d+)"')


def main() -> None:
    count = int(sys.argv[1]) if sys.argv[1:] else 100_000
    ground.setup_database(f"room-{count}")
    from django.test import Client

    from boucle.during.watch.models import Room

    room = Room.objects.first() or _seed_room(create_room(), count)
    if not room.shelters.exists():
        _seed_shelters(room)
    client = Client()
    client.force_login(room.situation.activated_by)
    headers = {"Cookie": f"sessionid={client.session.session_key}; csrftoken={CSRF_TOKEN}", "Accept-Encoding": "gzip"}
    log = f"/room/{room.pk}/log/"
    older = [f"{log}?before={number}" for number in range(count, 60, -max(1, count // 500))]
    client.get(f"{log}?urgent=1")  # keeps one-off queries out of the baseline
    statements = {url: lists.record_statements(partial(client.get, url)) for url in (log, *older)}
    with web.run_both_servers({"statements": statements}) as ports:
        is_fast = web.compare_servers("the log, read again", ports, [web.build_request(log, **headers)], MIN_RATIO)
        web.compare_servers("the log, each page new", ports, [web.build_request(url, **headers) for url in older], 0)
        written, delays = _write_and_watch(ports[0], room, headers)
    p50, p99 = (delays[int(len(delays) * share)] * 1000 for share in (0.5, 0.99))
    print(f"{written} lines, {len(delays)} times on one of {BOARDS} boards: p50 {p50:.0f} ms, p99 {p99:.0f} ms")
    if not is_fast or len(delays) != written * BOARDS or p99 > MAX_P99_MS:
        raise SystemExit("Too slow, or a line is missing.")


def create_room() -> Any:
    """Create a room in the Métropole de Lyon, with its coordinator seated."""
    from boucle.during.watch import actions
    from boucle.foundation.accounts.models import Scope, User
    from boucle.foundation.core import clock
    from boucle.foundation.situations.models import Situation
    from boucle.foundation.territories.models import Territory

    if not Territory.objects.exists():
        ground.seed_territories()
    Territory.objects.filter(code="200046977").update(is_open=True)
    territory = Territory.objects.get(code="200046977")
    user, _ = User.objects.get_or_create(email="room@example.org", defaults={"name": "Bench"})
    Scope.objects.get_or_create(user=user, territory=territory, post="coordinator", can_see=True, can_decide=True)
    dates = {"activated_at": clock.now(), "end_review_on": clock.today() + timedelta(days=30)}
    fields = {"name": "Crue", "slug": uuid.uuid4().hex, "nature": "real", "phase": "during"}
    room = actions.get_or_create_room(
        Situation.objects.create(territory=territory, activated_by=user, **fields, **dates)
    )
    actions.take_seat(room=room, user=user, role="Maire")
    return room


def _seed_room(room: Any, count: int) -> Any:
    """Add an entry every ten seconds, and 500 signals.

    One entry in fifty is a question to tick, settled by the next.
    """
    from boucle.during.watch.models import LogEntry, Signal, Tick
    from boucle.foundation.core import clock

    rng, now = random.Random(ground.SEED), clock.now()
    entries = []
    for number in range(1, count + 1):
        at = now - timedelta(seconds=10 * (count - number))
        entry = LogEntry(room=room, number=number, happened_at=at, written_at=at, role="Téléphone")
        entry.text, entry.written_by = " ".join(rng.sample(ground.PHRASES, 2)), room.situation.activated_by
        if number % 50 == 1:
            entry.kind, entry.asked_roles, entry.due_at = "question", ["Maire"], at
        elif number % 50 == 2:
            entry.settles = entries[-1]
        entries.append(entry)
    questions = LogEntry.objects.bulk_create(entries[::50])
    LogEntry.objects.bulk_create([entry for entry in entries if entry.pk is None], batch_size=ground.BATCH_SIZE)
    Tick.objects.bulk_create(Tick(entry=entry, role="Maire", at=now) for entry in questions)
    points = [{"lat": rng.gauss(45.76, 0.03), "lon": rng.gauss(4.85, 0.03)} for _ in range(500)]
    Signal.objects.bulk_create(Signal(room=room, title="Cave", first_at=now, last_at=now, **point) for point in points)
    room.last_line = count
    room.save(update_fields=["last_line"])
    return room


def _seed_shelters(room: Any) -> None:
    from boucle.during.watch.models import Household
    from boucle.foundation.core import clock

    now, people = clock.now(), HOUSEHOLDS * HOUSEHOLD_SIZE
    for number in range(SHELTERS):
        point = {"territory": room.situation.territory, "lat": 45.7 + number / 200, "lon": 4.85}
        shelter = room.shelters.create(name=f"Gymnase {number}", occupancy=people, peak=people, opened_at=now, **point)
        Household.objects.bulk_create(
            Household(shelter=shelter, name=f"Foyer {each}", size=HOUSEHOLD_SIZE, arrived_at=now, form_key=uuid.uuid4())
            for each in range(HOUSEHOLDS)
        )


def _build_entry_request(room: Any, headers: dict[str, str], number: int) -> bytes:
    body = json.dumps({"lines": [{"uid": str(uuid.uuid4()), "text": f"line {number}"}]}).encode()
    more = {"X-CSRFToken": CSRF_TOKEN, "Content-Type": "application/json", "Content-Length": str(len(body))}
    return web.build_request(f"/room/{room.pk}/log/lines/", **headers, **more).replace(b"GET ", b"POST ", 1) + body


def _write_and_watch(port: int, room: Any, headers: dict[str, str]) -> tuple[int, list[float]]:
    """Return the number of entries written, and the sorted delays in seconds from each write to each board.

    As in a browser, each board polls for events and also reloads its map and lists.
    """
    from boucle.foundation.live import queries as live_queries

    rng, selector, started = random.Random(1), selectors.DefaultSelector(), time.perf_counter()
    pauses = {"events": POLL_INTERVAL, "board": RELOAD_INTERVAL, "writer": WRITE_INTERVAL}
    names = [("writer", 0), *((kind, number) for kind in ("events", "board") for number in range(BOARDS))]
    connections = {name: web.Connection(port) for name in names}
    for name, connection in connections.items():
        selector.register(connection.socket, selectors.EVENT_READ, name)
    due = sorted((started + pauses[name[0]] * rng.random(), name) for name in names)
    after, ticket = (
        [live_queries.get_last_event_number(room.channel)] * BOARDS,
        live_queries.sign_ticket(room.channel, is_brief=True),
    )
    written, delays, end = list[float](), list[float](), started + 10 * web.SECONDS
    while (now := time.perf_counter()) < end + 3:
        while due and due[0][0] <= now:
            kind, number = name = heapq.heappop(due)[1]
            if kind == "events":
                connections[name].send_request(web.build_request(f"/live/{ticket}/?after={after[number]}"))
            elif kind == "board":
                connections[name].send_request(web.build_request(f"/room/{room.pk}/?part=1", **headers))
            elif now < end:
                connections[name].send_request(_build_entry_request(room, headers, len(written)))
                written.append(now)
        for key, _ in selector.select(0.002):
            (kind, number), connection = key.data, connections[key.data]
            if not connection.poll_response():
                continue
            if connection.status != 200:
                raise SystemExit(f"A request ({kind}) was answered with {connection.status}.")
            now = time.perf_counter()
            heapq.heappush(due, (now + pauses[kind] * (1 + rng.random() * (kind == "board")), key.data))
            for event, entry in EVENT.findall(connection.buffer):
                after[number] = int(event)
                delays.append(now - written[int(entry)])
    for connection in connections.values():
        connection.socket.close()
    return len(written), sorted(delays)


if __name__ == "__main__":
    main()
