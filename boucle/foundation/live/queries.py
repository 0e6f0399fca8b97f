"""What open pages ask for. Events are read once for all pages of a process, and given from memory."""

import threading
import time
from collections import OrderedDict, deque
from dataclasses import dataclass, field
from functools import lru_cache

from django.db import connection

from boucle.foundation.core import clock, tokens
from boucle.foundation.live.models import Channel

TICKETS = tokens.TokenSigner("boucle.live")
READ_EVERY = 0.1  # seconds between two looks at the events of a channel, however many pages ask
KEPT_EVENTS = 2000  # of each channel, in memory
KEPT_CHANNELS = 200
ASK_AGAIN = 500  # milliseconds after an answer
BRIEF = 300  # seconds: a brief ticket lasts once to twice as long
EXPIRED = b"event: expired\ndata: {}\n\n"
STALE = b'event: stale\ndata: {"reason": "too old"}\n\n'
NEW_EVENTS = """
    SELECT e.number, e.text FROM live_event e JOIN live_channel c ON c.id = e.channel_id
    WHERE c.name = %s AND e.number > %s ORDER BY e.number DESC LIMIT %s
"""


@dataclass(frozen=True)
class Ticket:
    channel: str
    end: float  # seconds since 1970


@dataclass
class Tail:
    """The latest events of a channel, each as the browser reads it."""

    events: deque[tuple[int, bytes]] = field(default_factory=lambda: deque(maxlen=KEPT_EVENTS))
    read_at: float = 0.0
    lock: threading.Lock = field(default_factory=threading.Lock)


tails: OrderedDict[str, Tail] = OrderedDict()


def make_ticket(channel: str, *, is_brief: bool = False) -> str:
    """For a page whose reader may follow the channel; whoever has it may.

    `is_brief`: for a private channel. The ticket ends, and only somebody who may still open the page gets the next."""
    if not is_brief:
        return TICKETS.sign(channel)
    end = (int(clock.now().timestamp()) // BRIEF + 2) * BRIEF
    return TICKETS.sign(f"{channel}~{end}")


@lru_cache(maxsize=4096)
def read_ticket(ticket: str) -> Ticket | None:
    """None when it is not ours."""
    channel, _sign, end = TICKETS.unsign(ticket).partition("~")
    return Ticket(channel, float(end or "inf")) if channel else None


def find_last_number(channel: str) -> int:
    """Of the latest event. Read before the content of a page: what is written meanwhile comes as an event."""
    return Channel.objects.filter(name=channel).values_list("last", flat=True).first() or 0


def answer(channel: str, after: int) -> bytes:
    """The events after a number, as server-sent events, and when to ask again."""
    tail = find_tail(channel)
    refresh(tail, channel, after)
    events = list(tail.events)
    first = events[0][0] if events else after + 1
    if first > after + 1:
        return STALE
    return b"retry: %d\n\n" % ASK_AGAIN + b"".join(text for number, text in events if number > after)


def find_tail(channel: str) -> Tail:
    tail = tails.get(channel)
    if tail is None:
        tail = tails[channel] = Tail()
        while len(tails) > KEPT_CHANNELS:
            tails.popitem(last=False)
    return tail


def refresh(tail: Tail, channel: str, after: int) -> None:
    """Reads what is new, unless somebody just did. An empty tail begins where the first page that asks is."""
    if time.monotonic() - tail.read_at < READ_EVERY:
        return
    with tail.lock:
        if time.monotonic() - tail.read_at < READ_EVERY:
            return
        last = tail.events[-1][0] if tail.events else 0
        with connection.cursor() as cursor:
            cursor.execute(NEW_EVENTS, [channel, last, KEPT_EVENTS])
            rows = cursor.fetchall()
        if rows and last and rows[-1][0] > last + 1:  # more came than are kept
            tail.events.clear()
        tail.events.extend((number, write_event(number, text)) for number, text in reversed(rows))
        tail.read_at = time.monotonic()


def write_event(number: int, text: str) -> bytes:
    return f"id: {number}\ndata: {text}\n\n".encode()
