"""Benchmark sixteen concurrent API clients proposing fiches, against raw inserts of one durable transaction each.

python -m benchmarks.propose [--postgresql]

Both write to the same tables in turn; SQLite syncs each transaction (`synchronous=FULL`).
"""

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

from benchmarks import ground, profiles, raw, web
from tests import postgresql
from tests.journeys import servers

TARGET_RATIO, MIN_RATIO = 1 / 4, 1 / 20
WRITERS = 16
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
    key = _prepare_database()
    server = servers.start(dict(os.environ), "--workers", "2", "--without-worker")
    try:
        _compare(int(server.address.rsplit(":", 1)[1]), _generate_requests(key))
    finally:
        server.stop()


def _prepare_database() -> str:
    """Create a database with every French commune and one open town, and return an API key that may write there."""
    shutil.rmtree(ground.DATA_DIR / "propose", ignore_errors=True)
    ground.setup_database("propose")
    from boucle.commons.opendata.actions import keys
    from boucle.foundation.situations import actions as situations_actions
    from boucle.foundation.territories import actions, data
    from boucle.foundation.territories.models import Territory

    actions.load_territories(places=data.list_places(countries=["FR"]))
    situations_actions.load_themes()
    actions.open_territory(territory=Territory.objects.get(code=TOWN))
    return keys.create_key(name="benchmark", per_hour=1_000_000)


def _compare(port: int, requests: Iterator[bytes]) -> None:
    _send_proposals(port, requests, WRITERS)  # warm up every process's connections
    before = _count_rows()
    with raw.capture_inserts() as statements:
        _send_proposals(port, requests, 1)
    each = [now - then for now, then in zip(_count_rows(), before, strict=True)]
    proposed, inserted, failures = 0.0, 0.0, 0
    for _ in range(ROUNDS):
        before = _count_rows()
        seconds, failed = _send_proposals(port, requests, PROPOSED)
        if _count_rows() != [then + (PROPOSED - failed) * more for then, more in zip(before, each, strict=True)]:
            raise SystemExit("Rows of fiches that were acknowledged are not there.")
        proposed, failures = proposed + seconds, failures + failed
        inserted += raw.replay_inserts(statements, INSERTED, WRITERS)
    _report_results(ROUNDS * PROPOSED / proposed, ROUNDS * INSERTED / inserted, failures, requests)


def _count_rows() -> list[int]:
    from boucle.foundation.lifecycle.models import Contact, Contribution, Delivery, Revision, Transition
    from boucle.foundation.messages.models import OutgoingEmail

    return [table.objects.count() for table in (Contribution, Revision, Transition, Contact, Delivery, OutgoingEmail)]


def _report_results(ours: float, baseline: float, failures: int, requests: Iterator[bytes]) -> None:
    ratio = ours / baseline
    print(
        f"propose, {WRITERS} writers  {ours:7.1f}/s  raw, durable {baseline:7.0f}/s"
        f"  ratio {ratio:.3f} (target {TARGET_RATIO}: {'met' if ratio >= TARGET_RATIO else 'MISSED'}; "
        f"floor {MIN_RATIO})  {failures} failed, none lost of {ROUNDS * PROPOSED}"
    )
    if ratio < TARGET_RATIO:
        profiles.profile_requests("a proposal", islice(requests, 50))
    if ratio < MIN_RATIO or failures:
        raise SystemExit("Proposals failed." if failures else "Under the floor.")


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
    main()
