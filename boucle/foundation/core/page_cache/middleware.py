"""WSGI middleware that serves public pages from memory."""

import threading
import time
from collections import OrderedDict
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

from django.conf import settings
from django.db import DatabaseError, connection

from boucle.foundation.core.page_cache import blank_forms, cache_control, fallback, keys, pages
from boucle.foundation.core.page_cache.cache_control import Headers, StartResponse
from boucle.foundation.core.page_cache.keys import CacheKey
from boucle.foundation.core.page_cache.pages import CachedPage, Environ

RECHECK_SECONDS = 0.05
MAX_WAIT_SECONDS = 1.0  # for another thread that is rendering the same page
MAX_PAGE_BYTES = 512 * 1024

Application = Callable[[Environ, StartResponse], Iterable[bytes]]

revision_getters: list[Callable[[int], int | None]] = []


def register_revision_getter(revision: Callable[[int], int | None]) -> None:
    revision_getters[:] = [revision]


class PageCache:
    """LRU page cache in front of Django; one per process, shared by its threads."""

    def __init__(self, application: Application, *, max_bytes: int | None = None) -> None:
        self.application = application
        self.max_bytes = int(str(settings.BOUCLE["PAGE_CACHE_BYTES"])) if max_bytes is None else max_bytes
        self.pages: OrderedDict[CacheKey, CachedPage] = OrderedDict()
        self.bytes = 0
        self.lock = threading.Lock()
        self.revisions: dict[int, tuple[float, int | None]] = {}
        self.last_revisions: dict[int, int] = {}  # kept while the database is down
        self.maintenance = Path(str(settings.BOUCLE["MAINTENANCE"]))
        self.maintenance_check = (0.0, False)  # the time of the last check, and its result
        self.renderings: dict[CacheKey, threading.Event] = {}  # in progress; each event is set when it ends

    def __call__(self, environ: Environ, start: StartResponse) -> Iterable[bytes]:
        key = keys.build_cache_key(environ)
        if key is None or self.is_under_maintenance():
            return self.application(environ, cache_control.force_private(start))
        if rendering := self.renderings.get(key):
            rendering.wait(MAX_WAIT_SECONDS)
        page = self.pages.get(key)
        if page is None:
            return self.render(key, environ, start)
        if not self.is_fresh(page):
            return self.render_again(key, environ, start)
        self.touch(key)
        page.checked_at = time.monotonic()
        return pages.serve(page, environ, start)

    def render_again(self, key: CacheKey, environ: Environ, start: StartResponse) -> Iterable[bytes]:
        """Render an outdated page. Other requests for the same page wait for the result instead of rendering it too."""
        rendering = self.renderings[key] = threading.Event()
        try:
            return self.render(key, environ, start)
        finally:
            self.renderings.pop(key, None)
            rendering.set()

    def render(self, key: CacheKey, environ: Environ, start: StartResponse) -> Iterable[bytes]:
        page, response = self.call_application(key, environ, start)
        if page is None:
            return response
        self.store(key, page)
        return pages.serve(page, environ, start)

    def is_under_maintenance(self) -> bool:
        """Return whether the site is under maintenance. The result is cached briefly, to avoid disk access."""
        now = time.monotonic()
        if now - self.maintenance_check[0] > RECHECK_SECONDS:
            self.maintenance_check = (now, bool(settings.BOUCLE["IN_MAINTENANCE"]) or self.maintenance.exists())
        return self.maintenance_check[1]

    def is_fresh(self, page: CachedPage) -> bool:
        if page.expires <= time.time():
            return False
        return not page.territory or self.get_revision(page.territory) == page.revision

    def get_revision(self, territory: int) -> int | None:
        now = time.monotonic()
        read_at, known = self.revisions.get(territory, (0.0, None))
        if now - read_at > RECHECK_SECONDS or known is None:
            try:
                known = revision_getters[0](territory)
            except DatabaseError:
                connection.close()  # Django then reconnects to render the page, or reports the error
                known = None
            self.revisions[territory] = (now, known)
            if known is not None:
                self.last_revisions[territory] = known
        return known

    def call_application(
        self, key: CacheKey, environ: Environ, start: StartResponse
    ) -> tuple[CachedPage | None, Iterable[bytes]]:
        """Call Django. Return `(page, ())` if its response is cacheable, and `(None, response)` otherwise."""
        captured: list[Any] = []

        def capture(status: str, headers: Headers, exc_info: Any = None) -> Callable[[bytes], object]:
            captured[:] = [status, headers, exc_info]
            return _ignore_write

        response = self.application(environ, capture)
        status, headers, exc_info = captured
        form = blank_forms.find_blank_form(environ, headers)
        if cache_control.is_cacheable(status, headers, is_blank_form=form is not None):
            body = b"".join(response)
            _close(response)
            return pages.build_page(headers, body, form), ()
        if status.startswith("503") and (last := fallback.find_page(self.copy_pages(), key, self.last_revisions)):
            _close(response)
            return None, fallback.serve(last, key, environ, start)
        if key in self.pages and not status.startswith(("304", "429", "5")):
            self.discard(key)  # the page is no longer public
        start(status, cache_control.strip_cache_header(headers), exc_info)
        return None, response

    def copy_pages(self) -> dict[CacheKey, CachedPage]:
        with self.lock:
            return dict(self.pages)

    def discard(self, key: CacheKey) -> None:
        with self.lock:
            for other in [each for each in self.pages if each.path == key.path]:
                self.bytes -= self.pages.pop(other).size

    def clear(self) -> None:
        with self.lock:
            self.pages.clear()
            self.bytes = 0

    def touch(self, key: CacheKey) -> None:
        with self.lock:
            if key in self.pages:
                self.pages.move_to_end(key)

    def store(self, key: CacheKey, page: CachedPage) -> None:
        if len(page.body) > MAX_PAGE_BYTES:
            return
        with self.lock:
            previous = self.pages.pop(key, None)
            self.bytes += page.size - (previous.size if previous else 0)
            self.pages[key] = page
            while self.bytes > self.max_bytes and self.pages:
                _, oldest = self.pages.popitem(last=False)
                self.bytes -= oldest.size


def _close(response: Iterable[bytes]) -> None:
    if close := getattr(response, "close", None):
        close()


def _ignore_write(data: bytes) -> None:
    """A stub for WSGI's legacy `write` callable, which Django does not use."""
