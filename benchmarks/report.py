"""Benchmark parsing a day's session report into a draft, then publishing it in the worker, against raw inserts.

python -m benchmarks.report [file]

Without a file, uses the project's reference text if available, else a generated one of the same length.
"""

import sys
import time
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from benchmarks import figures, ground, raw

REFERENCE_TEXT_PATH = Path(__file__).parents[2] / "shared" / "seeds" / "001_5443ef7ba8d0d898.txt"
TEXT_CHARACTERS, MAX_PARSE_SECONDS = 70_000, 2.0
MAX_RATIO = 80  # to raw inserts in one transaction: each article is also proposed, routed and decided
MAX_RUN_SECONDS = 2.0  # other writers are blocked meanwhile


def main() -> None:
    ground.setup_database("report", fresh=True)
    text = Path(sys.argv[1]).read_text(encoding="utf-8") if sys.argv[1:] else _load_default_text()
    user, territory = _seed_coordinator()
    from boucle.after.library.reports import actions as reports_actions

    before = time.perf_counter()
    draft = reports_actions.create_draft(territory=territory, user=user, words=text, form_key=uuid.uuid4())
    elapsed = time.perf_counter() - before
    figures.report(f"parsing {len(text):,} characters", elapsed, "s", at_most=MAX_PARSE_SECONDS)
    _measure_publication(draft, user)


def _measure_publication(draft: Any, user: Any) -> None:
    """Publish one session per run, as the worker does; then insert the same rows with the driver alone."""
    from boucle.after.library.reports import actions as reports_actions
    from boucle.foundation.lifecycle.models import Contribution

    queued = reports_actions.queue_draft(draft=draft, user=user)
    with raw.capture_inserts() as statements:
        durations = list(_time_worker_runs(queued))
        Contribution.objects.update(source_key="")  # copies would otherwise be duplicates
    if not queued.is_done:
        raise SystemExit(f"Import failed: {queued.problem}")
    elapsed, longest = sum(durations), max(durations)
    baseline = raw.replay_inserts(statements, 1, 1)
    figures.report(
        f"publishing {queued.written} articles", elapsed, "s", baseline=baseline, at_most=MAX_RATIO, relative=True
    )
    figures.report("longest batch", longest, "s", at_most=MAX_RUN_SECONDS)


def _time_worker_runs(queued: Any) -> Iterator[float]:
    """Yield the seconds of each run of the periodic task, transaction included, until the draft is processed."""
    from boucle.foundation.lifecycle import registry
    from boucle.foundation.server.actions import scheduler

    while queued.is_publishing:
        before = time.perf_counter()
        scheduler.run_task(registry.PERIODIC_TASKS["library reports"])
        yield time.perf_counter() - before
        queued.refresh_from_db()


def _load_default_text() -> str:
    if REFERENCE_TEXT_PATH.exists():
        return REFERENCE_TEXT_PATH.read_text(encoding="utf-8")
    from tests.factories.library import REPORT

    head, _mark, rest = REPORT.partition("SESSION 1")
    body = rest.partition("\n")[2]
    return head + "".join(f"SESSION {n} – Thème {n}\n{body}" for n in range(1, TEXT_CHARACTERS // len(body) + 2))


def _seed_coordinator() -> tuple[Any, Any]:
    from boucle.foundation.accounts import actions as accounts_actions
    from boucle.foundation.accounts import rules
    from boucle.foundation.accounts.enums import Post, Right
    from boucle.foundation.accounts.models import User
    from boucle.foundation.territories import actions as territories_actions
    from boucle.foundation.territories.engine.places import Place
    from boucle.foundation.territories.models import Territory

    territories_actions.load_territories(places=[Place("FR", "France", "country")])
    territory = Territory.objects.get(code="FR")
    known = User.objects.filter(email="report@boucle.example").first()
    user = known or accounts_actions.create_member(email="report@boucle.example", name="Report", password=None)
    if known is None:
        accounts_actions.grant_scope(
            user=user, offer=rules.ScopeOffer(territory, None, Post.COORDINATOR, frozenset(Right))
        )
    return user, territory


if __name__ == "__main__":
    figures.run(main)
