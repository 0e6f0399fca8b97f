"""Benchmark matching a new fiche against saved searches, compared with indexing the same fiche.

python -m benchmarks.alerts [number of saved searches]

Each search has two words from the fiches and one of their communes; one in twenty has no words.
"""

import random
import sys
import time
from collections.abc import Callable, Iterator
from typing import Any

from benchmarks import ground

FICHES = 10_000
MIN_RATIO = 1.0  # matching rate over indexing rate
SAMPLE_SIZE = 200
WORDLESS_SHARE = 0.05


def main() -> None:
    number = int(sys.argv[1]) if sys.argv[1:] else 20_000
    ground.setup_with_fiches(FICHES)
    from django.db import transaction

    with transaction.atomic():
        measure(number)
        transaction.set_rollback(True)


def measure(number: int) -> None:
    from boucle.commons.search.global_search import actions as global_search_actions
    from boucle.commons.search.indexing.actions import update
    from boucle.foundation.lifecycle.models import Contribution

    rows = list(Contribution.objects.order_by("id"))
    _seed_searches(number, rows)
    chosen = random.Random(1).sample(rows, SAMPLE_SIZE)
    transitions = [_build_publish_transition(row) for row in chosen]
    indexed = _measure_mean_seconds(lambda at: update.index_contributions(ids=[chosen[at].pk]))
    matched = _measure_mean_seconds(lambda at: global_search_actions.match_alerts(transition=transitions[at]))
    match_counts = [global_search_actions.match_alerts(transition=each) for each in transitions]
    ratio = indexed / matched
    print(
        f"{number} saved searches: a fiche is matched in {1000 * matched:.1f} ms,"
        f" and matches {sum(match_counts) / SAMPLE_SIZE:.1f}"
    )
    print(f"the same fiche is indexed in {1000 * indexed:.1f} ms, ratio {ratio:.2f}")
    if ratio < MIN_RATIO:
        raise SystemExit(f"Under its floor of {MIN_RATIO:.2f}.")


def _seed_searches(number: int, rows: list[Any]) -> None:
    """Bulk-insert confirmed saved searches; their emails are not measured."""
    from boucle.commons.search.models import Alert, AlertKey
    from boucle.foundation.core import clock
    from boucle.foundation.lifecycle.models import Contact
    from boucle.foundation.messages.models import Subscription

    now, day = clock.now(), clock.today()
    contacts = [
        Contact(purpose="subscriber", email="a@b.example", consent_at=now, keep_until=day) for _ in range(number)
    ]
    dates = {"created_at": now, "confirmed_at": now, "notified_until": now, "next_at": now}
    generated = list(_generate_searches(number, rows))
    unsaved = [
        Subscription(contact=contact, territory_id=territory_id, language="fr", search="?q=a", **dates)
        for contact, (territory_id, _) in zip(Contact.objects.bulk_create(contacts), generated, strict=True)
    ]
    saved = Subscription.objects.bulk_create(unsaved)
    Alert.objects.bulk_create(
        Alert(subscription=item, words=words) for item, (_, words) in zip(saved, generated, strict=True)
    )
    AlertKey.objects.bulk_create(
        AlertKey(stem=stem, territory_id=territory_id, alert_id=item.pk)
        for item, (territory_id, words) in zip(saved, generated, strict=True)
        for stem in (words[0] if words else [""])
    )


def _generate_searches(number: int, rows: list[Any]) -> Iterator[tuple[int, list[list[str]]]]:
    from boucle.commons.search.fulltext import vocabulary

    rng = random.Random(2)
    for _ in range(number):
        row = rng.choice(rows)
        words = "" if rng.random() < WORDLESS_SHARE else " ".join(rng.sample(f"{row.title} {row.text}".split(), 2))
        yield row.territory_id, vocabulary.expand_alert_query(words)


def _build_publish_transition(row: Any) -> Any:
    from boucle.foundation.core import clock
    from boucle.foundation.lifecycle.models import Transition

    return Transition(contribution=row, verb="publish", source="proposed", target="published", at=clock.now())


def _measure_mean_seconds(item: Callable[[int], object]) -> float:
    """Return the mean time per fiche."""
    start = time.perf_counter()
    for index in range(SAMPLE_SIZE):
        item(index)
    return (time.perf_counter() - start) / SAMPLE_SIZE


if __name__ == "__main__":
    main()
