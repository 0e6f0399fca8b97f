"""Answer each request from memory, or send it to the pool of threads for its kind."""

import asyncio
import io
import re
import time
from collections import deque
from typing import Any

from django.conf import settings

from boucle.foundation.core import clock
from boucle.foundation.core.page_cache import Application, PageCache, keys, pages
from boucle.foundation.core.page_cache.keys import CacheKey
from boucle.foundation.core.page_cache.middleware import RECHECK_SECONDS
from boucle.foundation.live import middleware as live
from boucle.foundation.live.fragments import ARRIVED_AT, RELOAD_HEADER
from boucle.foundation.server.front import refusal
from boucle.foundation.server.front.bridge import Body, Message, Receive, Response, Send, build_environ
from boucle.foundation.server.front.pools import Pool, Scheduler

MAX_WAIT_SECONDS = 15.0  # expected, in one queue; a phone gives up at about this point
MAX_VITAL_WAIT_SECONDS = 60.0  # as long as a proxy waits
MAX_WAITING = 1000
COLD_PAGES_SECONDS = 2.0  # to render once the pages and blank forms that a crowd asks for after an alert
BUSY_RECHECK_SECONDS = 1.0  # so that a page that changes all the time is not rendered all the time
BUSY_READS_PER_SECOND = 20
# Past these ages, a reader waits rather than get a page that may lack an alert: with no check under way, and with one.
MAX_UNCHECKED_SECONDS, MAX_CHECKING_SECONDS = 2.0, 10.0
# The urgent answers of the crisis form and of `danger.forms`, in either encoding of a form.
URGENT_FIELD = rb'(?:^|&|name=")(?:in_danger|what)(?:=|"\r\n\r\n)'
DECLARES_DANGER = re.compile(URGENT_FIELD + rb"(?:yes|danger|missing)")
ASKS_FOR_TRANSPORT = re.compile(URGENT_FIELD + rb"transport")
MAX_SEARCHED_BYTES = 64 * 1024
ADDRESS_CHECK = "/alerts/address/"  # the end of the path of `crisis:check_address`
TOKENS = ("/open-items/alarms/", "/offline/token/")  # without which no page shows alarms, and no form is sent again
FIELD_WORK = ("/doors/", "/join/", "/shelter/")  # the starts of the paths that teams and shelters use with a link
SAFE_METHODS = ("GET", "HEAD")


class Router:
    def __init__(self, application: Application, cache: PageCache, threads: int) -> None:
        self.cache = cache
        self.scheduler = scheduler = Scheduler()
        # It waits for no turn, since a staff page may take seconds. A flood has one thread, beside the others.
        self.emergencies = Pool("emergencies", application, Scheduler(), 1)
        self.lifts = Pool("lifts", application, scheduler, 1, share=24)
        self.checks = Pool("checks", application, scheduler, 2, share=8)
        self.staff = Pool("staff", application, scheduler, threads, share=8)
        self.field = Pool("field", application, scheduler, 2, share=24)
        self.tokens = Pool("tokens", application, scheduler, 1, share=12)
        # Open pages reload themselves, and share their renderings.
        self.reloads = Pool("reloads", application, scheduler, 2, share=12)
        self.forms = Pool("forms", application, scheduler, threads, share=16)
        self.pages = Pool("pages", application, scheduler, threads, share=8)
        self.pages.credit_seconds = COLD_PAGES_SECONDS
        # A whole neighbourhood checks its addresses at once. It must delay neither a page nor a call for help.
        self.addresses = Pool("addresses", application, scheduler, 1, share=16)
        self.polls = Pool("polls", application, Scheduler(), 1)  # one short query each
        self.vital = (self.emergencies, self.lifts, self.staff, self.field, self.tokens, self.reloads, self.addresses)
        self.last_return = 0.0  # when the last form that was refused is due back
        self.checking: dict[CacheKey, asyncio.Task[None]] = {}
        self.loading: dict[CacheKey, asyncio.Future[None]] = {}
        self.reads = deque([-1.0], BUSY_READS_PER_SECOND)  # their times

    @property
    def is_busy(self) -> bool:
        has_many_readers = time.monotonic() - self.reads[0] < 1
        return has_many_readers or any(pool.waiting for pool in self.scheduler.pools)

    async def __call__(self, scope: Message, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return None
        environ = build_environ(scope)
        response = Response(send)
        if live.is_poll(environ):
            if (body := live.answer_from_memory(environ, response.start)) is None:
                return await self.polls.serve(environ, response)
            response.body += body
            return await response.flush()
        key = keys.build_cache_key(environ)
        if key is None or self.cache.is_under_maintenance():
            return await self._serve_in_pool(environ, receive, response)
        if self.pages.waiting and (loading := self.loading.get(key)):  # a crowd asks for a page that is not cached yet
            await asyncio.wait([loading], timeout=MAX_CHECKING_SECONDS)
        if key in self.cache.pages:
            return await self._serve_cached(key, environ, response)
        if key in self.loading:
            return await self._serve_in_pool(environ, receive, response)
        self.loading[key] = asyncio.get_running_loop().create_future()
        try:
            return await self._serve_in_pool(environ, receive, response)
        finally:
            self.loading.pop(key).set_result(None)

    def _check_later(self, key: CacheKey, environ: dict[str, Any]) -> None:
        if key not in self.checking:
            self.checking[key] = asyncio.create_task(self.checks.serve(environ | {pages.UNREAD: True}, Response(None)))
            self.checking[key].add_done_callback(lambda _task: self.checking.pop(key))

    async def _serve_cached(self, key: CacheKey, environ: dict[str, Any], response: Response) -> None:
        """On a quiet site, a reader waits for the page to be checked. On a busy one, they get the last version."""
        page = self.cache.pages.get(key)
        now = time.monotonic()
        age = now - page.checked_at if page else 0
        self.reads.append(now)
        max_age = MAX_CHECKING_SECONDS if key in self.checking else MAX_UNCHECKED_SECONDS
        if page is None or (age > RECHECK_SECONDS and not self.is_busy):
            return await self.checks.serve(environ, response)
        if age > BUSY_RECHECK_SECONDS:
            self._check_later(key, environ)
        if age > max_age:
            await asyncio.wait([self.checking[key]])
            page = self.cache.pages.get(key)
            if page is None or page.checked_at <= now - max_age:  # it was withdrawn, or the check failed
                return await self.checks.serve(environ, response)
        response.body += b"".join(pages.serve(page, environ, response.start))
        return await response.flush()

    def _choose_pool(self, environ: dict[str, Any]) -> Pool:
        if environ["PATH_INFO"].endswith(ADDRESS_CHECK):
            return self.addresses
        if environ["PATH_INFO"].startswith(FIELD_WORK):
            return self.field
        if environ["PATH_INFO"] in TOKENS:
            return self.tokens
        if f"{settings.SESSION_COOKIE_NAME}=" in environ.get("HTTP_COOKIE", ""):
            return self.reloads if RELOAD_HEADER in environ else self.staff
        return self.pages if environ["REQUEST_METHOD"] in SAFE_METHODS else self.forms

    async def _serve_in_pool(self, environ: dict[str, Any], receive: Receive, response: Response) -> None:
        pool = self._choose_pool(environ)
        environ[ARRIVED_AT] = clock.now()
        with Body(receive) as body:
            await body.prefetch()
            if body.is_cut:
                return None
            if pool is self.forms:
                pool = self._choose_for_form(body.peek(MAX_SEARCHED_BYTES))
            environ["wsgi.input"] = io.BufferedReader(body)
            if self._is_full(pool):
                seconds = self._book_return(pool)
                response.body += refusal.render(environ, response.start, seconds, can_read_form=not body.has_more)
                return await response.flush()
            watcher = None if body.has_more else asyncio.create_task(_watch_client(receive, response))
            try:
                return await pool.serve(environ, response)
            finally:
                if watcher:
                    watcher.cancel()

    def _choose_for_form(self, fields: bytes) -> Pool:
        if DECLARES_DANGER.search(fields):
            return self._choose_faster(self.emergencies)
        return self._choose_faster(self.lifts) if ASKS_FOR_TRANSPORT.search(fields) else self.forms

    def _choose_faster(self, urgent: Pool) -> Pool:
        is_faster = self.forms.expected_wait < urgent.expected_wait and not self._is_full(self.forms)
        return self.forms if is_faster else urgent

    def _is_full(self, pool: Pool) -> bool:
        """Routine forms give way first: they are also refused while any vital work waits too long."""
        if pool in self.vital:
            return _waits_longer(pool, MAX_VITAL_WAIT_SECONDS, MAX_WAITING)
        if pool is self.forms and any(_waits_longer(each, MAX_WAIT_SECONDS, MAX_WAITING / 2) for each in self.vital):
            return True
        return _waits_longer(pool, MAX_WAIT_SECONDS, MAX_WAITING)

    def _book_return(self, pool: Pool) -> int:
        """Return in how many seconds to come back. Refused forms are spaced as the server can take them."""
        if pool is not self.forms:
            return refusal.MIN_PAUSE_SECONDS
        now = time.monotonic()
        first = now + refusal.MIN_PAUSE_SECONDS
        self.last_return = min(max(first, self.last_return + pool.mean_seconds), now + refusal.MAX_PAUSE_SECONDS)
        return round(self.last_return - now)


def _waits_longer(pool: Pool, seconds: float, count: float) -> bool:
    return pool.waiting >= count or pool.expected_wait > seconds


async def _watch_client(receive: Receive, response: Response) -> None:
    """Stop a download that nobody reads any more. A form is still saved."""
    response.is_abandoned = (await receive())["type"] == "http.disconnect"
