"""Count fiches (contributions) by commune, by day and by theme, for the dashboard."""

import heapq
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from django.db.models import Case, Count, Exists, OuterRef, Q, QuerySet, Value, When
from django.db.models.functions import Coalesce

from boucle.commons.moderation.queries import stats
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

RECENT_DAYS = 8
MAX_COMMUNES_SHOWN = 100  # on the dashboard page; the CSV files list every commune
MAX_SILENT_SHOWN = 3


@dataclass(frozen=True)
class CommuneStats:
    pk: int
    name: str
    code: str
    population: int | None
    total: int  # fiches in any state
    public: int  # published fiches
    by_day: tuple[int, ...]  # fiches submitted on each of the last RECENT_DAYS, oldest first
    last: date | None  # day of the latest fiche, if within RECENT_DAYS

    @property
    def has_no_fiches(self) -> bool:
        return self.total == 0


@dataclass(frozen=True)
class CommuneSummary:
    """Statistics by commune. `silent` is the number of communes without any fiche.

    In a large territory, `shown` holds only the largest communes, the recently active ones and a few silent ones.
    """

    shown: list[CommuneStats]
    total: int
    silent: int


@dataclass(frozen=True)
class ThemeCount:
    place: int  # territory id
    theme_id: int | None
    total: int
    public: int


def _count_by_theme(scope: stats.Scope, places: QuerySet[Territory]) -> list[ThemeCount]:
    contributions = stats.select_in_territories(scope, places.order_by().values("pk")).filter(stats.match_fiches())
    grouped = contributions.values_list("territory", "theme")
    counted = grouped.annotate(total=Count("id"), public=Count("id", filter=Q(state=State.PUBLISHED)))
    return [ThemeCount(*row) for row in counted]


def _count_by_day(scope: stats.Scope, days: Sequence[date]) -> dict[int, list[int]]:
    ranked = reversed(list(enumerate(days)))
    bucket = Case(*(When(at__gte=clock.start_of_day(day), then=Value(rank)) for rank, day in ranked))
    transitions = stats.select_proposals(scope, clock.start_of_day(days[0]))
    counted = transitions.annotate(bucket=bucket).values_list("contribution__territory", "bucket")
    found: dict[int, list[int]] = defaultdict(lambda: [0] * len(days))
    for place, rank, amount in counted.annotate(amount=Count("id")):
        found[place][rank] = amount
    return found


def summarize_communes(scope: stats.Scope, *, is_complete: bool = False) -> tuple[CommuneSummary, list[ThemeCount]]:
    """Return the statistics of the scope's communes, and their counts by theme.

    Unless `is_complete` is true, a large territory lists only a selection of its communes.
    """
    days = stats.list_last_days(RECENT_DAYS)
    by_day = _count_by_day(scope, days)
    inside = Territory.objects.filter(level=Level.COMMUNE, pk__in=stats.select_descendant_ids(scope.territory))
    ordered = inside.order_by(Coalesce("population", 0).desc(), "name", "pk")
    fiches = stats.select_in_territories(scope, OuterRef("pk")).filter(stats.match_fiches())
    silent = list(ordered.filter(~Exists(fiches)).values_list("pk", flat=True))
    total = inside.count()
    if not is_complete and total > MAX_COMMUNES_SHOWN:
        most_active = heapq.nlargest(MAX_COMMUNES_SHOWN, by_day, key=lambda place: sum(by_day[place]))
        largest = ordered.values_list("pk", flat=True)[:MAX_COMMUNES_SHOWN]
        ordered = ordered.filter(pk__in={*most_active, *largest, *silent[:MAX_SILENT_SHOWN]})
    counted = _count_by_theme(scope, ordered)
    sums: dict[int, tuple[int, int]] = defaultdict(lambda: (0, 0))
    for amount in counted:
        before = sums[amount.place]
        sums[amount.place] = before[0] + amount.total, before[1] + amount.public
    shown = [
        CommuneStats(pk, name, code, population, *sums[pk], tuple(by_day[pk]), _find_last_active_day(by_day[pk], days))
        for pk, name, code, population in ordered.values_list("pk", "name", "code", "population")
    ]
    return CommuneSummary(shown, total, len(silent)), counted


def _find_last_active_day(by_day: Sequence[int], days: Sequence[date]) -> date | None:
    active_days = [day for day, amount in zip(days, by_day, strict=True) if amount]
    return active_days[-1] if active_days else None


def count_published_by_root_theme(
    counted: Sequence[ThemeCount], roots: Mapping[int, int]
) -> dict[tuple[int, int | None], int]:
    """Count published fiches by territory and root theme; `roots` maps theme ids to root ids."""
    found: dict[tuple[int, int | None], int] = defaultdict(int)
    for amount in counted:
        if amount.public:
            found[amount.place, roots.get(amount.theme_id or 0)] += amount.public
    return dict(found)
