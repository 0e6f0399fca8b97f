"""Tickets (signed channel names), and a per-process buffer of recent events shared by all polling pages."""

import threading
import time
from bisect import bisect_right
from collections import OrderedDict, deque
from dataclasses import dataclass, field
from functools import lru_cache

from django.db import connection

from boucle.foundation.core import clock, fast_select, tokens
from boucle.foundation.live.models import Channel

TICKET_SIGNER = tokens.TokenSigner("boucle.live")
REFRESH_SECONDS = 0.1  # per channel, however many pages poll
MAX_BUFFERED_EVENTS = 2000  # per channel
MAX_BUFFERED_CHANNELS = 200
RETRY_MS = 500
TICKET_PERIOD_SECONDS = 300  # a short-lived ticket lasts between one and two periods
EXPIRED_EVENT = b"event: expired\ndata: {}\n\n"
STALE_EVENT = b'event: stale\ndata: {"reason": "too old"}\n\n'
NEW_EVENTS_SQL = """
    SELECT e.number, e.text FROM live_event e JOIN live_channel c ON c.id = e.channel_id
    WHERE c.name = %s AND e.number >= %s ORDER BY e.number DESC LIMIT %s
"""


@dataclass(frozen=True)
class Ticket:
    channel: str
    expires_at: float  # Unix time


@dataclass
class EventBuffer:
    events: deque[tuple[int, bytes]] = field(default_factory=lambda: deque(maxlen=MAX_BUFFERED_EVENTS))
    read_at: float = 0.0
    lock: threading.Lock = field(default_factory=threading.Lock)


buffers: OrderedDict[str, EventBuffer] = OrderedDict()


def sign_ticket(channel: str, *, is_short_lived: bool = False) -> str:
    """Return a signed ticket that lets its holder poll a channel.

    Pass `is_short_lived` for a private channel. The ticket then expires, and the page must fetch a new one.
    """
    if not is_short_lived:
        return TICKET_SIGNER.sign(channel)
    end = (int(clock.now().timestamp()) // TICKET_PERIOD_SECONDS + 2) * TICKET_PERIOD_SECONDS
    return sign_ticket_until(channel, end)


def sign_ticket_until(channel: str, unix_time: int) -> str:
    return TICKET_SIGNER.sign(f"{channel}~{unix_time}")


@lru_cache(maxsize=4096)
def parse_ticket(ticket: str) -> Ticket | None:
    channel, _sign, end = TICKET_SIGNER.unsign(ticket).partition("~")
    return Ticket(channel, float(end or "inf")) if channel else None


def get_last_event_number(channel: str) -> int:
    """Return a channel's latest event number. Call it before loading the page's data, so that no write is missed."""
    found = fast_select.get_by_unique_field(Channel, "name", channel)
    return found.last if found else 0


def is_buffered(channel: str) -> bool:
    buffer = buffers.get(channel)
    return buffer is not None and time.monotonic() - buffer.read_at < REFRESH_SECONDS


def render_events(channel: str, after: int, *, can_read: bool = True) -> bytes:
    """Return the events numbered above `after`, as server-sent events, or STALE_EVENT if some are no longer kept."""
    buffer = _get_buffer(channel)
    if can_read:
        _refresh_buffer(buffer, channel)
    events = list(buffer.events)
    first = events[0][0] if events else after + 1
    if first > after + 1:
        return STALE_EVENT
    unseen = events[bisect_right(events, after, key=lambda event: event[0]) :]
    return b"retry: %d\n\n" % RETRY_MS + b"".join(text for _number, text in unseen)


def _get_buffer(channel: str) -> EventBuffer:
    buffer = buffers.get(channel)
    if buffer is None:
        buffer = buffers[channel] = EventBuffer()
        while len(buffers) > MAX_BUFFERED_CHANNELS:
            buffers.popitem(last=False)
    return buffer


def _refresh_buffer(buffer: EventBuffer, channel: str) -> None:
    if time.monotonic() - buffer.read_at < REFRESH_SECONDS:
        return
    with buffer.lock:
        if time.monotonic() - buffer.read_at < REFRESH_SECONDS:
            return
        known = buffer.events[-1] if buffer.events else None
        events = _load_events(channel, known[0] if known else 0)
        if known and events[:1] == [known]:
            buffer.events.extend(events[1:])
        else:  # the buffer is empty or too far behind, or a restored database restarted the numbering
            buffer.events = deque(_load_events(channel, 0) if known else events, MAX_BUFFERED_EVENTS)
        buffer.read_at = time.monotonic()


def _load_events(channel: str, first: int) -> list[tuple[int, bytes]]:
    with connection.cursor() as cursor:
        cursor.execute(NEW_EVENTS_SQL, [channel, first, MAX_BUFFERED_EVENTS])
        return [(number, f"id: {number}\ndata: {text}\n\n".encode()) for number, text in reversed(cursor.fetchall())]
