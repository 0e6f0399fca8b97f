"""Benchmark sixteen concurrent API clients proposing fiches, against raw inserts of one durable transaction each.

python -m benchmarks.propose [--postgresql]

Both write to the same tables in turn; SQLite syncs each transaction (`synchronous=FULL`).
"""

import contextlib
import os
import random
import selectors
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator
from itertools import islice
from typing import Any

import orjson

from benchmarks import figures, ground, profiles, raw, web
from tests import postgresql
from tests.journeys import servers

MIN_RATIO = 1 / 5
FICHES, WRITERS = 100_000, 16
ROUNDS = 3  # alternating, so that other load affects both
PROPOSED = int(os.environ.get("BENCH_PROPOSED", "600"))  # per round
INSERTED = 5 * PROPOSED
TOWN = "69266"


def main() -> None:
    if "--postgresql" not in sys.argv[1:]:
        return measure()
    with postgresql.server() as url:
        host = url.split("host=")[1]
        subprocess.run([postgresql.binaries() / "createdb", "-h", host, "-U", "boucle", "boucle"], check=True)
        os.environ["DATABASE_URL"] = url
        return measure()


def measure() -> None:
    requests = _generate_requests(_prepare_database())
    with _serve(requests, "--without-worker") as port:
        before = _count_rows()
        with raw.capture_inserts() as statements:
            _send_proposals(port, requests, 1)
    each = [now - then for now, then in zip(_count_rows(), before, strict=True)]
    proposed, inserted, failures = 0.0, 0.0, 0
    for _ in range(ROUNDS):
        with _serve(requests) as port:
            before = _count_rows()
            seconds, failed = _send_proposals(port, requests, PROPOSED)
        if _count_rows() != [then + (PROPOSED - failed) * more for then, more in zip(before, each, strict=True)]:
            raise SystemExit("Some acknowledged fiches were not stored.")
        proposed, failures = proposed + seconds, failures + failed
        inserted += raw.replay_inserts(statements, INSERTED, WRITERS)
        _clear_worker_queues()
    _report_results(ROUNDS * PROPOSED / proposed, ROUNDS * INSERTED / inserted, failures, requests)


def _prepare_database() -> str:
    """Set up a database with every commune and `FICHES` fiches, and return an API key that may write there."""
    if os.environ.get("DATABASE_URL"):
        ground.setup_with_fiches(FICHES)
    else:  # work on a copy, so that the other benchmarks keep their database
        seed = f"from benchmarks import ground; ground.setup_with_fiches({FICHES})"
        subprocess.run([sys.executable, "-c", seed], check=True)
        shutil.rmtree(ground.DATA_DIR / "propose", ignore_errors=True)
        shutil.copytree(ground.DATA_DIR / f"sqlite-{FICHES}", ground.DATA_DIR / "propose")
        ground.setup_database("propose")
    from boucle.commons.opendata.actions import keys

    return keys.create_key(name="benchmark", per_hour=1_000_000)


@contextlib.contextmanager
def _serve(requests: Iterator[bytes], *options: str) -> Iterator[int]:
    """Run one web process and, by default, its worker. Yield the port once every thread is warmed up."""
    environment = {**os.environ, "BOUCLE_MAIL_BACKEND": "django.core.mail.backends.dummy.EmailBackend"}
    server = servers.start(environment, "--workers", "1", *options)
    try:
        port = int(server.address.rsplit(":", 1)[1])
        _send_proposals(port, requests, WRITERS)
        yield port
    finally:
        server.stop()


def _clear_worker_queues() -> None:
    """Drop the work that the raw inserts queued, or the worker would do it during the next round."""
    from boucle.foundation.lifecycle.models import Delivery
    from boucle.foundation.messages.models import OutgoingEmail

    Delivery.objects.all().delete()
    OutgoingEmail.objects.update(next_at=None)


def _count_rows() -> list[int]:
    from boucle.foundation.lifecycle.models import Contact, Contribution, Revision, Transition

    proposals = Transition.objects.filter(verb="propose")  # the worker adds other transitions meanwhile
    return [proposals.count(), *(table.objects.count() for table in (Contribution, Revision, Contact))]


def _report_results(ours: float, baseline: float, failures: int, requests: Iterator[bytes]) -> None:
    is_met = figures.report(
        f"API proposals ({WRITERS})", ours, "/s", baseline=baseline, at_least=MIN_RATIO, relative=True
    )
    figures.report(f"of {ROUNDS * PROPOSED:,}, failed", failures, at_most=0)
    if not is_met:
        profiles.profile_requests("a proposal", islice(requests, 50))


def _generate_requests(key: str) -> Iterator[bytes]:
    """Yield requests endlessly, each with a new fiche and idempotency key."""
    rng = random.Random(ground.SEED)
    number = 0
    while True:
        number += 1
        content = orjson.dumps(build_payload(rng, number))
        lines = [
            "POST /api/v1/fiches HTTP/1.1",
            "Host: localhost",
            f"Authorization: Bearer {key}",
            f"Idempotency-Key: fiche-{number}",
            "Content-Type: application/json",
            f"Content-Length: {len(content)}",
        ]
        yield ("\r\n".join(lines) + "\r\n\r\n").encode() + content


def build_payload(rng: random.Random, number: int) -> dict[str, Any]:
    return {
        "title": f"{rng.choice(ground.TITLES)} {number}",
        "text": " ".join(rng.sample(ground.PHRASES, 4)),
        "theme": "repas-chauds",
        "territory": TOWN,
        "address": f"{number % 200} rue du Lac",
        "lat": round(45.7705 + rng.uniform(-0.005, 0.005), 6),
        "lon": round(4.8889 + rng.uniform(-0.005, 0.005), 6),
        "hours": "Mo-Fr 09:00-18:00",
        "organisation": rng.choice(ground.ORGANISATIONS),
        "audiences": ["families"],
        "contact": {"name": "Personne inventée", "email": f"fiche-{number}@example.org"},
    }


def _send_proposals(port: int, requests: Iterator[bytes], count: int) -> tuple[float, int]:
    """Send `count` requests, one at a time per connection; return the seconds taken and the number of failures."""
    selector = selectors.DefaultSelector()
    started, remaining, failures = time.perf_counter(), count, 0
    for _ in range(min(WRITERS, count)):
        connection = web.Connection(port)
        connection.send_request(next(requests))
        selector.register(connection.socket, selectors.EVENT_READ, connection)
        remaining -= 1
    while selector.get_map():
        for key, _ in selector.select(60):
            connection = key.data
            if not connection.poll_response():
                continue
            failures += connection.status != 201
            if remaining:
                connection.send_request(next(requests))
                remaining -= 1
            else:
                selector.unregister(connection.socket)
                connection.socket.close()
    return time.perf_counter() - started, failures


if __name__ == "__main__":
    figures.run(main)
