"""Benchmark sixteen concurrent voters while the opinion map is recomputed, against raw inserts of the same rows.

python -m benchmarks.votes [--postgresql]

Both write to the same table in turn, one durable transaction each (`synchronous=FULL` on SQLite). A separate process
recomputes the map continuously, as the worker would.
"""

import contextlib
import os
import random
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from typing import Any

from benchmarks import figures, ground, raw
from tests import postgresql

MIN_RATIO = 1 / 10
WRITERS = 16
ROUNDS = 3  # alternating, so that other load affects both
VOTES_PER_ROUND = int(os.environ.get("BENCH_VOTES", "1600"))
INSERTED = 3 * VOTES_PER_ROUND
PARTICIPANTS, STATEMENTS, SEED_VOTES_EACH = 1000, 60, 30
TOWN = "69266"
CONSULTATION_VARIABLE = "BENCH_CONSULTATION"


def main() -> None:
    if "--postgresql" not in sys.argv[1:]:
        return measure()
    with postgresql.server() as url:
        host = url.split("host=")[1]
        subprocess.run([postgresql.binaries() / "createdb", "-h", host, "-U", "boucle", "boucle"], check=True)
        os.environ["DATABASE_URL"] = url
        return measure()


def measure() -> None:
    ground.setup_database("votes", fresh=True)
    consultation = _seed_consultation()
    with _run_map_process(consultation.pk) as maps:
        _compare(consultation, maps)


def _seed_consultation() -> Any:
    """Create an open consultation with thirty thousand votes."""
    from boucle.foundation.accounts import actions as accounts_actions
    from boucle.foundation.accounts import rules as accounts_rules
    from boucle.foundation.accounts.enums import Post, Right
    from boucle.foundation.lifecycle import rules
    from boucle.foundation.territories import actions as territories_actions
    from boucle.foundation.territories import data
    from boucle.foundation.territories.models import Territory
    from boucle.together.consultations.enums import Access, ItemType, Method
    from boucle.together.consultations.rounds import actions as rounds_actions
    from boucle.together.consultations.setup import actions as setup_actions

    territories_actions.load_territories(places=data.list_places(countries=["FR"], departments=["69"]))
    territory = Territory.objects.get(code=TOWN)
    territories_actions.open_territory(territory=territory)
    user = accounts_actions.create_member(email="mesure@exemple.fr", name="Mesure", password=None)
    accounts_actions.grant_scope(
        user=user, offer=accounts_rules.ScopeOffer(territory, None, Post.COORDINATOR, frozenset(Right))
    )
    row = setup_actions.create_consultation(
        territory=territory,
        user=user,
        title="Une conversation inventée",
        text="Pour mesurer.",
        method=Method.OPINIONS,
        access=Access.PUBLIC,
        is_hidden=False,
    )
    items = [
        setup_actions.add_item(consultation=row, user=user, type=ItemType.STATEMENT, text=f"Phrase {number}.")
        for number in range(STATEMENTS)
    ]
    planned = rounds_actions.plan_round(consultation=row, user=user, items=items)
    rounds_actions.open_round(round=planned, by=rules.Principal(user=user))
    row.refresh_from_db()
    _seed_participants(row, items)
    return row


def _seed_participants(consultation: Any, items: list[Any]) -> None:
    """Bulk-insert participants and their votes; only the later votes, cast through the action, are measured."""
    from boucle.together.consultations.ballots import codes
    from boucle.together.consultations.models import Participant, Vote

    rng = random.Random(ground.SEED)
    participants = [
        Participant(consultation=consultation, code_hash=codes.hash_for_participant(codes.generate_code()))
        for _ in range(PARTICIPANTS)
    ]
    Participant.objects.bulk_create(participants)
    cast = [
        Vote(consultation=consultation, participant=participant, item=item, value=rng.choice((1, 0, -1)))
        for participant in participants
        for item in rng.sample(items, SEED_VOTES_EACH)
    ]
    Vote.objects.bulk_create(cast, batch_size=5000)


@contextlib.contextmanager
def _run_map_process(consultation_id: int) -> Iterator[list[bytes]]:
    """Recompute the map in a subprocess during the block; the yielded list gets one line per map."""
    environment = dict(os.environ) | {CONSULTATION_VARIABLE: str(consultation_id)}
    command = [sys.executable, "-m", "benchmarks.votes", "--computing"]
    maps: list[bytes] = []
    process = subprocess.Popen(command, env=environment, stdout=subprocess.PIPE)
    assert process.stdout is not None
    maps.append(process.stdout.readline())  # wait for the first map
    reader = threading.Thread(target=lambda: maps.extend(process.stdout or ()), daemon=True)
    reader.start()
    try:
        yield maps
    finally:
        process.terminate()
        process.wait()
        reader.join()


def _recompute_forever() -> None:
    ground.setup_database("votes")
    from boucle.together.consultations import queries as consultations_queries
    from boucle.together.consultations.opinions import maps as opinions_maps

    consultation = consultations_queries.select_consultations().get(pk=int(os.environ[CONSULTATION_VARIABLE]))
    while True:
        opinions_maps.refresh_map(consultation)
        sys.stdout.write("map\n")
        sys.stdout.flush()


def _compare(consultation: Any, maps: list[bytes]) -> None:
    from boucle.together.consultations.ballots.actions import answers
    from boucle.together.consultations.models import Vote

    participants = [answers.join_consultation(consultation=consultation)[0] for _ in range(WRITERS + 1)]
    items = list(consultation.items.all())
    with raw.capture_inserts() as statements:
        _cast_concurrently(participants[WRITERS:], items, 1, turn=0)
    seconds, inserted = 0.0, 0.0
    for turn in range(ROUNDS):
        before = Vote.objects.count()
        seconds += _cast_concurrently(participants[:WRITERS], items, VOTES_PER_ROUND // WRITERS, turn=turn)
        if Vote.objects.count() != before + VOTES_PER_ROUND:
            raise SystemExit("Acknowledged votes are missing.")
        inserted += raw.replay_inserts(statements, INSERTED, WRITERS)
    _report_results(ROUNDS * VOTES_PER_ROUND / seconds, ROUNDS * INSERTED / inserted, len(maps))


def _cast_concurrently(participants: list[Any], items: list[Any], each: int, *, turn: int) -> float:
    """Cast `each` votes per participant, one thread each, every vote changing the last; return the seconds taken."""
    failures: list[BaseException] = []
    barrier = threading.Barrier(len(participants) + 1)
    threads = [
        threading.Thread(target=_cast_votes, args=[participant, items, each, turn, barrier, failures])
        for participant in participants
    ]
    for thread in threads:
        thread.start()
    barrier.wait()
    started = time.perf_counter()
    for thread in threads:
        thread.join()
    if failures:
        raise failures[0]
    return time.perf_counter() - started


def _cast_votes(
    voice: Any, items: list[Any], each: int, turn: int, ready: threading.Barrier, failures: list[Any]
) -> None:
    from django.db import connection

    from boucle.together.consultations.opinions import actions as opinions_actions

    try:
        connection.ensure_connection()
        ready.wait()
        for number in range(turn * each, (turn + 1) * each):
            at, again = number % len(items), number // len(items)
            opinions_actions.cast_vote(participant=voice, item=items[at], value=(-1) ** again)
    except BaseException as error:
        failures.append(error)
        ready.abort()
    finally:
        connection.close()


def _report_results(ours: float, baseline: float, maps: int) -> None:
    figures.report(f"votes ({WRITERS})", ours, "/s", baseline=baseline, at_least=MIN_RATIO, relative=True)
    if maps < 2:
        raise SystemExit("No map was computed meanwhile: nothing was measured.")


if __name__ == "__main__":
    if "--computing" in sys.argv[1:]:
        _recompute_forever()
    else:
        figures.run(main)
