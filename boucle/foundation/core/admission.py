"""Queue members, readers and visitors' forms separately, so that a burst of one does not delay the others.

The server has a single queue. So it gets many threads, which wait here for one of the few slots of their lane.
"""

import io
import threading
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack
from queue import SimpleQueue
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


class Lane:
    """Slots that are handed out in order of arrival. Each is a database connection, opened on first use."""

    def __init__(self, slots: int) -> None:
        self.lock = threading.RLock()  # the garbage collector may release a slot while this is held
        self.waiting: deque[SimpleQueue[BaseDatabaseWrapper]] = deque()
        self.free = [connections.create_connection(DEFAULT_DB_ALIAS) for _ in range(slots)]
        for connection in self.free:
            connection.inc_thread_sharing()

    def acquire(self) -> BaseDatabaseWrapper:
        turn: SimpleQueue[BaseDatabaseWrapper] = SimpleQueue()
        with self.lock:
            if self.free:
                return self.free.pop()
            self.waiting.append(turn)
        return turn.get()

    def release(self, connection: BaseDatabaseWrapper) -> None:
        with self.lock:
            if self.waiting:
                self.waiting.popleft().put(connection)
            else:
                self.free.append(connection)


class AdmissionMiddleware:
    def __init__(self, application: Application, slots: int) -> None:
        self.application = application
        self.members, self.visitors, self.forms = Lane(slots), Lane(slots), Lane(max(1, slots // 2))

    def choose_lane(self, environ: dict[str, Any]) -> Lane:
        has_session = settings.SESSION_COOKIE_NAME in parse_cookie(environ.get("HTTP_COOKIE", ""))
        if has_session or environ["PATH_INFO"].startswith(SIGN_IN_PREFIX):
            return self.members
        length = parse_int(environ.get("CONTENT_LENGTH", ""), 0)
        if environ["REQUEST_METHOD"] == "POST" and 0 < length <= MAX_FORM_BYTES:
            environ["wsgi.input"] = io.BytesIO(environ["wsgi.input"].read(length))  # a stalled phone must hold no slot
            return self.forms
        return self.visitors

    def __call__(self, environ: dict[str, Any], start: StartResponse) -> Iterable[bytes]:
        lane = self.choose_lane(environ)
        with ExitStack() as held:
            connections[DEFAULT_DB_ALIAS] = connection = lane.acquire()
            held.callback(lane.release, connection)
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
