"""Stands before Django: three hundred open pages ask six hundred times a second, each from memory."""

from collections.abc import Iterable
from typing import Any

from django.db import DatabaseError, connection

from boucle.foundation.core import clock
from boucle.foundation.core.ready import Application
from boucle.foundation.core.ready.marks import Start
from boucle.foundation.live import queries

PREFIX = "/live/"
UNAVAILABLE = b"event: unavailable\ndata: {}\nretry: 3000\n\n"
HEADERS = [
    ("Content-Type", "text/event-stream; charset=utf-8"),
    ("Cache-Control", "no-store"),
    ("X-Content-Type-Options", "nosniff"),
]


class Live:
    """A WSGI application before another one: it answers open pages, and hands everything else on."""

    def __init__(self, application: Application) -> None:
        self.application = application

    def __call__(self, environ: dict[str, Any], start: Start) -> Iterable[bytes]:
        path: str = environ.get("PATH_INFO", "")
        ticket = queries.read_ticket(path[len(PREFIX) :].rstrip("/")) if path.startswith(PREFIX) else None
        if not ticket or environ["REQUEST_METHOD"] != "GET":
            return self.application(environ, start)
        body = answer_page(ticket, environ.get("HTTP_LAST_EVENT_ID", ""), environ.get("QUERY_STRING", ""))
        start("200 OK", [*HEADERS, ("Content-Length", str(len(body)))])
        return [body]


def answer_page(ticket: queries.Ticket, last: str, query: str) -> bytes:
    """`last`: what the browser saw last; before its first event, the number that the page was written with."""
    if ticket.end < clock.now().timestamp():
        return queries.EXPIRED
    seen = last or query.removeprefix("after=")
    try:
        return queries.answer(ticket.channel, int(seen) if seen.isascii() and seen.isdigit() else 0)
    except DatabaseError:
        connection.close()
        return UNAVAILABLE
