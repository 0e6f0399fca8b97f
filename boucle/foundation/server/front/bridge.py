"""Run a WSGI application in a pool of threads, for an ASGI server.

asgiref's adapter has one pool for all requests, and stores a whole upload before the application can refuse it.
"""

import asyncio
import io
import logging
import sys
from collections.abc import Awaitable, Callable, Iterable
from dataclasses import dataclass, field
from tempfile import SpooledTemporaryFile
from typing import Any
from urllib.parse import unquote_to_bytes

from boucle.foundation.core.page_cache import Application

Message = dict[str, Any]
Receive = Callable[[], Awaitable[Message]]
Send = Callable[[Message], Awaitable[None]]

MAX_PREFETCHED_BYTES = 16 * 1024 * 1024  # read before taking a thread, so that a slow phone holds none
MAX_BYTES_IN_MEMORY = 256 * 1024
BLOCK_BYTES = 64 * 1024

logger = logging.getLogger("boucle.requests")


def build_environ(scope: Message) -> dict[str, Any]:
    server = scope.get("server") or ("localhost", 80)
    client = scope.get("client") or ("", 0)
    environ: dict[str, Any] = {
        "REQUEST_METHOD": scope["method"],
        "SCRIPT_NAME": "",
        "PATH_INFO": unquote_to_bytes(scope["raw_path"].partition(b"?")[0]).decode("latin-1"),
        "QUERY_STRING": scope["query_string"].decode("latin-1"),
        "SERVER_NAME": server[0],
        "SERVER_PORT": str(server[1]),
        "SERVER_PROTOCOL": f"HTTP/{scope['http_version']}",
        "REMOTE_ADDR": client[0],
        "wsgi.version": (1, 0),
        "wsgi.url_scheme": scope["scheme"],
        "wsgi.input": io.BytesIO(),
        "wsgi.errors": sys.stderr,
        "wsgi.multithread": True,
        "wsgi.multiprocess": True,
        "wsgi.run_once": False,
    }
    for raw_name, raw_value in scope["headers"]:
        if b"_" in raw_name:  # it could pass for a header that the reverse proxy sets
            continue
        name = raw_name.decode("latin-1").upper().replace("-", "_")
        value = raw_value.decode("latin-1")
        key = name if name in ("CONTENT_TYPE", "CONTENT_LENGTH") else f"HTTP_{name}"
        environ[key] = f"{environ[key]}{'; ' if name == 'COOKIE' else ','}{value}" if key in environ else value
    return environ


class Body(io.RawIOBase):
    """A request's body. What `prefetch` did not read is received when the application asks for it."""

    def __init__(self, receive: Receive) -> None:
        self.receive = receive
        self.loop = asyncio.get_running_loop()
        self.has_more = True
        self.is_cut = False
        self.file: Any = SpooledTemporaryFile(MAX_BYTES_IN_MEMORY)  # noqa: SIM115  # closed with this object

    async def prefetch(self) -> None:
        self.file.seek(0)
        self.file.truncate()
        while self.has_more and self.file.tell() < MAX_PREFETCHED_BYTES:
            message = await self.receive()
            self.file.write(message.get("body", b""))
            self.has_more = message.get("more_body", False)
            self.is_cut = message["type"] == "http.disconnect"
        self.file.seek(0)

    def peek(self, size: int) -> bytes:
        start: bytes = self.file.read(size)
        self.file.seek(0)
        return start

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        data = self.file.read(len(buffer))
        if not data and self.has_more:
            asyncio.run_coroutine_threadsafe(self.prefetch(), self.loop).result()
            data = self.file.read(len(buffer))
        if self.is_cut:
            raise OSError("The client left before the end of its request.")
        buffer[: len(data)] = data
        return len(data)

    def close(self) -> None:
        self.file.close()
        super().close()


@dataclass
class Response:
    """Collects a WSGI response, and sends what it holds. `send` is None if nobody waits for the response."""

    send: Send | None
    status: int = 500
    headers: list[tuple[str, str]] = field(default_factory=list)
    body: bytearray = field(default_factory=bytearray)
    is_started: bool = False
    is_abandoned: bool = False

    def start(self, status: str, headers: list[tuple[str, str]], exc_info: Any = None) -> Callable[[bytes], object]:
        self.status = int(status[:3])
        self.headers = headers
        return self.body.extend

    async def flush(self, *, has_more: bool = False) -> None:
        body = bytes(self.body)
        self.body = bytearray()
        if self.send is None:
            return
        if not self.is_started:
            self.is_started = True
            headers = [(name.encode("latin-1"), value.strip().encode("latin-1")) for name, value in self.headers]
            await self.send({"type": "http.response.start", "status": self.status, "headers": headers})
        await self.send({"type": "http.response.body", "body": body, "more_body": has_more})


def run(application: Application, environ: dict[str, Any], response: Response, loop: asyncio.AbstractEventLoop) -> None:
    chunks: Iterable[bytes] = ()
    try:
        chunks = application(environ, response.start)
        is_stream = getattr(chunks, "streaming", False)
        is_sized = any(name.lower() == "content-length" for name, _value in response.headers)
        for chunk in chunks:
            if response.is_abandoned:
                break
            response.body += chunk
            if is_stream and (not is_sized or len(response.body) >= BLOCK_BYTES):
                asyncio.run_coroutine_threadsafe(response.flush(has_more=True), loop).result()
    except Exception:  # a stream has put its failure in its body, so the response is ended as it is
        if not response.is_abandoned:
            logger.exception("response failed")
    finally:
        if close := getattr(chunks, "close", None):
            close()  # in this thread, which owns the database connection
