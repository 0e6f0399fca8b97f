"""Outages made in the live server, because a service worker's requests escape `page.route` and `set_offline`."""

import threading
from collections.abc import Iterator
from pathlib import Path

import pytest
from django.http import Http404, HttpRequest
from django.views.static import serve
from playwright.sync_api import Browser, Page
from pytest_django.live_server_helper import LiveServer

from boucle.foundation.server.front import refusal


class Proxy:
    """Wraps the server. `fault`: "502", "busy", "hang", "redirect" (to a static copy) or "lost" (a POST's response).

    Like the proxies of `deploy/`, it serves the folder `static_copy` at /saved/, whatever the fault.
    """

    static_copy: Path | None = None

    def __init__(self, application) -> None:
        self.application, self.fault, self.released = application, "", threading.Event()

    def __call__(self, environ, start):
        fault, path = self.fault, environ["PATH_INFO"]
        if self.static_copy and path.startswith("/saved/"):
            return self._serve_file(path.removeprefix("/saved"), start)
        if not fault or (fault == "lost" and environ["REQUEST_METHOD"] != "POST"):
            return self.application(environ, start)
        if fault == "busy":
            return [refusal.render(environ, start, refusal.MIN_PAUSE_SECONDS, can_read_form=False)]
        if fault == "hang":
            self.released.wait(60)
        elif fault == "lost":
            self.application(environ, lambda *arguments: None).close()
        elif fault == "redirect" and environ["REQUEST_METHOD"] == "GET" and path.startswith("/t/"):
            start("302 Found", [("Location", f"/saved{path}")])
            return [b""]
        start("502 Bad Gateway", [("Content-Type", "text/plain")])
        return [b"Bad Gateway"]

    def _serve_file(self, name, start):
        try:
            response = serve(HttpRequest(), f"{name}index.html" if name.endswith("/") else name, self.static_copy)
        except Http404:
            start("404 Not Found", [])
            return [b""]
        start("200 OK", [*response.items(), ("Cache-Control", "no-cache")])
        return response


@pytest.fixture
def proxy(live_server: LiveServer) -> Iterator[Proxy]:
    server = live_server.thread.httpd
    wrapped = Proxy(server.get_app())
    server.set_app(wrapped)
    yield wrapped
    wrapped.released.set()
    server.set_app(wrapped.application)


@pytest.fixture
def page_with_worker(browser: Browser, live_server: LiveServer, proxy: Proxy) -> Iterator[Page]:
    """Unlike `page`, it runs the service worker and tolerates server errors."""
    errors: list[str] = []
    with browser.new_context(
        base_url=live_server.url, locale="fr-FR", viewport={"width": 375, "height": 667}
    ) as context:
        page = context.new_page()
        page.on("pageerror", lambda error: errors.append(str(error)))
        yield page
        proxy.fault = "502"  # the worker may still be saving pages
    assert errors == []
