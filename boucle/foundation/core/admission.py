"""Limit concurrent requests, so that a flood of public forms delays neither staff nor readers.

The server's own queue is first come, first served. So it gets many threads, which wait here for one of a few slots.
Each slot has its database connection, and visitors' writes may hold only half of the slots.
"""

import io
import queue
import threading
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack
from typing import Any

from django.conf import settings
from django.db import DEFAULT_DB_ALIAS, connections
from django.db.backends.base.base import BaseDatabaseWrapper
from django.http.cookie import parse_cookie

from boucle.foundation.core.page_cache import Application
from boucle.foundation.core.page_cache.cache_control import StartResponse
from boucle.foundation.core.params import parse_int

SIGN_IN_PREFIX = "/account/"  # staff who sign in have no session yet
MAX_FORM_BYTES = 256 * 1024  # a larger body is an upload, which is read in its slot


class AdmissionMiddleware:
    def __init__(self, application: Application, slots: int) -> None:
        self.application = application
        self.visitor_writes = threading.Semaphore(max(1, slots // 2))
        self.slots: queue.SimpleQueue[BaseDatabaseWrapper] = queue.SimpleQueue()
        for _ in range(slots):
            connection = connections.create_connection(DEFAULT_DB_ALIAS)
            connection.inc_thread_sharing()
            self.slots.put(connection)

    def __call__(self, environ: dict[str, Any], start: StartResponse) -> Iterable[bytes]:
        with ExitStack() as held:
            if length := _get_visitor_form_length(environ):
                # A stalled phone must not hold a slot.
                environ["wsgi.input"] = io.BytesIO(environ["wsgi.input"].read(length))
                held.enter_context(self.visitor_writes)
            connections[DEFAULT_DB_ALIAS] = connection = self.slots.get()
            held.callback(self.slots.put, connection)
            response = self.application(environ, start)
            if close := getattr(response, "close", None):
                held.callback(close)
            if getattr(response, "streaming", False):
                return _StreamedBody(response, held.pop_all().close)
            return list(response)


class _StreamedBody:
    """A response that keeps its slot until it is closed, since it may still read the database."""

    def __init__(self, chunks: Iterable[bytes], close: Callable[[], None]) -> None:
        self.chunks, self.close = chunks, close

    def __iter__(self) -> Iterator[bytes]:
        try:
            yield from self.chunks
        finally:
            self.close()

    def __del__(self) -> None:
        self.close()  # the server drops the response unclosed if it rejects its headers


def _get_visitor_form_length(environ: dict[str, Any]) -> int:
    """Return the size of a small body posted without a session, and 0 for any other request."""
    if environ["REQUEST_METHOD"] != "POST" or environ["PATH_INFO"].startswith(SIGN_IN_PREFIX):
        return 0
    length = parse_int(environ.get("CONTENT_LENGTH", ""), 0)
    has_session = settings.SESSION_COOKIE_NAME in parse_cookie(environ.get("HTTP_COOKIE", ""))
    return 0 if has_session or length > MAX_FORM_BYTES else length
