"""A scriptable local web server, the only one that tests contact."""

import ssl
import threading
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qsl, urlsplit


@dataclass(frozen=True)
class RecordedRequest:
    """A received request, with lowercase header names."""

    method: str
    path: str
    query: dict[str, str]
    headers: dict[str, str]


@dataclass(frozen=True)
class Reply:
    """A response; the chunks of `content` are streamed without Content-Length."""

    content: bytes | Iterable[bytes] = b""
    status: int = 200
    headers: Mapping[str, str] = field(default_factory=dict)


Answers = Callable[[RecordedRequest], Reply]


@dataclass
class Web:
    """`pages`: a reply, or what makes it, by path; anything else is 404."""

    port: int = 0
    pages: dict[str, Reply | Answers] = field(default_factory=dict)
    asked: list[RecordedRequest] = field(default_factory=list)

    def address(self, path: str = "/") -> str:
        return f"http://127.0.0.1:{self.port}{path}"

    def allows(self, place: str, port: int) -> bool:
        """For whoever asks: this server, and nothing else of this machine."""
        return (place, port) == ("127.0.0.1", self.port)

    def answer(self, asked: RecordedRequest) -> Reply:
        self.asked.append(asked)
        page = self.pages.get(asked.path, Reply(status=404))
        return page(asked) if callable(page) else page


@contextmanager
def serve(tls: ssl.SSLContext | None = None) -> Iterator[Web]:
    web = Web()

    class Handler(BaseHTTPRequestHandler):
        def answer(self) -> None:
            parts = urlsplit(self.path)
            headers = {name.lower(): value for name, value in self.headers.items()}
            reply = web.answer(RecordedRequest(self.command, parts.path, dict(parse_qsl(parts.query)), headers))
            self.send_response(reply.status)
            for name, value in reply.headers.items():
                self.send_header(name, value)
            if isinstance(reply.content, bytes):
                self.send_header("Content-Length", str(len(reply.content)))
            self.end_headers()
            if self.command != "HEAD":
                self.send(reply.content)

        def send(self, content: bytes | Iterable[bytes]) -> None:
            try:
                for piece in [content] if isinstance(content, bytes) else content:
                    self.wfile.write(piece)
                    self.wfile.flush()
            except OSError:
                return  # the client has disconnected

        do_GET = do_HEAD = do_POST = answer  # noqa: N815  # names of the standard library

        def log_message(self, *_arguments: Any) -> None:
            """Says nothing."""

    made = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    if tls:
        made.socket = tls.wrap_socket(made.socket, server_side=True)
    web.port = made.server_port
    thread = threading.Thread(target=made.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True)
    thread.start()
    try:
        yield web
    finally:
        made.shutdown()
        made.server_close()
        thread.join()
