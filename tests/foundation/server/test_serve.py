"""`boucle serve`: what ends is started again, nothing outlives it, and no port is shared with another server."""

import contextlib
import os
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import psutil
import pytest

from boucle.foundation.server import supervisor
from tests.foundation.server.serve_helpers import free_port, is_responding, wait_for

pytestmark = pytest.mark.slow
WEB = """
import resource, sys, threading, time
resource.setrlimit(resource.RLIMIT_NOFILE, (1024, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))  # the usual default
from boucle.foundation.server import supervisor

stop = threading.Event()
async def hello(scope, receive, send):
    await send({"type": "http.response.start", "status": 200, "headers": []})
    await send({"type": "http.response.body", "body": b"Hello world!"})
def build(threads):
    print("loading", file=sys.stderr, flush=True)
    time.sleep(0.5)
    return hello
worker = supervisor.SupervisedWorker(stop, lambda: time.sleep(600))
try:
    supervisor.serve("127.0.0.1", int(sys.argv[1]), 1, 1, stop, "__main__:build")
finally:
    worker.stop()
"""


def children(process: int) -> set[int]:
    return {child.pid for child in psutil.Process(process).children()}


@pytest.fixture
def server(tmp_path: Path) -> Iterator[tuple[subprocess.Popen[bytes], int]]:
    """One web process and a stand-in for the worker."""
    port = free_port()
    command = [sys.executable, "-c", WEB, str(port)]
    with (tmp_path / "said").open("w") as output:
        process = subprocess.Popen(command, stderr=output, start_new_session=True)
    yield process, port
    with contextlib.suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
    process.wait()


def test_what_is_killed_is_started_again_and_nothing_outlives_the_server(
    server: tuple[subprocess.Popen[bytes], int], tmp_path: Path
) -> None:
    process, port = server
    wait_for(lambda: is_responding(port))
    before = children(process.pid)
    assert len(before) >= 2  # the web server and the worker
    for child in before:
        os.kill(child, signal.SIGKILL)
    wait_for(lambda: len(children(process.pid) - before) == len(before) and is_responding(port))
    left = children(process.pid)
    with pytest.raises(supervisor.BindError, match=f"Le port {port} est déjà pris"):
        supervisor.wait_for_port("127.0.0.1", port, 0.1)
    os.kill(process.pid, signal.SIGTERM)
    assert process.wait(timeout=60) == 0
    assert "Traceback" not in (tmp_path / "said").read_text()
    wait_for(lambda: not any(map(psutil.pid_exists, left)))
    supervisor.wait_for_port("127.0.0.1", port)


def test_a_port_that_does_not_exist_is_refused() -> None:
    """The system would take the rest of a division by 65536."""
    with pytest.raises(supervisor.BindError, match="99999 n’existe pas"):
        supervisor.wait_for_port("127.0.0.1", 99999)


@pytest.mark.parametrize("each", [signal.SIGINT, signal.SIGTERM])
def test_a_signal_to_all_processes_at_once_ends_them_quickly(
    server: tuple[subprocess.Popen[bytes], int], tmp_path: Path, each: signal.Signals
) -> None:
    """So does Ctrl-C in a terminal, and systemd."""
    process, port = server
    wait_for(lambda: is_responding(port))
    os.killpg(process.pid, each)
    assert process.wait(timeout=8) == 0
    output = (tmp_path / "said").read_text()
    assert "Traceback" not in output and "ended" not in output


def test_a_server_that_is_stopped_while_it_loads_ends_quickly(
    server: tuple[subprocess.Popen[bytes], int], tmp_path: Path
) -> None:
    process = server[0]
    wait_for(lambda: "loading" in (tmp_path / "said").read_text())
    os.killpg(process.pid, signal.SIGINT)
    assert process.wait(timeout=supervisor.GRACE_SECONDS - 1) == 0


def test_web_processes_end_with_a_server_that_was_killed(server: tuple[subprocess.Popen[bytes], int]) -> None:
    process, port = server
    wait_for(lambda: is_responding(port))
    os.kill(process.pid, signal.SIGKILL)
    process.wait()
    wait_for(lambda: supervisor.is_port_free("127.0.0.1", port))


def test_one_process_serves_thousands_of_open_connections(server: tuple[subprocess.Popen[bytes], int]) -> None:
    port = server[1]
    wait_for(lambda: is_responding(port))
    with contextlib.ExitStack() as connections:
        for _ in range(min(5000, supervisor.reserve_connections())):
            # Under 30 seconds, after which the server closes idle connections and so makes room.
            connection = connections.enter_context(socket.create_connection(("127.0.0.1", port), 20))
            connection.sendall(b"GET / HTTP/1.1\r\nHost: localhost\r\n\r\n")
            assert connection.recv(12, socket.MSG_WAITALL) == b"HTTP/1.1 200"
