"""Benchmark 300 people at 30 tables: each writes a card every five seconds, which must reach all open pages.

python -m benchmarks.workshop [people]
"""

import re
import selectors
import sys
import time
from collections import deque
from typing import Any
from urllib.parse import urlencode

from benchmarks import figures, ground, web

PEOPLE = 300
PEOPLE_PER_TABLE = 10
CARD_INTERVAL = 5.0  # seconds between one person's cards
POLL_INTERVAL = 0.5  # seconds, as the server requests
MAX_P99_MS = 1000  # for a card to reach a page
MAX_WAIT_SECONDS = 60  # for a queued card
LAST_POLLS_SECONDS = 3
CSRF_TOKEN = "b" * 32
LAST_ID = re.compile(rb"id: (\d+)\ndata: [^\n]*\n\n$")
CARD = re.compile(rb'id: (\d+)\ndata: [^\n]*"text": ?"card (\d+)"')


def main() -> None:
    people = int(sys.argv[1]) if sys.argv[1:] else PEOPLE
    ground.setup_database("workshop")
    room = _prepare_room(people)
    with web.run_site() as port:
        web.fetch(port, f"/w/{room.workshop.code}/")  # warm up imports
        written, seen, write_p99 = _write_and_watch(port, room, people)
    from boucle.together.workshops.models import Card

    saved = Card.objects.filter(step__workshop=room.workshop).count()
    delays = sorted(
        timestamp - written[card]
        for page in seen
        for number, timestamp in page.items()
        for card in room.list_event_cards(number)
    )
    figures.report(f"a card on {people} pages, p99", delays[int(len(delays) * 0.99)] * 1000, "ms", at_most=MAX_P99_MS)
    figures.report("saving it, p99", write_p99, "ms")
    wrong = abs(len(written) - saved) + abs(len(written) * people - len(delays))
    figures.report(f"of {len(written):,} cards, unsaved or missing on a page", wrong, at_most=0)


class Room:
    """The workshop, its participants, and the card that each event announced."""

    def __init__(self, workshop: Any, seats: list[tuple[str, int]], live: str) -> None:
        self.workshop, self.live = workshop, live
        self.seats = seats  # each person's secret, and the step of their table
        self.events: dict[int, int] = {}  # event number → card

    def record_events(self, answer: bytes) -> None:
        for number, card in CARD.findall(answer):
            self.events[int(number)] = int(card)

    def list_event_cards(self, number: int) -> list[int]:
        return [self.events[number]] if number in self.events else []


def _prepare_room(people: int) -> Room:
    from django.urls import reverse

    from boucle.foundation.accounts.models import Scope, User
    from boucle.foundation.live import queries as live_queries
    from boucle.foundation.territories.models import Territory
    from boucle.together.workshops.people import actions as people_actions
    from boucle.together.workshops.steps.actions import editing, workshop
    from boucle.together.workshops.tables import actions as tables_actions

    if not Territory.objects.exists():
        ground.seed_territories()
    territory = Territory.objects.get(code="69266")
    user, _ = User.objects.get_or_create(email="workshop@example.org", defaults={"name": "Bench"})
    Scope.objects.get_or_create(user=user, territory=territory, post="coordinator", defaults={"can_decide": True})
    created = workshop.create_workshop(territory=territory, user=user, title="300 people", text="A measure")
    breakout = editing.add_step(workshop=created, user=user, kind="breakout")
    editing.update_step(step=breakout, user=user, settings={"assigns_seats": True})
    tables_actions.add_tables(
        breakout=breakout, user=user, format_code="free", count=max(1, people // PEOPLE_PER_TABLE)
    )
    opened = workshop.go_to_step(workshop=created, user=user, number=breakout.number)
    joined = [people_actions.join_workshop(workshop=opened, nickname=f"person {number}") for number in range(people)]
    seats = [(secret, person.seats.get().table.step) for person, secret in joined]
    return Room(opened, seats, reverse("live:follow", args=[live_queries.sign_ticket(opened.channel)]))


def _build_card_request(room: Room, person: int, card: int) -> bytes:
    code, (secret, step) = room.workshop.code, room.seats[person]
    body = urlencode({"csrfmiddlewaretoken": CSRF_TOKEN, "step": step, "text": f"card {card}"}).encode()
    head = web.build_request(
        f"/w/{code}/write/",
        Cookie=f"boucle_workshop_{code}={secret}; csrftoken={CSRF_TOKEN}",
        Accept="application/json",
        **{"Content-Type": "application/x-www-form-urlencoded", "Content-Length": str(len(body))},
    )
    return head.replace(b"GET ", b"POST ", 1) + body


def _write_and_watch(port: int, room: Room, people: int) -> tuple[dict[int, float], list[dict[int, float]], float]:
    """Return when each card was sent, when each page saw each event, and the p99 write latency in milliseconds."""
    selector = selectors.DefaultSelector()
    pages, writers = [web.Connection(port) for _ in range(people)], [web.Connection(port) for _ in range(people)]
    for kind, connections in (("page", pages), ("writer", writers)):
        for number, connection in enumerate(connections):
            selector.register(connection.socket, selectors.EVENT_READ, (kind, number, connection))
    started = time.perf_counter()
    end = started + 4 * web.SECONDS + CARD_INTERVAL
    due = deque(sorted((started + POLL_INTERVAL * number / people, "page", number) for number in range(people)))
    cards = deque(sorted((started + CARD_INTERVAL * number / people, number) for number in range(people)))
    after, seen = [0] * people, [dict[int, float]() for _ in range(people)]
    written: dict[int, float] = {}
    write_times: list[float] = []
    answered_at = started
    busy: set[int] = set()  # a phone sends one card at a time
    while (now := time.perf_counter()) < answered_at + (MAX_WAIT_SECONDS if cards or busy else LAST_POLLS_SECONDS):
        while due and due[0][0] <= now:
            _, _, number = due.popleft()
            pages[number].send_request(web.build_request(f"{room.live}?after={after[number]}"))
        while cards and cards[0][0] <= now and cards[0][1] not in busy:
            timestamp, number = cards.popleft()
            busy.add(number)
            written[len(written)] = timestamp
            writers[number].send_request(_build_card_request(room, number, len(written) - 1))
            if timestamp + CARD_INTERVAL < end:
                cards.append((timestamp + CARD_INTERVAL, number))
        for key, _ in selector.select(0.002):
            kind, number, connection = key.data
            if not connection.poll_response():
                continue
            now = time.perf_counter()
            if kind == "writer":
                if connection.status != 204:
                    raise SystemExit(f"A card was refused with {connection.status}.")
                write_times.append(now - connection.sent_at)
                busy.remove(number)
                answered_at = now
                continue
            due.append((now + POLL_INTERVAL, "page", number))
            last = LAST_ID.search(connection.buffer)
            if last:
                if number == 0:
                    room.record_events(connection.buffer)
                new = int(last[1])
                seen[number].update(dict.fromkeys(range(after[number] + 1, new + 1), now))
                after[number] = new
    for connection in (*pages, *writers):
        connection.socket.close()
    write_times.sort()
    return written, seen, write_times[int(len(write_times) * 0.99)] * 1000


if __name__ == "__main__":
    figures.run(main)
