"""Benchmark users panning and zooming the map: each move requests a new, uncached bounding box.

python -m benchmarks.moving [number of fiches]
"""

import random
import selectors
import sys
import time
from collections.abc import Iterator

from benchmarks import figures, ground, web

USERS = 16
MAX_P95_MS = 200
TOWNS = ((45.76, 4.84), (48.86, 2.35), (43.30, 5.37), (50.63, 3.06), (47.22, -1.55), (44.84, -0.58))


def main() -> None:
    number = int(sys.argv[1]) if sys.argv[1:] else 1_000_000
    ground.setup_with_fiches(number)
    with web.run_server("config.wsgi:application", web.PORT) as port:
        web.fetch(port, next(_generate_move_urls(random.Random(0))))
        times = sorted(_measure_moves(port))
    p95 = times[int(len(times) * 0.95)] * 1000
    figures.report(f"{USERS} people pan a map of {number:,} fiches, p95", p95, "ms", at_most=MAX_P95_MS)


def _generate_move_urls(rng: random.Random) -> Iterator[str]:
    """Simulate one user who picks a town, then zooms and pans as if looking for a street."""
    while True:
        lat, lon = rng.choice(TOWNS)
        zoom = rng.randint(9, 12)
        for _ in range(12):
            width = 360 / 2**zoom * 4.4  # a screen of 1,130 pixels
            west, south = lon - width / 2, lat - width * 0.17
            box = f"{west:.5f},{south:.5f},{west + width:.5f},{south + width * 0.34:.5f}"
            yield f"/t/france/clusters/?z={zoom}&box={box}"
            zoom = min(18, max(7, zoom + rng.choice((-1, 0, 0, 1, 1))))
            lat, lon = lat + rng.gauss(0, width / 8), lon + rng.gauss(0, width / 4)


def _measure_moves(port: int) -> Iterator[float]:
    """Yield each response's seconds; every user moves again as soon as the response arrives."""
    selector = selectors.DefaultSelector()
    for user in range(USERS):
        connection, path = web.Connection(port), _generate_move_urls(random.Random(user + 1))
        connection.send_request(web.build_request(next(path)))
        selector.register(connection.socket, selectors.EVENT_READ, (connection, path))
    end = time.monotonic() + 5 * web.SECONDS
    while time.monotonic() < end:
        for key, _ in selector.select(1):
            connection, path = key.data
            if connection.poll_response():
                if connection.status != 200:
                    raise SystemExit(f"A response has the status {connection.status}.")
                yield time.perf_counter() - connection.sent_at
                connection.send_request(web.build_request(next(path)))
    for key in list(selector.get_map().values()):
        key.data[0].socket.close()


if __name__ == "__main__":
    figures.run(main)
