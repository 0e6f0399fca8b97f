"""Requests to other people's servers, on servers of this machine."""

import gzip
import itertools
import time
from collections.abc import Iterator
from typing import Any

import pytest

from boucle.foundation.core import http_client
from tests.factories import web
from tests.factories.web import Reply, Web


@pytest.fixture
def server() -> Iterator[Web]:
    with web.serve() as made:
        yield made


def ask(server: Web, path: str, **options: Any) -> http_client.Response:
    return http_client.fetch(server.address(path), name="Test", **{"allows": server.allows, "timeout": 5, **options})


def refuse(server: Web, path: str, **options: Any) -> str:
    with pytest.raises(http_client.FetchError) as refused:
        ask(server, path, **options)
    return refused.value.reason


def test_who_asks_is_said_and_a_packed_answer_is_unpacked(server: Web) -> None:
    server.pages["/a"] = Reply(gzip.compress(b"Bonjour"), headers={"Content-Encoding": "gzip"})
    server.pages["/b"] = Reply(b"Bonjour", headers={"Content-Encoding": "gzip"})  # says so, and is not
    assert ask(server, "/a").content == ask(server, "/b").content == b"Bonjour"
    assert server.asked[0].headers["user-agent"] == "Test"
    assert ask(server, "/nothing").status == 404


def test_this_machine_is_not_asked_by_default(server: Web) -> None:
    assert refuse(server, "/a", allows=http_client.is_public_ip) == "inner"
    assert server.asked == []


def test_a_redirection_does_not_lead_into_this_machine(server: Web) -> None:
    with web.serve() as other:
        server.pages["/a"] = Reply(status=302, headers={"Location": other.address("/secret")})
        assert refuse(server, "/a") == "inner"
        assert other.asked == []


def test_redirections_are_followed_and_said_when_they_are_for_good(server: Web) -> None:
    server.pages["/a"] = Reply(status=301, headers={"Location": "/b"})
    server.pages["/b"] = Reply(status=308, headers={"Location": "/été"})
    server.pages["/%C3%A9t%C3%A9"] = Reply(b"ok")
    server.pages["/c"] = Reply(status=302, headers={"Location": "/b"})
    server.pages["/round"] = Reply(status=302, headers={"Location": "/round"})
    server.pages["/file"] = Reply(status=302, headers={"Location": "file:///a"})
    assert (ask(server, "/a").url, ask(server, "/a").is_moved) == (server.address("/%C3%A9t%C3%A9"), True)
    assert ask(server, "/c").is_moved is False
    assert refuse(server, "/round") == "redirections"
    assert refuse(server, "/file") == "address"


def test_too_much_is_refused_also_when_it_is_packed_small(server: Web) -> None:
    server.pages["/a"] = Reply(b"x" * 2000)
    server.pages["/b"] = Reply(gzip.compress(b"x" * 100_000), headers={"Content-Encoding": "gzip"})
    server.pages["/c"] = Reply(itertools.repeat(b"x" * 500))  # without an end
    assert [refuse(server, path, most=1000) for path in ("/a", "/b", "/c")] == ["heavy"] * 3


def test_an_answer_that_drips_is_given_up(server: Web) -> None:
    def drip() -> Iterator[bytes]:
        for _time in range(40):
            time.sleep(0.05)
            yield b"x"

    server.pages["/a"] = lambda _asked: Reply(drip())
    began = time.monotonic()
    assert refuse(server, "/a", timeout=0.3) == "slow"
    assert time.monotonic() - began < 1.5


def test_an_answer_that_is_cut_short_is_none(server: Web) -> None:
    server.pages["/a"] = Reply([b"abc"], headers={"Content-Length": "10"})
    assert refuse(server, "/a") == "broken"


def test_a_server_that_was_stopped_is_silent() -> None:
    with web.serve() as gone:
        pass
    assert refuse(gone, "/") == "silence"


def test_a_proxy_of_this_machine_is_used(server: Web, monkeypatch: pytest.MonkeyPatch) -> None:
    with web.serve() as proxy:
        proxy.pages["/a"] = Reply(b"by the proxy")
        monkeypatch.setenv("http_proxy", proxy.address())
        for name in ("no_proxy", "NO_PROXY"):
            monkeypatch.delenv(name, raising=False)
        assert ask(server, "/a").content == b"by the proxy"
        assert refuse(server, "/a", allows=http_client.is_public_ip) == "inner"


@pytest.mark.parametrize(
    ("written", "address"),
    [
        (" exemple.fr/flux ", "https://exemple.fr/flux"),
        ("<http://exemple.fr/a?b=c d#e>", "http://exemple.fr/a?b=c%20d"),
        (
            "https://préfecture.exemple.fr/alertes été.xml",
            "https://xn--prfecture-c4a.exemple.fr/alertes%20%C3%A9t%C3%A9.xml",
        ),
        ("https://exemple.fr:99999/", ""),
        ("inondation", ""),
        ("ftp://exemple.fr/", ""),
        ("", ""),
    ],
)
def test_an_address_is_read_as_a_browser_does(written: str, address: str) -> None:
    assert http_client.normalize_url(written) == address
