"""Cached pages: rendered once, compressed once, served as bytes."""

import gzip
import time
from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property
from typing import Any

from boucle.foundation.core import clock, counters
from boucle.foundation.core.page_cache import cache_control
from boucle.foundation.core.page_cache.blank_forms import BlankForm
from boucle.foundation.core.page_cache.cache_control import Headers, StartResponse

MIN_GZIP_BYTES = 600
OVERHEAD_BYTES = 2000  # headers and Python objects
VISITS_COUNTER = "visits"
UNREAD = "boucle.unread"  # in the environ of a request that only brings its page up to date
NOT_VISITS = ("HTTP_HX_REQUEST", "HTTP_OFFLINE_COPY", UNREAD)
UNCACHED_HEADERS = frozenset({"etag", "content-length", "set-cookie", cache_control.CACHE_HEADER.lower()})

NOT_MODIFIED_HEADERS = frozenset({"cache-control", "vary", "content-location", "expires"})

Environ = dict[str, Any]


@dataclass(eq=False)
class CachedPage:
    headers: Headers
    body: bytes
    etag: str
    territory: int  # 0: no territory
    revision: int
    expires: float  # Unix time
    form: BlankForm | None = None
    built_at: datetime = field(default_factory=clock.now)
    checked_at: float = field(default_factory=time.monotonic)  # when it was last known to be current

    @property
    def size(self) -> int:
        return len(self.body) * 4 // 3 + OVERHEAD_BYTES

    @cached_property
    def gzipped(self) -> bytes:
        """The body, compressed on first use. It is empty if the body is too small to benefit."""
        return gzip.compress(self.body, 6, mtime=0) if len(self.body) >= MIN_GZIP_BYTES else b""

    @cached_property
    def is_html(self) -> bool:
        return any(name.lower() == "content-type" and value.startswith("text/html") for name, value in self.headers)

    @cached_property
    def plain_headers(self) -> Headers:
        return [*self.headers, ("ETag", f'"{self.etag}"'), ("Content-Length", str(len(self.body)))]

    @cached_property
    def gzip_headers(self) -> Headers:
        length = ("Content-Length", str(len(self.gzipped)))
        return [*self.headers, ("ETag", f'"{self.etag}-g"'), ("Content-Encoding", "gzip"), length]

    def not_modified_headers(self, use_gzip: bool) -> Headers:
        """Return the headers of a 304 (RFC 9110, 15.4.5)."""
        return [*self.revalidation_headers, ("ETag", f'"{self.etag}-g"' if use_gzip else f'"{self.etag}"')]

    @cached_property
    def revalidation_headers(self) -> Headers:
        return [pair for pair in self.headers if pair[0].lower() in NOT_MODIFIED_HEADERS]


def build_page(headers: Headers, body: bytes, form: BlankForm | None) -> CachedPage:
    mark = next(value for name, value in headers if name.lower() == cache_control.CACHE_HEADER.lower())
    territory, revision, seconds = (int(number) for number in mark.split("."))
    expires = (int(time.time()) // seconds + 1) * seconds
    cached_headers = [(name, value) for name, value in headers if name.lower() not in UNCACHED_HEADERS]
    return CachedPage(cached_headers, body, cache_control.compute_etag(body), territory, revision, expires, form)


def serve(page: CachedPage, environ: Environ, start_response: StartResponse) -> Iterable[bytes]:
    if page.form is not None:
        body, cookie = page.form.fill(page.body, environ)
        start_response("200 OK", [*page.headers, ("Set-Cookie", cookie), ("Content-Length", str(len(body)))])
        return () if environ["REQUEST_METHOD"] == "HEAD" else (body,)
    if page.territory and page.is_html and environ.keys().isdisjoint(NOT_VISITS):
        counters.increment(VISITS_COUNTER, (page.territory, clock.today()))
    use_gzip = "gzip" in environ.get("HTTP_ACCEPT_ENCODING", "") and bool(page.gzipped)
    if_none_match = environ.get("HTTP_IF_NONE_MATCH", "")
    if if_none_match and page.etag in if_none_match:
        start_response("304 Not Modified", page.not_modified_headers(use_gzip))
        return ()
    start_response("200 OK", list(page.gzip_headers if use_gzip else page.plain_headers))
    return () if environ["REQUEST_METHOD"] == "HEAD" else (page.gzipped if use_gzip else page.body,)
