"""Dead link checks against a local server: throttled, and reported only after several failures."""

import socket
import threading
from collections.abc import Iterator
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import pytest

from boucle.after.library import jobs
from boucle.after.library.engine import link_probe, links
from boucle.after.library.models import Check
from boucle.after.library.references import actions as references_actions
from boucle.foundation.core import clock
from tests.factories import library


class Pages(BaseHTTPRequestHandler):
    asked: list[tuple[str, str, str]] = []

    def answer(self) -> None:
        self.asked.append((self.command, self.path, self.headers["User-Agent"]))
        code = {"/a": 200, "/moved": 301, "/head": 200 if self.command == "GET" else 405, "/shut": 403}.get(
            self.path, 404
        )
        self.send_response(code)
        if code == 301:
            self.send_header("Location", "/a")
        self.send_header("Content-Length", "0")
        self.end_headers()

    do_GET = do_HEAD = answer  # noqa: N815  # names of the standard library

    def log_message(self, *_arguments: Any) -> None:
        """Says nothing."""


@pytest.fixture
def server() -> Iterator[str]:
    Pages.asked = []
    made = ThreadingHTTPServer(("127.0.0.1", 0), Pages)
    thread = threading.Thread(target=made.serve_forever, args=[0.01], daemon=True)
    thread.start()
    yield f"http://127.0.0.1:{made.server_port}"
    made.shutdown()
    made.server_close()
    thread.join()


def check_local_url(address: str) -> link_probe.ProbeResult:
    """Check a localhost URL, which the worker would refuse to do."""
    return link_probe.probe_url(address, allows=lambda _place, _port: True, timeout=5)


def test_a_live_url_gets_a_single_head_request(server: str) -> None:
    assert check_local_url(f"{server}/a") == link_probe.ProbeResult("answers", "200")
    assert [(method, path) for method, path, _name in Pages.asked] == [("HEAD", "/a")]
    assert Pages.asked[0][2].startswith("Boucle")


def test_a_url_that_rejects_head_is_retried_with_get(server: str) -> None:
    assert check_local_url(f"{server}/head") == link_probe.ProbeResult("answers", "200")
    assert [method for method, _path, _name in Pages.asked] == ["HEAD", "GET"]


def test_a_url_that_blocks_robots_is_not_dead(server: str) -> None:
    assert check_local_url(f"{server}/shut") == link_probe.ProbeResult("answers", "403")


def test_a_redirected_url_is_reported_with_its_target(server: str) -> None:
    assert check_local_url(f"{server}/moved") == link_probe.ProbeResult("moved", f"{server}/a")


def test_a_missing_url_is_reported_as_gone(server: str) -> None:
    assert check_local_url(f"{server}/nothing") == link_probe.ProbeResult("gone", "404")


def test_a_closed_port_is_reported_as_gone() -> None:
    with socket.socket() as silent:
        silent.bind(("127.0.0.1", 0))
        assert check_local_url(f"http://127.0.0.1:{silent.getsockname()[1]}/").state == "gone"


def test_private_networks_are_never_contacted(server: str) -> None:
    assert link_probe.probe_url(f"{server}/a") == link_probe.ProbeResult("gone", "inner address")
    assert Pages.asked == []


@pytest.mark.django_db
def test_no_request_is_sent_while_the_setting_is_off() -> None:
    library.article(link="https://a.example.org/")
    assert jobs.check_links() == 0
    assert Check.objects.count() == 0


@pytest.mark.django_db
def test_links_are_visited_one_per_host_then_left_alone_for_a_month(server: str) -> None:
    place = library.place()
    for path in ("/a", "/nothing"):
        library.article(territory=place, link=server + path)
    assert references_actions.check_links(limit=20, visit=check_local_url) == 1
    assert references_actions.check_links(limit=20, visit=check_local_url) == 1
    assert references_actions.check_links(limit=20, visit=check_local_url) == 0
    assert dict(Check.objects.values_list("address", "answer")) == {f"{server}/a": "200", f"{server}/nothing": "404"}


@pytest.mark.django_db
def test_a_link_is_dead_after_three_failures_and_alive_after_one_response(server: str) -> None:
    article = library.article(link=f"{server}/nothing")
    states = []
    for _time in range(3):
        references_actions.check_links(limit=20, visit=check_local_url)
        states.append(Check.objects.get().state)
        Check.objects.update(at=clock.now() - timedelta(days=3))
    assert states == ["answers", "answers", "gone"]
    Check.objects.update(address=f"{server}/a")
    type(article).objects.update(link=f"{server}/a")
    references_actions.check_links(limit=20, visit=check_local_url)
    assert (Check.objects.get().state, Check.objects.get().failures) == ("answers", 0)


# URLs in a text


@pytest.mark.parametrize(
    ("text", "addresses"),
    [
        ("Voir <https://a.example.org/x(1)>.", ["https://a.example.org/x(1)"]),
        ("Voir https://a.example.org/x.", ["https://a.example.org/x"]),
        ("(https://a.example.org/x)", ["https://a.example.org/x"]),
        ("https://a.example.org/Tour_(Lyon)", ["https://a.example.org/Tour_(Lyon)"]),
        ("www.exemple.fr et exemple.org/page", ["https://www.exemple.fr", "https://exemple.org/page"]),
        ("lea@exemple.fr, le 2.5 et v1.2", []),
    ],
)
def test_urls_are_found_with_or_without_their_scheme(text: str, addresses: list[str]) -> None:
    assert [each.url for each in links.find_links(text)] == addresses


def test_urls_are_linkified_once() -> None:
    text = "Voir www.exemple.fr, et <https://a.example.org>."
    assert links.linkify(text) == "Voir <https://www.exemple.fr>, et <https://a.example.org>."
    assert links.linkify(links.linkify(text)) == links.linkify(text)
