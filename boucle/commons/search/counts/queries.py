"""Query a territory's home page data (totals, counts by theme, latest fiches) and its page cache revision."""

from dataclasses import dataclass
from datetime import date

from django.db.models import Sum
from django.utils import timezone

from boucle.commons.search.lists import conditions, pagination, parser, sorting
from boucle.commons.search.lists.conditions import COUNT_LIMIT, fetch_rows
from boucle.commons.search.lists.filters import Filter
from boucle.commons.search.lists.projection import ListRow
from boucle.commons.search.models import Visit
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import registry
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation, Theme
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

OPEN_NOW_FILTER = "ouvert"  # offered by kinds with opening hours


@dataclass(frozen=True)
class ThemeCount:
    theme: Theme
    count: int  # up to 1,000
    is_more: bool  # the true number is higher than `count`
    open_count: int | None  # how many of `count` are open now; None if the kind has no opening hours


@dataclass(frozen=True)
class Totals:
    count: int  # up to 1,000
    is_more: bool  # the true number is higher than `count`
    communes: int  # number of communes with at least one fiche


def _build_base_filter(territory: Territory, situation: Situation | None = None, kind: str = "") -> Filter:
    """Build a filter for a territory's public content. For an exercise, the filter selects the exercise's content."""
    is_isolated = situation is not None and situation.nature not in PUBLIC_NATURES
    return Filter(territory, kind=kind or parser.get_default_kind(), situation=situation if is_isolated else None)


def list_theme_counts(territory: Territory, situation: Situation | None = None, kind: str = "") -> list[ThemeCount]:
    search_filter = _build_base_filter(territory, situation, kind)
    themes = [branch.theme for branch in situations_queries.list_offered_themes(situation)]
    counted = _count_rows_by_theme(search_filter, themes)
    has_hours = OPEN_NOW_FILTER in registry.get_kind(search_filter.kind).filters
    opened = _count_rows_by_theme(search_filter.changed(extras=((OPEN_NOW_FILTER, "1"),)), themes) if has_hours else {}
    return [
        ThemeCount(
            theme,
            min(counted[theme.pk], COUNT_LIMIT),
            counted[theme.pk] > COUNT_LIMIT,
            min(opened[theme.pk], COUNT_LIMIT) if has_hours else None,
        )
        for theme in themes
    ]


def _count_rows_by_theme(search_filter: Filter, themes: list[Theme]) -> dict[int, int]:
    if not themes:
        return {}
    lane, territory, _ = search_filter.index_key
    where = conditions.match_extras(search_filter)
    here = (
        "SELECT s.contribution_id FROM search_shelf s WHERE s.lane = %s AND s.territory_id = %s"
        f" AND s.theme_id = g.theme ORDER BY s.rank DESC LIMIT {COUNT_LIMIT + 1}"
    )
    values = ",".join(["(%s)"] * len(themes))
    counted = f"SELECT count(*) FROM ({here}) s WHERE {where.sql}"
    sql = f"WITH g(theme) AS (VALUES {values}) SELECT g.theme, ({counted}) FROM g"
    return dict(fetch_rows(sql, [*(theme.pk for theme in themes), lane, territory, *where.parameters]))


def count_totals(territory: Territory, situation: Situation | None = None, kind: str = "") -> Totals:
    search_filter = _build_base_filter(territory, situation, kind)
    counted = sorting.count_matching(search_filter)
    return Totals(
        min(counted, COUNT_LIMIT), counted > COUNT_LIMIT, _count_communes(territory, search_filter.index_key[0])
    )


@territories_queries.cache_by_revision
def _count_communes(territory: Territory, lane: int) -> int:
    sql = (
        "SELECT count(*) FROM territories_within w JOIN territories_territory t ON t.id = w.inside_id"
        " WHERE w.outside_id = %s AND t.level = %s AND EXISTS (SELECT 1 FROM search_shelf s"
        " WHERE s.lane = %s AND s.territory_id = w.inside_id AND s.theme_id = 0)"
    )
    [(communes,)] = fetch_rows(sql, [territory.pk, Level.COMMUNE.value, lane])
    return int(communes)


def list_latest(
    territory: Territory, situation: Situation | None = None, limit: int = 3, kind: str = ""
) -> list[ListRow]:
    return pagination.list_first_rows(_build_base_filter(territory, situation, kind), limit)


def get_revision(territory_id: int) -> int | None:
    # Raw SQL, because this runs before every cached page is served.
    """Return the territory's revision, a counter that increases whenever its cached pages become stale."""
    rows = fetch_rows("SELECT revision FROM territories_territory WHERE id = %s", [territory_id])
    return int(rows[0][0]) if rows else None


def count_visits(situation: Situation) -> int:
    """Count the public's page views on the days of a situation. Those of an exercise's days are unrelated to it."""
    if situation.nature not in PUBLIC_NATURES:
        return 0
    visits = Visit.objects.filter(territory__outward__outside=situation.territory_id, day__range=get_days(situation))
    return visits.aggregate(total=Sum("count"))["total"] or 0


def get_days(situation: Situation) -> tuple[date, date]:
    last = timezone.localdate(situation.closed_at) if situation.closed_at else clock.today()
    return timezone.localdate(situation.activated_at), last
