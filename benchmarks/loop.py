"""Benchmark the single query behind the lessons loop chart on 100,000 lessons, against plain SQL.

python -m benchmarks.loop [100000]

The baseline is hand-written SQL for one territory's six counts and five medians: one count by stage, and one
window-function statement per delay, on the same rows. The chart also reads participants, tasks, affected sections and
recurrences.
"""

import random
import sys
from datetime import date, timedelta
from itertools import islice
from typing import Any

from benchmarks import figures, ground

MAX_RATIO = 3.0
REPEATS = 3
SEED, FIRST_DAY = 20260119, date(2024, 1, 1)
BATCH_SIZE = 2000
TERRITORY_CODE = "FR"
DELAY_COLUMNS = (
    ("observed_on", "analysed_on"),
    ("begun_on", "settled_on"),
    ("decided_on", "acted_on"),
    ("acted_on", "changed_on"),
    ("changed_on", "verified_on"),
)
LESSON_SQL = (
    "(SELECT l.*, COALESCE(l.decided_on, l.refused_on) AS settled_on,"
    " COALESCE(l.reopened_on, l.analysed_on) AS begun_on FROM lessons_lesson l"
    " JOIN lifecycle_contribution c ON c.id = l.contribution_id WHERE c.state = 'published' AND c.territory_id IN"
    " (SELECT inside_id FROM territories_within WHERE outside_id = %s)) AS lesson"
)


def main() -> None:
    number = int(sys.argv[1]) if len(sys.argv) > 1 else 100_000
    ground.setup_database(f"loop-{number}")
    _seed_lessons(number)
    from boucle.after.lessons.loop import queries as loop_queries
    from boucle.foundation.server.actions.statistics import refresh_statistics
    from boucle.foundation.territories.models import Territory

    refresh_statistics()  # as the worker does each hour
    territory = Territory.objects.get(code=TERRITORY_CODE)
    found = loop_queries.get_loop_stats(territory)
    expected = _run_baseline(territory.pk)
    assert (found.lessons, found.delays) == expected, (found.lessons, found.delays, expected)
    ours, _ = figures.time_call(lambda: loop_queries.get_loop_stats(territory), REPEATS)
    baseline, _ = figures.time_call(lambda: _run_baseline(territory.pk), REPEATS)
    figures.report(
        f"chart of {found.lessons:,} lessons", ours, "s", baseline=baseline, at_most=MAX_RATIO, relative=True
    )


def _run_baseline(territory: int) -> tuple[int, tuple[float, ...]]:
    from django.db import connection

    from boucle.after.lessons.loop import queries as loop_queries

    with connection.cursor() as cursor:
        cursor.execute(f"SELECT stage, COUNT(*) FROM {LESSON_SQL} GROUP BY stage", [territory])
        total = sum(count for _stage, count in cursor.fetchall())
        medians = []
        for start, end in DELAY_COLUMNS:
            days = loop_queries.build_days_between_sql(start, end)
            cursor.execute(
                f"SELECT AVG(d) FROM (SELECT {days} AS d, ROW_NUMBER() OVER (ORDER BY {days}) AS r,"
                f" COUNT(*) OVER () AS n FROM {LESSON_SQL} WHERE {start} IS NOT NULL AND {end} IS NOT NULL) AS sorted"
                " WHERE r IN ((n + 1) / 2, (n + 2) / 2)",
                [territory],
            )
            medians.append(float(cursor.fetchone()[0]))
    return total, tuple(medians)


def _seed_lessons(number: int) -> None:
    """Bulk-insert lessons, without their history."""
    from django.db import transaction

    from boucle.after.lessons.models import Lesson
    from boucle.foundation.lifecycle.models import Contribution
    from boucle.foundation.territories.models import Territory

    if Lesson.objects.count() == number:
        return
    ground.seed_territories()
    territory_ids = list(Territory.objects.filter(level="commune", code__startswith="69").values_list("pk", flat=True))
    rng = random.Random(SEED)
    with transaction.atomic():
        rows = (_build_contribution(rng, territory_ids, each) for each in range(number))
        while batch := list(islice(rows, BATCH_SIZE)):
            built = Contribution.objects.bulk_create(batch)
            Lesson.objects.bulk_create([_build_lesson(rng, row) for row in built])


def _build_contribution(rng: random.Random, territory_ids: list[int], number: int) -> Any:
    from boucle.foundation.core import clock
    from boucle.foundation.lifecycle.enums import State
    from boucle.foundation.lifecycle.models import Contribution

    now = clock.now()
    return Contribution(
        reference=f"{number:07d}",  # random references could collide among 100,000
        kind="lesson",
        territory_id=rng.choice(territory_ids),
        state=State.PUBLISHED,
        title=f"Enseignement {number}",
        text="Le réservoir tenait une heure.",
        created_at=now,
        published_at=now,
        verified_at=now,
        review_on=now.date(),
    )


def _build_lesson(rng: random.Random, row: Any) -> Any:
    """Each lesson stops at a random stage; most do not reach the last."""
    from boucle.after.lessons.enums import Stage
    from boucle.after.lessons.models import Lesson

    day = FIRST_DAY + timedelta(days=rng.randrange(900))
    built = Lesson(contribution=row, observed_on=day, happened="Il s’est vidé.")
    names = ("analysed_on", "decided_on", "acted_on", "changed_on", "verified_on")
    stages = (Stage.ANALYSED, Stage.DECIDED, Stage.UNDER_WAY, Stage.DONE, Stage.VERIFIED)
    for name, stage in zip(names, stages, strict=True):
        if rng.random() < 0.2:
            break
        day += timedelta(days=rng.randrange(60))
        setattr(built, name, day)
        built.stage = stage
    return built


if __name__ == "__main__":
    figures.run(main)
