"""Anonymous daily counts of page views, and of searches that found nothing."""

from dataclasses import dataclass
from datetime import date, timedelta

from django.db.models import Count, Sum

from boucle.commons.moderation.queries import stats
from boucle.commons.search.enums import MIN_SEARCHERS
from boucle.commons.search.models import EmptySearch, Visit
from boucle.foundation.core import clock
from boucle.foundation.territories.models import Territory

SEARCH_DAYS = 14
VISIT_DAYS = 14
MAX_SEARCHES_SHOWN = 8


@dataclass(frozen=True)
class ZeroResultSearch:
    words: str
    times: int
    places: int  # number of territories in which it was searched for
    share: float  # relative to the most frequent search, 0 to 1


@dataclass(frozen=True)
class DailyVisits:
    day: date
    pages: int


def list_zero_result_searches(territory: Territory, limit: int | None = MAX_SEARCHES_SHOWN) -> list[ZeroResultSearch]:
    recent = EmptySearch.objects.filter(
        territory__in=stats.select_descendant_ids(territory), day__gt=clock.today() - timedelta(days=SEARCH_DAYS)
    )
    grouped = recent.order_by().values("words").annotate(times=Sum("count"), places=Count("territory", distinct=True))
    frequent = grouped.filter(times__gte=MIN_SEARCHERS).order_by("-times", "words")[:limit]
    found = list(frequent)
    max_times = max((row["times"] for row in found), default=1)
    return [ZeroResultSearch(row["words"], row["times"], row["places"], row["times"] / max_times) for row in found]


def list_daily_visits(territory: Territory) -> list[DailyVisits]:
    days = stats.list_last_days(VISIT_DAYS)
    counted = Visit.objects.filter(territory__in=stats.select_descendant_ids(territory), day__gte=days[0]).order_by()
    found = dict(counted.values_list("day").annotate(pages=Sum("count")))
    return [DailyVisits(day, found.get(day, 0)) for day in days]
