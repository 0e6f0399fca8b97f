"""Benchmark a crisis room with a long log and full shelters: how soon a change reaches each board; the log's speed.

python -m benchmarks.room [lines]
"""

import heapq
import json
import math
import random
import re
import selectors
import sys
import time
import uuid
import zlib
from dataclasses import dataclass, field
from datetime import timedelta
from functools import partial
from typing import Any

from benchmarks import figures, ground, lists, profiles, web

BOARDS = 50
SHELTERS, HOUSEHOLDS, HOUSEHOLD_SIZE = 20, 125, 2  # 5,000 people
WRITE_INTERVALS = (4.0, 0.5)  # seconds: separate changes, then a burst
POLL_INTERVAL, RELOAD_PAUSE = 0.5, 1.0  # seconds, as in the page's scripts
DRAIN_SECONDS = 6  # for the last change to arrive
MAX_P99_MS = 1000  # for a change to reach a board
MAX_NEW_PAGE_MS = 20
MIN_RATIO = 1 / 3
CSRF_TOKEN = "b" * 32
EVENT = re.compile(rb'id: (\d+)\ndata: [^\n]*?"text":"line (\d+)"')
FRAGMENT_EVENT = re.compile(rb'data-event="(\d+)"')
GZIP_MAGIC = b"\x1f\x8b"


def main() -> None:
    count = int(sys.argv[1]) if sys.argv[1:] else 100_000
    ground.setup_database(f"room-{count}")
    from django.test import Client

    from boucle.during.crisis.models import Room

    room = Room.objects.first() or _seed_room(create_room(), count)
    if not room.shelters.exists():
        _seed_shelters(room)
    client = Client()
    client.force_login(room.situation.activated_by)
    headers = {"Cookie": f"sessionid={client.session.session_key}; csrftoken={CSRF_TOKEN}", "Accept-Encoding": "gzip"}
    log = f"/room/{room.pk}/log/"
    older = [f"{log}?before={number}" for number in range(count, 60, -max(1, count // 250))]
    client.get(f"{log}?urgent=1")  # keeps one-off queries out of the baseline
    statements = {url: lists.record_statements(partial(client.get, url)) for url in (log, *older)}
    with web.run_both_servers({"statements": statements}) as ports:
        web.compare_servers("unchanged log page", ports, [web.build_request(log, **headers)], MIN_RATIO)
        _measure_new_pages(ports, [web.build_request(url, **headers) for url in older])
    with web.run_site() as port:
        warm_up(port, web.build_request(f"/room/{room.pk}/?part=1", **headers))
        for interval in WRITE_INTERVALS:
            entry, board = measure_delays(Simulation(port, room, headers, interval))
            figures.report(f"an entry every {interval:g} s on {BOARDS} boards, p99", entry, "ms", at_most=MAX_P99_MS)
            figures.report("their figures and open items, p99", board, "ms", at_most=MAX_P99_MS)


def _measure_new_pages(ports: tuple[int, int], requests: list[bytes]) -> None:
    for port in ports:
        web.run_load(port, requests[-50:], 4, web.SECONDS / 2)  # warm up
    ours, baseline = (web.run_load(port, requests[:-50], 1) for port in ports)
    if ours.failures:
        raise SystemExit("A page of the log failed.")
    if not figures.report("fresh log page", ours.median, "ms", baseline=baseline.median, at_most=MAX_NEW_PAGE_MS):
        profiles.profile_requests("a fresh log page", requests[:30])


def warm_up(port: int, request: bytes) -> None:
    """Load the board's templates, as opening the page does."""
    connection = web.Connection(port)
    connection.send_request(request)
    while not connection.poll_response():
        time.sleep(0.01)
    connection.socket.close()


def create_room() -> Any:
    """Create a room in the Métropole de Lyon, with its coordinator seated."""
    from boucle.during.crisis import actions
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
    from boucle.during.crisis.models import LogEntry, Signal, Tick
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
    from boucle.during.crisis.models import Stay
    from boucle.foundation.core import clock

    now, people = clock.now(), HOUSEHOLDS * HOUSEHOLD_SIZE
    for number in range(SHELTERS):
        point = {"territory": room.situation.territory, "lat": 45.7 + number / 200, "lon": 4.85}
        shelter = room.shelters.create(name=f"Gymnase {number}", occupancy=people, peak=people, opened_at=now, **point)
        Stay.objects.bulk_create(
            Stay(shelter=shelter, name=f"Foyer {each}", size=HOUSEHOLD_SIZE, arrived_at=now, form_key=uuid.uuid4())
            for each in range(HOUSEHOLDS)
        )


def _build_entry_request(room: Any, headers: dict[str, str], number: int) -> bytes:
    body = json.dumps({"lines": [{"uid": str(uuid.uuid4()), "text": f"line {number}"}]}).encode()
    more = {"X-CSRFToken": CSRF_TOKEN, "Content-Type": "application/json", "Content-Length": str(len(body))}
    return web.build_request(f"/room/{room.pk}/log/lines/", **headers, **more).replace(b"GET ", b"POST ", 1) + body


@dataclass
class Board:
    """What an open overview has received, with the delay of each change in seconds."""

    heard: int  # event numbers
    shown: int
    is_catching_up: bool = False
    awaited: list[tuple[int, float]] = field(default_factory=list)  # event number, time of the write
    entry_delays: list[float] = field(default_factory=list)
    fragment_delays: list[float] = field(default_factory=list)

    def read_events(self, body: bytes, written: list[float], now: float) -> None:
        for event, entry in EVENT.findall(body):
            self.heard = int(event)
            self.awaited.append((self.heard, written[int(entry)]))
            self.entry_delays.append(now - written[int(entry)])

    def read_fragment(self, response: bytes, now: float) -> None:
        html = zlib.decompressobj(zlib.MAX_WBITS | 16).decompress(response[response.index(GZIP_MAGIC) :])
        self.shown = int(FRAGMENT_EVENT.findall(html)[0])
        self.drop_shown(now)

    def drop_shown(self, now: float) -> None:
        self.fragment_delays += [now - at for event, at in self.awaited if event <= self.shown]
        self.awaited = [(event, at) for event, at in self.awaited if event > self.shown]


class Simulation:
    """One writer, and boards that poll for events and reload their fragment as `live.js` does."""

    def __init__(self, port: int, room: Any, headers: dict[str, str], write_interval: float) -> None:
        from boucle.foundation.live import queries as live_queries

        self.room, self.headers, self.write_interval = room, headers, write_interval
        self.rng, self.selector, self.written = random.Random(1), selectors.DefaultSelector(), list[float]()
        self.ticket = live_queries.sign_ticket(room.channel, is_short_lived=True)
        last, now = live_queries.get_last_event_number(room.channel), time.perf_counter()
        self.boards = [Board(last, last) for _ in range(BOARDS)]
        self.due = sorted([(now + POLL_INTERVAL * self.rng.random(), "events", number) for number in range(BOARDS)])
        self.due.append((now + 1, "writer", 0))
        self.end = now + 10 * web.SECONDS
        names = [("writer", 0), *((kind, number) for kind in ("events", "board") for number in range(BOARDS))]
        self.connections = {name: web.Connection(port) for name in names}
        for name, connection in self.connections.items():
            self.selector.register(connection.socket, selectors.EVENT_READ, name)

    def run(self) -> None:
        while (now := time.perf_counter()) < self.end + DRAIN_SECONDS:
            while self.due and self.due[0][0] <= now:
                self._send(*heapq.heappop(self.due)[1:], now)
            for key, _ in self.selector.select(0.002):
                if self.connections[key.data].poll_response():
                    self._receive(*key.data, time.perf_counter())
        for connection in self.connections.values():
            connection.socket.close()

    def build_write(self) -> bytes:
        return _build_entry_request(self.room, self.headers, len(self.written))

    def _send(self, kind: str, number: int, now: float) -> None:
        board, connection = self.boards[number], self.connections[kind, number]
        if kind == "events":
            connection.send_request(web.build_request(f"/live/{self.ticket}/?after={board.heard}"))
        elif kind == "board":
            board.is_catching_up = board.shown < board.heard
            if board.is_catching_up:
                headers = self.headers | {"Live-Reload": "1"}
                connection.send_request(web.build_request(f"/room/{self.room.pk}/?part=1", **headers))
        elif now < self.end:
            connection.send_request(self.build_write())
            self.written.append(now)

    def _receive(self, kind: str, number: int, now: float) -> None:
        board, connection = self.boards[number], self.connections[kind, number]
        if connection.status != 200 and (kind, connection.status) != ("writer", 302):
            raise SystemExit(f"A request ({kind}) was answered with {connection.status}.")
        pause = self.write_interval
        if kind == "board":
            board.read_fragment(bytes(connection.buffer), now)
            pause = RELOAD_PAUSE * (1 + self.rng.random() / 2)
        elif kind == "events":
            board.read_events(bytes(connection.buffer), self.written, now)
            board.drop_shown(now)
            pause = POLL_INTERVAL
            if not board.is_catching_up:
                self._send("board", number, now)
        heapq.heappush(self.due, (now + pause, kind, number))


def measure_delays(simulation: Simulation) -> list[float]:
    """Return the 99th percentile delays of entries and of whole boards, in ms; infinite if one is missing."""
    simulation.run()
    expected, percentiles = len(simulation.written) * BOARDS, []
    for name in ("entry_delays", "fragment_delays"):
        delays = sorted(delay * 1000 for board in simulation.boards for delay in getattr(board, name))
        percentiles.append(delays[int(expected * 0.99)] if len(delays) == expected else math.inf)
    return percentiles


if __name__ == "__main__":
    figures.run(main)
