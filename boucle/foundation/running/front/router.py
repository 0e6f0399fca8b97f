"""Answer each request from memory, or send it to the pool of threads for its kind."""

import asyncio
import io
import re
import time
from typing import Any

from django.conf import settings

from boucle.foundation.core.page_cache import Application, PageCache, keys, pages
from boucle.foundation.core.page_cache.keys import CacheKey
from boucle.foundation.core.page_cache.middleware import RECHECK_SECONDS
from boucle.foundation.live import middleware as live
from boucle.foundation.running.front import refusal
from boucle.foundation.running.front.bridge import Body, Message, Pool, Receive, Response, Send, build_environ

MAX_WAIT_SECONDS = 15.0  # expected, in one queue; a phone gives up at about this point
MAX_WAITING = 1000
BUSY_RECHECK_SECONDS = 0.5  # so that a page that changes all the time is not rendered all the time
MAX_UNCHECKED_SECONDS = 10.0  # past this, a reader waits rather than get a page that may have been withdrawn
# The answer to `danger.forms`'s question, in either encoding of a form.
DECLARES_DANGER = re.compile(rb'(?:^|&)in_danger=yes|name="in_danger"\r\n\r\nyes')
MAX_SEARCHED_BYTES = 64 * 1024
SAFE_METHODS = ("GET", "HEAD")


class Router:
    def __init__(self, application: Application, cache: PageCache, threads: int) -> None:
        self.cache = cache
        self.forms, self.emergencies = Pool("forms", application, threads), Pool("emergencies", application, 1)
        self.staff, self.pages = Pool("staff", application, threads), Pool("pages", application, threads)
        for pool in (self.forms, self.staff, self.pages):
            pool.is_pressed = lambda: self.forms.waiting > 1
        self.checks, self.polls = Pool("checks", application, 2), Pool("polls", application, 1)
        self.checking: dict[CacheKey, asyncio.Task[None]] = {}

    async def __call__(self, scope: Message, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return None
        environ, response = build_environ(scope), Response(send)
        if live.is_poll(environ):
            if (body := live.answer_from_memory(environ, response.start)) is None:
                return await self.polls.serve(environ, response)
            response.body += body
            return await response.flush()
        key = keys.build_cache_key(environ)
        if key in self.cache.pages and key is not None and not self.cache.is_under_maintenance():
            return await self._serve_cached(key, environ, response)
        return await self._serve_in_pool(environ, receive, response)

    async def _serve_cached(self, key: CacheKey, environ: dict[str, Any], response: Response) -> None:
        """On a quiet site, a reader waits for the page to be checked. On a busy one, they get the last version."""
        page = self.cache.pages.get(key)
        age = time.monotonic() - page.checked_at if page else MAX_UNCHECKED_SECONDS
        is_busy = any(pool.waiting for pool in (self.forms, self.emergencies, self.staff, self.pages, self.checks))
        if page is None or age >= MAX_UNCHECKED_SECONDS or (age > RECHECK_SECONDS and not is_busy):
            return await self.checks.serve(environ, response)
        if age > BUSY_RECHECK_SECONDS and key not in self.checking:
            unread = environ | {pages.UNREAD: True}
            self.checking[key] = asyncio.create_task(self.checks.serve(unread, Response(None)))
            self.checking[key].add_done_callback(lambda _task: self.checking.pop(key))
        response.body += b"".join(pages.serve(page, environ, response.start))
        return await response.flush()

    async def _serve_in_pool(self, environ: dict[str, Any], receive: Receive, response: Response) -> None:
        is_member = f"{settings.SESSION_COOKIE_NAME}=" in environ.get("HTTP_COOKIE", "")
        pool = self.staff if is_member else self.pages if environ["REQUEST_METHOD"] in SAFE_METHODS else self.forms
        with Body(receive) as body:
            await body.prefetch()
            if body.is_cut:
                return None
            if pool is self.forms and DECLARES_DANGER.search(body.peek(MAX_SEARCHED_BYTES)):
                pool = min(self.emergencies, self.forms, key=lambda each: each.expected_wait)
            environ["wsgi.input"] = io.BufferedReader(body)
            if pool.waiting >= MAX_WAITING or pool.expected_wait > MAX_WAIT_SECONDS:
                response.body += refusal.render(environ, response.start, can_read_form=not body.has_more)
                return await response.flush()
            watcher = None if body.has_more else asyncio.create_task(_watch_client(receive, response))
            try:
                return await pool.serve(environ, response)
            finally:
                if watcher:
                    watcher.cancel()


async def _watch_client(receive: Receive, response: Response) -> None:
    """Stop a download that nobody reads any more. A form is still saved."""
    response.is_abandoned = (await receive())["type"] == "http.disconnect"
