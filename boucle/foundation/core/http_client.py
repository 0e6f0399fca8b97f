"""HTTP client for user-supplied URLs, with time and size limits and SSRF protection.

The IP address is checked when connecting and at each redirect, because DNS can change in between (rebinding).
"""

import http.client
import ipaddress
import socket
import ssl
import threading
import urllib.request
import zlib
from base64 import b64encode
from collections.abc import Callable, Mapping
from contextlib import closing, suppress
from dataclasses import dataclass, field, replace
from urllib.parse import quote, unquote, urljoin, urlsplit, urlunsplit

TIMEOUT_SECONDS = 15.0  # for the whole response
MAX_BYTES = 5_000_000
CHUNK_BYTES = 64 * 1024
REDIRECT_STATUSES, PERMANENT_REDIRECT_STATUSES = frozenset({301, 302, 303, 307, 308}), frozenset({301, 308})
MAX_REDIRECTS = 5
DEFAULT_PORTS = {"http": 80, "https": 443}
COMPRESSION_MAGIC = (b"\x1f\x8b", b"\x78")  # gzip and zlib; some servers declare gzip but send plain text
URL_SAFE_CHARACTERS = "/%:=&?~#+!$,;'@()*[]"

AddressFilter = Callable[[str, int], bool]  # (IP address, port)
Headers = Mapping[str, str]


class FetchError(OSError):
    """`reason`: address, inner, name, silence, slow, heavy, certificate, broken or redirections."""

    def __init__(self, reason: str, said: str = "") -> None:
        super().__init__(reason, said)
        self.reason, self.detail = reason, said


@dataclass(frozen=True)
class Response:
    """HTTP response; `url` is the final URL, `is_moved` means that every redirect was permanent."""

    status: int
    url: str
    headers: Headers  # lower-case names
    content: bytes = b""
    is_moved: bool = False


def is_public_ip(place: str, _port: int) -> bool:
    found = ipaddress.ip_address(place.partition("%")[0])
    return (getattr(found, "ipv4_mapped", None) or found).is_global


def normalize_url(value: str) -> str:
    """Add the scheme and encode non-ASCII characters as a browser would; return "" if not an HTTP(S) URL."""
    text = value.strip().strip("<>\"'")
    try:
        parts = urlsplit(text if "://" in text else f"https://{text}")
        host = (parts.hostname or "").encode("idna").decode()
        port = f":{parts.port}" if parts.port else ""
    except ValueError:
        return ""
    if parts.scheme not in DEFAULT_PORTS or not ("." in host or ":" in host or host == "localhost") or " " in host:
        return ""
    place = (f"[{host}]" if ":" in host else host) + port
    return urlunsplit(
        (parts.scheme, place, quote(parts.path, URL_SAFE_CHARACTERS), quote(parts.query, URL_SAFE_CHARACTERS), "")
    )


def fetch(
    address: str,
    *,
    name: str,
    method: str = "GET",
    headers: Headers | None = None,
    allows: AddressFilter = is_public_ip,
    timeout: float = TIMEOUT_SECONDS,
    most: int = MAX_BYTES,
) -> Response:
    """Send one request and follow its redirects; `name` is the User-Agent.

    `max_bytes` limits the decompressed body; 0 skips it. Any status is returned. Raise FetchError if no complete
    response arrives.
    """
    request_headers = {
        "User-Agent": name,
        "Accept": "*/*",
        "Accept-Encoding": "gzip",
        "Connection": "close",
        **(headers or {}),
    }
    fetcher = Fetcher(allows, timeout, most)
    timer = threading.Timer(timeout, fetcher.abort)
    timer.daemon = True
    timer.start()
    try:
        return fetcher.follow_redirects(address, method, request_headers)
    except FetchError as error:
        raise (FetchError("slow") if fetcher.timed_out else error) from error
    except (OSError, http.client.HTTPException, ValueError, zlib.error) as error:
        raise fetcher.wrap_error(error) from error
    finally:
        timer.cancel()
        for each in fetcher.sockets:
            each.close()


@dataclass
class Fetcher:
    allows: AddressFilter
    timeout: float
    max_bytes: int
    sockets: list[socket.socket] = field(default_factory=list)
    timed_out: bool = False

    def abort(self) -> None:
        """Enforce the overall deadline: a server that trickles bytes never trips the socket timeout."""
        self.timed_out = True
        for each in list(self.sockets):
            with suppress(OSError):
                socket.socket.shutdown(each, socket.SHUT_RDWR)

    def wrap_error(self, error: Exception) -> FetchError:
        said = str(error) or type(error).__name__
        if self.timed_out or isinstance(error, TimeoutError):
            return FetchError("slow")
        if isinstance(error, ssl.SSLCertVerificationError):
            return FetchError("certificate", error.verify_message)
        return FetchError("silence" if isinstance(error, OSError) else "broken", said)

    def follow_redirects(self, address: str, method: str, headers: Headers) -> Response:
        codes: list[int] = []
        while len(codes) <= MAX_REDIRECTS:
            response = self.request(address, method, headers)
            if response.status not in REDIRECT_STATUSES or "location" not in response.headers:
                return replace(response, is_moved=bool(codes) and PERMANENT_REDIRECT_STATUSES.issuperset(codes))
            codes.append(response.status)
            address = normalize_url(urljoin(address, response.headers["location"]))
        raise FetchError("redirections")

    def request(self, address: str, method: str, headers: Headers) -> Response:
        parts = urlsplit(address)
        if parts.scheme not in DEFAULT_PORTS or not parts.hostname:
            raise FetchError("address", address)
        port = parts.port or DEFAULT_PORTS[parts.scheme]
        target = urlunsplit(("", "", parts.path or "/", parts.query, ""))
        proxy = _find_proxy(parts.scheme, parts.hostname)
        if proxy:
            connection, said = self.connect_via_proxy(proxy, parts.scheme, parts.hostname, port)
            target, headers = (target if parts.scheme == "https" else address), {**headers, **said}
        else:
            connection = self.connect(parts.scheme, parts.hostname, port)
        with closing(connection):
            connection.request(method, target, headers=dict(headers))
            with connection.getresponse() as response:
                return self.read_response(response, address)

    def connect(self, scheme: str, host: str, port: int) -> http.client.HTTPConnection:
        sock = self.open_socket(self.resolve_host(host, port), port)
        if scheme == "http":
            connection = http.client.HTTPConnection(host, port)
        else:
            connection = http.client.HTTPSConnection(host, port)
            context = ssl.create_default_context()
            sock = context.wrap_socket(sock, server_hostname=host, do_handshake_on_connect=False)
            self.sockets.append(sock)
            sock.do_handshake()
        connection.sock = sock
        return connection

    def resolve_host(self, host: str, port: int) -> list[str]:
        """Return the host's allowed IP addresses; raise FetchError if there are none."""
        try:
            found = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)
        except (OSError, UnicodeError) as error:
            raise FetchError("name", host) from error
        allowed = [str(each[4][0]) for each in found if self.allows(str(each[4][0]), port)]
        if not allowed:
            raise FetchError("inner", host)
        return allowed

    def open_socket(self, places: list[str], port: int) -> socket.socket:
        """Connect to the first IP address that accepts."""
        for place in places[:-1]:
            with suppress(OSError):
                return self.track_socket(socket.create_connection((place, port), self.timeout / 2))
        return self.track_socket(socket.create_connection((places[-1], port), self.timeout))

    def track_socket(self, made: socket.socket) -> socket.socket:
        self.sockets.append(made)
        return made

    def connect_via_proxy(
        self, proxy: str, scheme: str, host: str, port: int
    ) -> tuple[http.client.HTTPConnection, Headers]:
        """Return a connection to the proxy and the headers to add to the request."""
        try:
            self.resolve_host(host, port)
        except FetchError as error:
            if error.reason != "name":  # often only the proxy can resolve public names
                raise
        parts = urlsplit(proxy if "://" in proxy else f"http://{proxy}")
        credentials = b64encode(f"{unquote(parts.username or '')}:{unquote(parts.password or '')}".encode()).decode()
        said = {"Proxy-Authorization": f"Basic {credentials}"} if parts.username else {}
        connection_class = http.client.HTTPSConnection if scheme == "https" else http.client.HTTPConnection
        connection = connection_class(parts.hostname or "", parts.port or 3128, timeout=self.timeout)
        if scheme == "https":
            connection.set_tunnel(host, port, said)
        connection.connect()
        self.track_socket(connection.sock)
        return connection, {} if scheme == "https" else said

    def read_response(self, response: http.client.HTTPResponse, address: str) -> Response:
        headers = {name.lower(): value for name, value in response.getheaders()}
        if not self.max_bytes:
            return Response(response.status, address, headers)
        content = b""
        while len(content) <= self.max_bytes and (chunk := response.read(CHUNK_BYTES)):
            content += chunk
        if self.timed_out:
            raise FetchError("slow")
        if len(content) <= self.max_bytes and response.length:
            raise FetchError("broken", "cut short")
        is_compressed = headers.get("content-encoding", "identity") != "identity" and content.startswith(
            COMPRESSION_MAGIC
        )
        content = (
            zlib.decompressobj(32 + zlib.MAX_WBITS).decompress(content, self.max_bytes + 1)
            if is_compressed
            else content
        )
        if len(content) > self.max_bytes:
            raise FetchError("heavy")
        return Response(response.status, address, headers, content)


def _find_proxy(scheme: str, host: str) -> str:
    """Return the proxy that the environment sets for this host, or ""."""
    return "" if urllib.request.proxy_bypass(host) else urllib.request.getproxies().get(scheme, "")
