"""A test client that goes through `config.asgi`, and so through the router and the page cache."""

import asyncio
import contextvars
import sys
from concurrent.futures import ThreadPoolExecutor
from http.cookies import SimpleCookie
from urllib.parse import quote, urljoin

import pytest
from django.db import connections
from django.http import HttpResponse
from django.test import Client, RequestFactory
from lxml import html

CONTENT_HEADERS = ("CONTENT_TYPE", "CONTENT_LENGTH")


class ServerThread(ThreadPoolExecutor):
    """The one thread of all the router's pools. It sees a frozen clock, and closes its connection at the end."""

    def submit(self, call, *args):
        return super().submit(contextvars.copy_context().run, call, *args)


class Front:
    def __init__(self, router, loop_thread):
        self.router = router
        self.loop_thread = loop_thread  # Playwright may have left an event loop running in the test's thread

    def open(self, user=None):
        """Return a new visitor, signed in as `user` if there is one."""
        visitor = Visitor(self)
        if user is not None:
            client = Client()
            client.force_login(user)
            visitor.cookies = client.cookies
        return visitor

    def send(self, scope, body):
        sent = []

        async def exchange():
            incoming = asyncio.Queue()
            incoming.put_nowait({"type": "http.request", "body": body})

            async def keep(message):
                sent.append(message)

            await self.router(scope, incoming.get, keep)

        self.loop_thread.submit(asyncio.run, exchange()).result()
        return sent[0], b"".join(each["body"] for each in sent[1:])


class Visitor(RequestFactory):
    """A browser without JavaScript: it keeps its cookies and follows redirects."""

    def __init__(self, front):
        super().__init__()
        self.front = front

    def request(self, **options):
        environ = self._base_environ(**options)
        start, body = self.front.send(_build_scope(environ), environ["wsgi.input"].read())
        response = HttpResponse(body, status=start["status"])
        response.path = environ["PATH_INFO"]
        response.url = f"{response.path}?{environ['QUERY_STRING']}"
        for name, value in start["headers"]:
            if name.lower() == b"set-cookie":
                self._keep_cookie(SimpleCookie(value.decode()))
            else:
                response[name.decode()] = value.decode()
        return self.get(response["Location"]) if response.has_header("Location") else response

    def click(self, page, label):
        """Follow the first link of a page that has this text."""
        links = html.fromstring(page.text).xpath("//a[contains(normalize-space(), $label)]/@href", label=label)
        assert links, f"{page.path} has no link “{label}”"
        return self.get(urljoin(page.path, links[0]))

    def _keep_cookie(self, cookies):
        for name, cookie in cookies.items():
            self.cookies[name] = cookie.value
            if cookie["max-age"] == "0":
                del self.cookies[name]


def _build_scope(environ):
    headers = {name.removeprefix("HTTP_"): value for name, value in environ.items() if name.startswith("HTTP_")}
    headers |= {name: environ[name] for name in CONTENT_HEADERS if name in environ}
    headers.setdefault("HOST", "testserver")
    return {
        "type": "http",
        "http_version": "1.1",
        "scheme": "http",
        "method": environ["REQUEST_METHOD"],
        "raw_path": quote(environ["PATH_INFO"].encode("latin-1")).encode(),
        "query_string": environ["QUERY_STRING"].encode("latin-1"),
        "client": ("127.0.0.1", 0),
        "headers": [(name.replace("_", "-").lower().encode(), str(value).encode()) for name, value in headers.items()],
    }


@pytest.fixture
def front(transactional_db, monkeypatch):
    """The real front of a quiet site, where a cached page is checked against its revision at each request."""
    from boucle.foundation.core import counters
    from boucle.foundation.core.page_cache import middleware
    from boucle.foundation.server.front import router

    monkeypatch.setattr(counters, "start_flush_thread", lambda: None)
    monkeypatch.setattr(sys, "setswitchinterval", lambda seconds: None)
    from config import asgi

    monkeypatch.setattr(router, "BUSY_READS_PER_SECOND", 10**6)
    monkeypatch.setattr(router, "RECHECK_SECONDS", -1)
    monkeypatch.setattr(middleware, "RECHECK_SECONDS", -1)
    application = asgi.build_application(threads=1)
    application.cache.clear()
    with ServerThread(1) as server, ServerThread(1) as loop_thread:
        for pool in (*application.scheduler.pools, application.emergencies, application.polls):
            pool.executor = server
        yield Front(application, loop_thread)
        server.submit(connections.close_all).result()
    application.cache.clear()
