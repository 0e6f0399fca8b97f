"""Shared tools for HTTP benchmarks: Boucle and baseline servers, and a keep-alive load client."""

import contextlib
import json
import os
import selectors
import socket
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from benchmarks import figures, ground
from tests.journeys import servers

SECONDS = float(os.environ.get("BENCH_SECONDS", "3"))
THREADS = "4"  # request threads in each server's single process
# Each run starts again from its first URL, so with a page cache it would partly measure the cache.
NO_PAGE_CACHE = {"BOUCLE_READY_MEGABYTES": "0"}
PORT = int(os.environ.get("BENCH_PORT", "8180"))


class LoadResult(NamedTuple):
    rate: float  # responses per second
    median: float  # milliseconds
    p99: float  # milliseconds
    failures: int


@contextlib.contextmanager
def run_server(target: str, port: int, **environment: str) -> Iterator[int]:
    """Run Granian with one process for the duration of the block."""
    options = ["--interface", "wsgi", "--workers", "1", "--blocking-threads", THREADS, "--no-log"]
    command = [sys.executable, "-m", "granian", target, "--port", str(port), *options]
    process = subprocess.Popen(command, env={**os.environ, **environment}, stdout=subprocess.DEVNULL)
    try:
        wait_for_port(port)
        yield port
    finally:
        process.terminate()
        process.wait(timeout=30)


@contextlib.contextmanager
def run_site() -> Iterator[int]:
    """Run one web process of `boucle serve`. Delays under load depend on its queues, which plain Granian lacks."""
    server = servers.start(dict(os.environ), "--workers", "1", "--without-worker")
    try:
        yield int(server.address.rpartition(":")[2])
    finally:
        server.stop()


def wait_for_port(port: int) -> None:
    end = time.monotonic() + 30
    while time.monotonic() < end:
        with contextlib.suppress(OSError):
            socket.create_connection(("127.0.0.1", port), 1).close()
            return
        time.sleep(0.1)
    raise SystemExit(f"No server answers on port {port}.")


@contextlib.contextmanager
def run_both_servers(baseline_data: dict[str, Any], **environment: str) -> Iterator[tuple[int, int]]:
    """Yield the ports of Boucle and of the baseline application, which gets these statements or responses."""
    file = ground.DATA_DIR / "bare.json"
    file.write_text(json.dumps({"database": get_database_path(), **baseline_data}, default=str), encoding="utf-8")
    with (
        run_server("config.wsgi:application", PORT, **environment) as boucle,
        run_server("benchmarks.bare:application", PORT + 1, BENCH_FILE=str(file)) as baseline,
    ):
        yield boucle, baseline


def get_database_path() -> str:
    return str(Path(os.environ["BOUCLE_DATA"]) / "boucle.sqlite3")


def build_request(address: str, **headers: str) -> bytes:
    lines = [f"GET {address} HTTP/1.1", "Host: localhost", *(f"{name}: {value}" for name, value in headers.items())]
    return ("\r\n".join(lines) + "\r\n\r\n").encode()


class Connection:
    """A keep-alive connection with one request in flight at a time."""

    def __init__(self, port: int) -> None:
        self.socket = socket.create_connection(("127.0.0.1", port))
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.buffer = b""
        self.expected_length: int | None = None
        self.is_chunked = False
        self.sent_at = 0.0

    def send_request(self, raw_request: bytes) -> None:
        self.buffer, self.expected_length, self.sent_at = b"", None, time.perf_counter()
        self.socket.sendall(raw_request)

    def poll_response(self) -> bool:
        """Read what has arrived and return whether the response is complete."""
        self.buffer += self.socket.recv(1 << 18)
        if self.expected_length is None:
            head, found, _ = self.buffer.partition(b"\r\n\r\n")
            if not found:
                return False
            self.is_chunked = b"transfer-encoding: chunked" in head.lower()
            self.expected_length = len(head) + 4 + _parse_content_length(head)
        return self.buffer.endswith(b"\r\n0\r\n\r\n") if self.is_chunked else len(self.buffer) >= self.expected_length

    @property
    def status(self) -> int:
        return int(self.buffer[9:12])


def _parse_content_length(head: bytes) -> int:
    for line in head.split(b"\r\n")[1:]:
        name, _, value = line.partition(b":")
        if name.lower() == b"content-length":
            return int(value)
    return 0


def run_load(port: int, requests: Sequence[bytes], connections: int, seconds: float = SECONDS) -> LoadResult:
    """Cycle through the requests on that many connections."""
    selector = selectors.DefaultSelector()
    for index in range(connections):
        connection = Connection(port)
        connection.send_request(requests[index % len(requests)])
        selector.register(connection.socket, selectors.EVENT_READ, connection)
    sent, failures, times = connections, 0, []
    started = time.perf_counter()
    while (now := time.perf_counter()) - started < seconds or not times:
        for key, _ in selector.select(1):
            connection = key.data
            if connection.poll_response():
                times.append(time.perf_counter() - connection.sent_at)
                failures += connection.status not in (200, 304)
                connection.send_request(requests[sent % len(requests)])
                sent += 1
    times.sort()
    for key in list(selector.get_map().values()):
        key.data.socket.close()
    percentiles = [times[int(len(times) * share)] * 1000 for share in (0.5, 0.99)]
    return LoadResult(len(times) / (now - started), *percentiles, failures)


def fetch(port: int, url: str) -> tuple[int, dict[str, str], bytes]:
    """Return one response's status, lower-cased headers and body."""
    connection = Connection(port)
    connection.send_request(build_request(url))
    while not connection.poll_response():
        pass
    head, _, body = connection.buffer.partition(b"\r\n\r\n")
    pairs = (line.decode().split(":", 1) for line in head.split(b"\r\n")[1:])
    return connection.status, {name.lower(): value.strip() for name, value in pairs}, body


def compare_servers(name: str, ports: tuple[int, int], requests: Sequence[bytes], min_ratio: float) -> None:
    """Load both servers in turn with 1 and 16 connections, and report their rates."""
    for connections in (1, 16):
        for port in ports:
            fetch(port, requests[-1].split()[1].decode())  # warm up imports
            run_load(port, requests[-50:], connections, SECONDS / 4)  # warm up
        ours, baseline = (run_load(port, requests, connections) for port in ports)
        report_rates(name, connections, ours, baseline, min_ratio)


def report_rates(name: str, connections: int, ours: LoadResult, baseline: LoadResult, min_ratio: float) -> bool:
    if failures := ours.failures + baseline.failures:
        figures.report(f"{name}, failed requests", failures, at_most=0)
    label = f"{name} ({connections})"
    return figures.report(label, ours.rate, "/s", baseline=baseline.rate, at_least=min_ratio, relative=True)
