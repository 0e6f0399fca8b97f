"""The outbound HTTP client, against local servers."""

import gzip
import itertools
import socket
import ssl
import threading
import time
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from boucle.foundation.core import http_client
from tests.factories import web
from tests.factories.web import Reply, Web


@pytest.fixture
def server() -> Iterator[Web]:
    with web.serve() as made:
        yield made


def fetch(server: Web, path: str, **options: Any) -> http_client.Response:
    return http_client.fetch(
        server.address(path), user_agent="Test", **{"allows": server.allows, "timeout": 5, **options}
    )


def get_error_reason(server: Web, path: str, **options: Any) -> str:
    with pytest.raises(http_client.FetchError) as refused:
        fetch(server, path, **options)
    return refused.value.reason


def test_the_user_agent_is_sent_and_a_compressed_response_is_decompressed(server: Web) -> None:
    server.pages["/a"] = Reply(gzip.compress(b"Bonjour"), headers={"Content-Encoding": "gzip"})
    server.pages["/b"] = Reply(b"Bonjour", headers={"Content-Encoding": "gzip"})  # declared, but false
    assert fetch(server, "/a").content == fetch(server, "/b").content == b"Bonjour"
    assert server.asked[0].headers["user-agent"] == "Test"
    assert fetch(server, "/nothing").status == 404


def test_localhost_is_blocked_by_default(server: Web) -> None:
    assert get_error_reason(server, "/a", allows=http_client.is_public_ip) == "inner"
    assert server.asked == []


def test_a_redirect_cannot_lead_to_localhost(server: Web) -> None:
    with web.serve() as other:
        server.pages["/a"] = Reply(status=302, headers={"Location": other.address("/secret")})
        assert get_error_reason(server, "/a") == "inner"
        assert other.asked == []


def test_credentials_do_not_follow_a_redirect_to_another_origin(server: Web) -> None:
    with web.serve() as other:
        server.pages["/a"] = Reply(status=302, headers={"Location": "/b"})
        server.pages["/b"] = Reply(status=302, headers={"Location": other.address("/c")})
        fetch(
            server,
            "/a",
            headers={"Authorization": "Bearer x"},
            allows=lambda *to: server.allows(*to) or other.allows(*to),
        )
    assert ["authorization" in each.headers for each in (*server.asked, *other.asked)] == [True, True, False]


def test_redirects_are_followed_and_permanent_ones_reported(server: Web) -> None:
    server.pages["/a"] = Reply(status=301, headers={"Location": "/b"})
    server.pages["/b"] = Reply(status=308, headers={"Location": "/été"})
    server.pages["/%C3%A9t%C3%A9"] = Reply(b"ok")
    server.pages["/c"] = Reply(status=302, headers={"Location": "/b"})
    server.pages["/round"] = Reply(status=302, headers={"Location": "/round"})
    server.pages["/file"] = Reply(status=302, headers={"Location": "file:///a"})
    assert (fetch(server, "/a").url, fetch(server, "/a").is_moved) == (server.address("/%C3%A9t%C3%A9"), True)
    assert fetch(server, "/c").is_moved is False
    assert get_error_reason(server, "/round") == "redirections"
    assert get_error_reason(server, "/file") == "address"


def test_an_oversized_response_is_rejected_even_when_compressed(server: Web) -> None:
    server.pages["/a"] = Reply(b"x" * 2000)
    server.pages["/b"] = Reply(gzip.compress(b"x" * 100_000), headers={"Content-Encoding": "gzip"})
    server.pages["/c"] = Reply(itertools.repeat(b"x" * 500))  # without an end
    assert [get_error_reason(server, path, max_bytes=1000) for path in ("/a", "/b", "/c")] == ["heavy"] * 3


def drip(finished: threading.Event) -> Iterator[bytes]:
    for _time in range(400):
        time.sleep(0.05)
        yield b"x"
    finished.set()


def test_a_trickling_response_times_out(server: Web) -> None:
    finished = threading.Event()
    server.pages["/a"] = lambda _asked: Reply(drip(finished))
    assert get_error_reason(server, "/a", timeout=0.3) == "slow"
    assert not finished.is_set()


def test_a_truncated_response_is_an_error(server: Web) -> None:
    server.pages["/a"] = Reply([b"abc"], headers={"Content-Length": "10"})
    assert get_error_reason(server, "/a") == "broken"


def test_a_stopped_server_is_reported_as_unreachable() -> None:
    with web.serve() as gone:
        pass
    assert get_error_reason(gone, "/") == "silence"


def test_a_local_proxy_is_used(server: Web, monkeypatch: pytest.MonkeyPatch) -> None:
    with web.serve() as proxy:
        proxy.pages["/a"] = Reply(b"by the proxy")
        monkeypatch.setenv("http_proxy", proxy.address())
        for name in ("no_proxy", "NO_PROXY"):
            monkeypatch.delenv(name, raising=False)
        assert fetch(server, "/a").content == b"by the proxy"
        assert get_error_reason(server, "/a", allows=http_client.is_public_ip) == "inner"


def test_the_checked_ip_address_is_used_without_a_second_lookup(server: Web, monkeypatch: pytest.MonkeyPatch) -> None:
    lookups, resolve = [], socket.getaddrinfo

    def record(host: str, *args: Any, **options: Any) -> Any:
        lookups.append(host)
        return resolve("127.0.0.1", *args, **options)

    monkeypatch.setattr(socket, "getaddrinfo", record)
    http_client.fetch(f"http://localhost:{server.port}/", user_agent="Test", allows=server.allows)
    assert lookups == ["localhost", "127.0.0.1"]
    assert server.asked[0].headers["host"] == f"localhost:{server.port}"


def write_certificate(path: Path) -> None:
    """Write a self-signed certificate for localhost, and its key."""
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.now(UTC)
    name = x509.Name.from_rfc4514_string("CN=localhost")
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1, now - timedelta(1), now + timedelta(1))
    builder = builder.add_extension(x509.SubjectAlternativeName([x509.DNSName("localhost")]), critical=False)
    pem = serialization.Encoding.PEM
    private = key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    path.write_bytes(builder.sign(key, hashes.SHA256()).public_bytes(pem) + private)


def test_https_verifies_the_certificate_and_keeps_the_deadline(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    write_certificate(tmp_path / "localhost.pem")
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(tmp_path / "localhost.pem")

    def get(host: str, path: str, timeout: float = 5) -> bytes | str:
        url = f"https://{host}:{server.port}{path}"
        try:
            return http_client.fetch(url, user_agent="Test", allows=server.allows, timeout=timeout).content
        except http_client.FetchError as error:
            return error.reason

    with web.serve(tls) as server:
        finished = threading.Event()
        server.pages = {"/a": Reply(b"ok"), "/slow": Reply(drip(finished))}
        assert get("localhost", "/a") == "certificate"
        monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "localhost.pem"))
        assert (get("localhost", "/a"), get("127.0.0.1", "/a")) == (b"ok", "certificate")
        assert get("localhost", "/slow", timeout=0.5) == "slow"
        assert not finished.is_set()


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
def test_a_url_is_parsed_as_a_browser_does(written: str, address: str) -> None:
    assert http_client.normalize_url(written) == address
