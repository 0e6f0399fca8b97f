"""WSGI middleware that answers live pages' polls without Django: 300 open pages send 600 requests a second."""

from collections.abc import Iterable
from typing import Any

from django.db import DatabaseError, connection

from boucle.foundation.core import clock
from boucle.foundation.core.page_cache import Application
from boucle.foundation.core.page_cache.cache_control import StartResponse
from boucle.foundation.core.params import parse_int
from boucle.foundation.live import queries, snapshots

PREFIX = "/live/"
UNAVAILABLE_EVENT = b"event: unavailable\ndata: {}\nretry: 3000\n\n"
HEADERS = [
    ("Content-Type", "text/event-stream; charset=utf-8"),
    ("Cache-Control", "no-store"),
    ("X-Content-Type-Options", "nosniff"),
]


class LiveMiddleware:
    def __init__(self, application: Application) -> None:
        self.application = application

    def __call__(self, environ: dict[str, Any], start: StartResponse) -> Iterable[bytes]:
        ticket = _find_ticket(environ)
        return [_answer(ticket, environ, start, can_read=True)] if ticket else self.application(environ, start)


def is_poll(environ: dict[str, Any]) -> bool:
    return _find_ticket(environ) is not None


def answer_from_memory(environ: dict[str, Any], start: StartResponse) -> bytes | None:
    """Answer a poll without the database, or return None if its channel must be read again."""
    ticket = _find_ticket(environ)
    return _answer(ticket, environ, start, can_read=False) if ticket and _is_buffered(ticket.channel) else None


def _is_buffered(channel: str) -> bool:
    return snapshots.is_buffered(channel) if snapshots.is_snapshot(channel) else queries.is_buffered(channel)


def _find_ticket(environ: dict[str, Any]) -> queries.Ticket | None:
    path: str = environ.get("PATH_INFO", "")
    is_live = path.startswith(PREFIX) and environ["REQUEST_METHOD"] == "GET"
    return queries.parse_ticket(path[len(PREFIX) :].rstrip("/")) if is_live else None


def _answer(ticket: queries.Ticket, environ: dict[str, Any], start: StartResponse, *, can_read: bool) -> bytes:
    last = environ.get("HTTP_LAST_EVENT_ID", "")
    query = environ.get("QUERY_STRING", "")
    body = build_poll_body(ticket, last, query, can_read=can_read)
    start("200 OK", [*HEADERS, ("Content-Length", str(len(body)))])
    return body


def build_poll_body(ticket: queries.Ticket, last: str, query: str, *, can_read: bool = True) -> bytes:
    """Return the channel's events that the page has not seen yet.

    The number of the last event seen comes from the Last-Event-ID header (`last`) or, failing that, from `?after=`.
    """
    if ticket.expires_at < clock.now().timestamp():
        return queries.EXPIRED_EVENT
    seen = last or query.removeprefix("after=")
    render = snapshots.render if snapshots.is_snapshot(ticket.channel) else queries.render_events
    try:
        return render(ticket.channel, parse_int(seen, 0), can_read=can_read)
    except DatabaseError:
        connection.close()
        return UNAVAILABLE_EVENT
