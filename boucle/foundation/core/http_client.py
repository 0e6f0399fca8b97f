"""HTTP client for user-supplied URLs, with time and size limits and SSRF protection.

The IP address is checked when connecting and at each redirect, because DNS can change in between (rebinding).
"""

import ipaddress
import socket
import ssl
import threading
import urllib.request
import zlib
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from http import HTTPStatus
from typing import Any
from urllib.parse import quote, unquote, urljoin, urlsplit, urlunsplit

import urllib3

TIMEOUT_SECONDS = 15.0  # for the whole response
MAX_SILENCE_SECONDS = 300.0  # during a long download
MAX_BYTES = 5_000_000
CHUNK_BYTES = 64 * 1024
SECRET_HEADERS = ("authorization", "apikey")
REDIRECT_STATUSES = frozenset({301, 302, 303, 307, 308})
PERMANENT_REDIRECT_STATUSES = frozenset({301, 308})
MAX_REDIRECTS = 5
DEFAULT_PROXY_PORT = 3128
DEFAULT_PORTS = {"http": 80, "https": 443}
COMPRESSION_MAGIC = (b"\x1f\x8b", b"\x78")  # gzip and zlib; some servers declare gzip but send plain text
URL_SAFE_CHARACTERS = "/%:=&?~#+!$,;'@()*[]"

AddressFilter = Callable[[str, int], bool]  # (IP address, port)
Headers = Mapping[str, str]


class FetchError(OSError):
    """A request failed.

    `reason` is "address" (invalid URL), "inner" (forbidden IP address), "name" (DNS failure), "silence" (network
    error), "slow" (timeout), "heavy" (body too large), "certificate", "broken" (invalid response) or "redirections"
    (too many).
    """

    def __init__(self, reason: str, detail: str = "") -> None:
        super().__init__(reason, detail)
        self.reason = reason
        self.detail = detail


@dataclass(frozen=True)
class Response:
    """An HTTP response. `url` is the final URL. `is_moved` is true if it was reached by permanent redirects only."""

    status: int
    url: str
    headers: Headers  # lower-case names
    content: bytes = b""
    is_moved: bool = False


def is_public_ip(ip: str, _port: int) -> bool:
    found = ipaddress.ip_address(ip.partition("%")[0])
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
    netloc = (f"[{host}]" if ":" in host else host) + port
    return urlunsplit(
        (parts.scheme, netloc, quote(parts.path, URL_SAFE_CHARACTERS), quote(parts.query, URL_SAFE_CHARACTERS), "")
    )


def fetch(
    url: str,
    *,
    user_agent: str,
    method: str = "GET",
    headers: Headers | None = None,
    body: bytes | None = None,
    allows: AddressFilter = is_public_ip,
    timeout: float = TIMEOUT_SECONDS,
    max_bytes: int = MAX_BYTES,
    on_chunk: Callable[[bytes], object] | None = None,
) -> Response:
    """Send a request and return the response, whatever its status. Raise FetchError if no complete one arrives.

    Redirects are followed unless the request has a body. `allows(ip, port)` says whether an address may be contacted.
    `max_bytes` limits the decompressed response body, and 0 means that the body is not read. With `on_chunk`, the body
    of a 200 response is passed to that function instead of being returned.
    """
    defaults = {"User-Agent": user_agent, "Accept": "*/*", "Accept-Encoding": "gzip", "Connection": "close"}
    fetcher = _Fetcher(method, {**defaults, **(headers or {})}, allows, timeout, max_bytes, body, on_chunk)
    timer = threading.Timer(timeout, fetcher.abort)
    timer.daemon = True
    timer.start()
    try:
        response = fetcher.follow_redirects(url)
    except (OSError, urllib3.exceptions.HTTPError, ValueError, zlib.error) as error:
        raise (FetchError("slow") if fetcher.timed_out else _convert_error(error)) from error
    finally:
        timer.cancel()
        for sock in fetcher.sockets:
            sock.close()
    if fetcher.timed_out:  # a body without a declared length looks complete even when it was cut off
        raise FetchError("slow")
    return response


@dataclass
class _Fetcher:
    method: str
    headers: Headers
    allows: AddressFilter
    timeout: float
    max_bytes: int
    body: bytes | None
    on_chunk: Callable[[bytes], object] | None
    sockets: list[socket.socket] = field(default_factory=list)
    timed_out: bool = False

    def abort(self) -> None:
        """Shut down the sockets at the overall deadline. urllib3's timeouts miss a server that sends bytes slowly."""
        self.timed_out = True
        for sock in list(self.sockets):
            with suppress(OSError):
                sock.shutdown(socket.SHUT_RDWR)

    def follow_redirects(self, url: str) -> Response:
        codes: list[int] = []
        while len(codes) <= MAX_REDIRECTS:
            response = self.request(url)
            if response.status not in REDIRECT_STATUSES or "location" not in response.headers or self.body:
                return replace(response, is_moved=bool(codes) and PERMANENT_REDIRECT_STATUSES.issuperset(codes))
            codes.append(response.status)
            previous = url
            url = normalize_url(urljoin(url, response.headers["location"]))
            if urlsplit(url)[:2] != urlsplit(previous)[:2]:  # never send credentials to another origin
                self.headers = {
                    name: value for name, value in self.headers.items() if name.lower() not in SECRET_HEADERS
                }
        raise FetchError("redirections")

    def request(self, url: str) -> Response:
        with self.build_manager(url) as manager:
            options: dict[str, Any] = {"redirect": False, "retries": False, "preload_content": False}
            response = manager.request(
                self.method,
                url,
                body=self.body,
                headers=self.headers,
                timeout=min(self.timeout, MAX_SILENCE_SECONDS),
                **options,
            )
            with response:
                headers = {name.lower(): value for name, value in response.headers.items()}
                return Response(response.status, url, headers, self.read_body(response) if self.max_bytes else b"")

    def build_manager(self, url: str) -> urllib3.PoolManager:
        """Return a manager that connects only to the URL's checked IP addresses, or to the environment's proxy."""
        parts = urllib3.util.parse_url(url)
        if parts.scheme not in DEFAULT_PORTS or not parts.host:
            raise FetchError("address", url)
        host = parts.host.strip("[]")
        port = parts.port or DEFAULT_PORTS[parts.scheme]
        manager = build_proxy_manager(parts.scheme, host) or urllib3.PoolManager()
        try:
            hosts = self.resolve_host(host, port)
        except FetchError as error:
            if error.reason != "name" or not manager.proxy:  # often only the proxy can resolve public names
                raise
        if manager.proxy:
            hosts = [str(manager.proxy.host).strip("[]")]
            port = manager.proxy.port or DEFAULT_PROXY_PORT
        pool = manager.connection_from_url(url)
        # `_new_conn` is private, but urllib3's own SOCKS support overrides it too.
        overrides = {"_new_conn": lambda _connection: self.connect(hosts, port)}
        pool.ConnectionCls = type("GuardedConnection", (pool.ConnectionCls,), overrides)
        return manager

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

    def connect(self, hosts: list[str], port: int) -> socket.socket:
        if self.timed_out:
            raise TimeoutError
        try:
            sock = socket.create_connection((hosts[0], port), self.timeout / 2 if hosts[1:] else self.timeout)
        except OSError:
            if hosts[1:]:
                return self.connect(hosts[1:], port)
            raise
        self.sockets.append(sock.dup())  # duplicated, because TLS detaches the original socket
        if self.timed_out:
            self.abort()
        return sock

    def read_body(self, response: urllib3.BaseHTTPResponse) -> bytes:
        content = b""
        if self.on_chunk is not None:
            # urllib3 decompresses a chunked body only if it is asked to.
            for chunk in response.stream(CHUNK_BYTES, decode_content=True) if response.status == HTTPStatus.OK else ():
                self.max_bytes -= len(chunk)
                if self.max_bytes < 0:
                    raise FetchError("heavy")
                self.on_chunk(chunk)
            return content
        while len(content) <= self.max_bytes and (chunk := response.read(CHUNK_BYTES, decode_content=False)):
            content += chunk
        is_encoded = response.headers.get("content-encoding", "identity") != "identity"
        if len(content) <= self.max_bytes and is_encoded and content.startswith(COMPRESSION_MAGIC):
            content = zlib.decompressobj(32 + zlib.MAX_WBITS).decompress(content, self.max_bytes + 1)
        if len(content) > self.max_bytes:
            raise FetchError("heavy")
        return content


def build_proxy_manager(scheme: str, host: str) -> urllib3.ProxyManager | None:
    proxy = None if urllib.request.proxy_bypass(host) else urllib.request.getproxies().get(scheme)
    if not proxy:
        return None
    parts = urllib3.util.parse_url(proxy if "://" in proxy else f"http://{proxy}")
    headers = urllib3.make_headers(proxy_basic_auth=parts.auth and unquote(parts.auth))
    return urllib3.ProxyManager(parts._replace(port=parts.port or DEFAULT_PROXY_PORT).url, proxy_headers=headers)


def _convert_error(error: Exception) -> FetchError:
    while error.args and isinstance(error.args[-1], Exception):  # urllib3 wraps the original error
        error = error.args[-1]
    if isinstance(error, FetchError):
        return FetchError(error.reason, error.detail)
    if isinstance(error, TimeoutError | urllib3.exceptions.TimeoutError):
        return FetchError("slow")
    if isinstance(error, ssl.SSLCertVerificationError):
        return FetchError("certificate", error.verify_message)
    return FetchError("silence" if isinstance(error, OSError) else "broken", str(error) or type(error).__name__)
