"""Count a territory's lessons at each stage, and measure the delays between stages, in one SQL query."""

from collections import defaultdict
from dataclasses import dataclass

from django.db import connection

from boucle.after.lessons.engine.medians import compute_histogram_median
from boucle.after.lessons.enums import Speaker, Stage
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.territories.models import Territory


def build_days_between_sql(start: str, end: str) -> str:
    if connection.vendor == "postgresql":
        return f"({end} - {start})"
    return f"CAST(julianday({end}) - julianday({start}) AS INTEGER)"


DELAY_COLUMNS = (
    ("observed_on", "analysed_on"),
    ("begun_on", "settled_on"),
    ("decided_on", "acted_on"),
    ("acted_on", "changed_on"),
    ("changed_on", "verified_on"),
)
STATION_COLUMNS = ("analysed_on", "settled_on", "acted_on", "changed_on")


@dataclass(frozen=True)
class LoopStats:
    """Statistics on a territory's published lessons.

    `arrived` counts the items that reached each of six stages: testimony, lesson, decision, action, change and
    verification. `delays` has the median number of days from each of these stages to the next.
    """

    arrived: tuple[int, int, int, int, int, int]
    delays: tuple[float | None, ...]
    total_delay: float | None  # median days from observation to verification
    stages: dict[str, int]  # the number of lessons now in each `Stage`
    unread: int  # testimonies not yet linked to a lesson
    late: int  # overdue open tasks
    tasks: int
    owned: int  # tasks with a named owner
    residents: int  # testimonies by residents
    witnesses: int
    recurring: int  # lessons linked to an earlier lesson
    touched: int  # plan sections changed by a lesson
    sections: int

    @property
    def lessons(self) -> int:
        return self.arrived[1]

    @property
    def verified(self) -> int:
        return self.arrived[5]

    def stage(self, stage: Stage) -> int:
        return self.stages.get(stage, 0)

    @property
    def undecided(self) -> int:
        return self.stage(Stage.OBSERVED) + self.stage(Stage.ANALYSED)

    @property
    def slowest(self) -> int | None:
        """The index of the longest delay in `delays`, or None if no delay is known."""
        known = [(delay, number) for number, delay in enumerate(self.delays) if delay is not None]
        return max(known)[1] if known else None


def get_loop_stats(place: Territory, *, for_staff: bool = False) -> LoopStats:
    """Staff also count the lessons that are not published, which may already have changed the plan."""
    now = connection.ops.adapt_datetimefield_value(clock.now())
    also = State.PROPOSED if for_staff else State.PUBLISHED
    with connection.cursor() as cursor:
        cursor.execute(_build_loop_sql(), {"place": place.pk, "now": now, "also": also.value})
        rows = cursor.fetchall()
    figures: dict[str, dict[str, int]] = defaultdict(dict)
    for what, key, number in rows:
        figures[what][str(key)] = int(number)
    return _parse_loop_stats(figures)


def _parse_loop_stats(figures: dict[str, dict[str, int]]) -> LoopStats:
    stages = figures["stage"]
    speakers = figures["speaker"]
    gaps = [
        {int(days): count for days, count in figures[f"gap{number}"].items()}
        for number in range(len(DELAY_COLUMNS) + 1)
    ]
    count = figures["count"]
    return LoopStats(
        arrived=(
            sum(speakers.values()),
            sum(stages.values()),
            count.get("settled_on", 0),
            count.get("acted_on", 0),
            count.get("changed_on", 0),
            stages.get(Stage.VERIFIED, 0),
        ),
        delays=tuple(compute_histogram_median(gap) for gap in gaps[:-1]),
        total_delay=compute_histogram_median(gaps[-1]),
        stages=stages,
        unread=count.get("unread", 0),
        late=count.get("late", 0),
        tasks=count.get("tasks", 0),
        owned=count.get("owned", 0),
        residents=speakers.get(Speaker.RESIDENT, 0),
        witnesses=sum(speakers.values()),
        recurring=count.get("recurring", 0),
        touched=count.get("touched", 0),
        sections=count.get("sections", 0),
    )


def _build_loop_sql() -> str:
    return f"{CTE_SQL} {' UNION ALL '.join([*_build_lesson_selects(), *OTHER_SELECTS])}"


# Scan the lessons first, because they are few. CROSS JOIN makes SQLite keep this join order.
IN_TERRITORY_SQL = (
    "EXISTS (SELECT 1 FROM territories_within w WHERE w.inside_id = c.territory_id AND w.outside_id = %(place)s)"
)
CTE_SQL = f"""
WITH lesson AS (
  SELECT l.contribution_id AS id, l.stage, l.observed_on, l.analysed_on, l.decided_on, l.acted_on, l.changed_on,
         l.verified_on, COALESCE(l.reopened_on, l.analysed_on) AS begun_on,
         COALESCE(l.decided_on, l.refused_on) AS settled_on
  FROM lessons_lesson l CROSS JOIN lifecycle_contribution c
  WHERE c.id = l.contribution_id AND c.state IN ('published', %(also)s) AND {IN_TERRITORY_SQL}
),
testimony AS (
  SELECT t.contribution_id AS id, t.speaker
  FROM lessons_testimony t CROSS JOIN lifecycle_contribution c
  WHERE c.id = t.contribution_id AND c.state IN ('proposed', 'returned', 'published') AND {IN_TERRITORY_SQL}
),
task AS (
  SELECT k.standing, k.due_at, k.owner_id FROM tasks_task k JOIN lesson ON lesson.id = k.origin_id
  WHERE k.standing <> 'dropped'
)
"""


def _build_lesson_selects() -> list[str]:
    gaps = [
        _build_histogram_select(number, *gap)
        for number, gap in enumerate((*DELAY_COLUMNS, ("observed_on", "verified_on")))
    ]
    counts = [f"SELECT 'count', '{name}', COUNT({name}) FROM lesson" for name in STATION_COLUMNS]
    return ["SELECT 'stage', stage, COUNT(*) FROM lesson GROUP BY stage", *gaps, *counts]


def _build_histogram_select(number: int, start: str, end: str) -> str:
    days = build_days_between_sql(start, end)
    return (
        f"SELECT 'gap{number}', CAST({days} AS varchar(10)), COUNT(*) FROM lesson"
        f" WHERE {start} IS NOT NULL AND {end} IS NOT NULL GROUP BY {days}"
    )


OTHER_SELECTS = (
    "SELECT 'speaker', speaker, COUNT(*) FROM testimony GROUP BY speaker",
    "SELECT 'count', 'unread', COUNT(*) FROM testimony WHERE NOT EXISTS (SELECT 1 FROM lifecycle_link k"
    " WHERE k.target_id = testimony.id AND k.type = 'learnt_from')",
    "SELECT 'count', 'tasks', COUNT(*) FROM task",
    "SELECT 'count', 'owned', COUNT(owner_id) FROM task",
    "SELECT 'count', 'late', COUNT(*) FROM task WHERE standing IN ('to_do', 'under_way') AND due_at < %(now)s",
    "SELECT 'count', 'recurring', COUNT(DISTINCT lesson.id) FROM lesson"
    " JOIN lifecycle_link k ON k.source_id = lesson.id"
    " JOIN lessons_lesson earlier ON earlier.contribution_id = k.target_id WHERE k.type = 'learnt_from'",
    "SELECT 'count', 'touched', COUNT(DISTINCT h.section_id) FROM lessons_change h"
    " JOIN lesson ON lesson.id = h.lesson_id",
    "SELECT 'count', 'sections', COUNT(*) FROM lifecycle_contribution c WHERE c.kind = 'section'"
    f" AND c.state = 'published' AND {IN_TERRITORY_SQL}",
)
