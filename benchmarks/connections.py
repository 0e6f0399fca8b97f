"""A new visitor's wait while one process of `boucle serve` holds many keep-alive connections.

python -m benchmarks.connections [connections]
"""

import os
import resource
import statistics
import subprocess
import sys
import tempfile
import time

from benchmarks import figures, web

PAGE = web.build_request("/guide/")
SAMPLE_SIZE = 100
MAX_RATIO = 3


def _fetch(connection: web.Connection) -> None:
    connection.socket.settimeout(20)
    connection.send_request(PAGE)
    while not connection.poll_response():
        if not connection.buffer:
            raise SystemExit("The server closed a connection.")
    if connection.status != 200:
        raise SystemExit(f"The server responded {connection.status}.")


def _measure(count: int) -> None:
    web.fetch(web.PORT, "/guide/")
    connections, waits = [], []
    for _ in range(count):
        start = time.perf_counter()
        connections.append(web.Connection(web.PORT))
        _fetch(connections[-1])
        waits.append((time.perf_counter() - start) * 1000)
    for connection in connections:  # proves that all were open together
        _fetch(connection)
    first, last = statistics.median(waits[:SAMPLE_SIZE]), statistics.median(waits[-SAMPLE_SIZE:])
    figures.report(
        f"a page with {count:,} connections open", last, "ms", baseline=first, at_most=MAX_RATIO, relative=True
    )


def main() -> None:
    count = int(sys.argv[1]) if sys.argv[1:] else 5000
    resource.setrlimit(resource.RLIMIT_NOFILE, (count + 100, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
    with tempfile.TemporaryDirectory() as folder:
        command = [sys.executable, "-m", "config.cli"]
        environment = {**os.environ, "BOUCLE_DATA": folder, "BOUCLE_LOG_LEVEL": "ERROR", "DATABASE_URL": ""}
        subprocess.run([*command, "upgrade"], env=environment, check=True, stdout=subprocess.DEVNULL)
        options = ["--port", str(web.PORT), "--workers", "1", "--without-worker"]
        with subprocess.Popen([*command, "serve", *options], env=environment) as server:
            try:
                web.wait_for_port(web.PORT)
                _measure(count)
            finally:
                server.terminate()


if __name__ == "__main__":
    figures.run(main)
