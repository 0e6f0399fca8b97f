"""Compute the figures of a territory's moderation dashboard, in a constant number of queries.

A *stuck* item is a contribution that is overdue, unassigned, or left unanswered by its author. A *silent* commune has
submitted no contribution.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from enum import StrEnum

from django.db.models import Count, Sum

from boucle.commons.moderation.queries import dashboard_flow, dashboard_places, delays, stats
from boucle.commons.moderation.queries.dashboard_flow import DailyFlow
from boucle.commons.moderation.queries.dashboard_places import CommuneStats
from boucle.commons.moderation.queries.delays import Decision
from boucle.commons.moderation.queries.stats import Counts, Scope
from boucle.commons.search.enums import MIN_SEARCHERS
from boucle.commons.search.models import EmptySearch, Visit
from boucle.foundation.accounts.models import Scope as MemberScope
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.models import Territory

SEARCH_DAYS = 14
VISIT_DAYS = 14
MAX_SEARCHES_SHOWN = 8

MAX_STUCK_SHOWN = 12
MIN_P90_SAMPLE = 10  # with fewer decisions, the 90th percentile is just the slowest one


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


class StuckReason(StrEnum):
    """Why an item is stuck. The values are CSS classes of work.css."""

    NOBODY = "nobody"
    HELD = "held"
    ESCALATED = "climbed"
    RETURNED = "returned"
    LATE = "late"


@dataclass(frozen=True)
class StuckItem:
    contribution: Contribution
    since: datetime
    why: StuckReason
    absent_until: date | None = None  # when the closest referent's absence ends


@dataclass(frozen=True)
class DelayStats:
    """Seconds from submission to first decision; None if there are too few decisions."""

    theme: Theme | None
    decided: int
    median: int | None
    p90: int | None


@dataclass(frozen=True)
class Dashboard:
    scope: Scope
    counts: Counts
    oldest: datetime | None  # start of the longest wait
    delay: DelayStats  # for the last seven days
    before: DelayStats  # for the previous seven days
    by_theme: Sequence[DelayStats]  # of the last seven days, shortest first
    stuck: Sequence[StuckItem]  # the first MAX_STUCK_SHOWN, or all of them for an export
    stuck_total: int
    flow: Sequence[DailyFlow]
    communes: Sequence[CommuneStats]  # most populated first; a selection in large territories
    communes_total: int
    silent_total: int
    themes: Sequence[Theme]  # root themes
    coverage: Mapping[tuple[int, int | None], int]  # (commune, root theme) → published fiches
    searches: Sequence[ZeroResultSearch]
    visits: Sequence[DailyVisits]

    @property
    def silent(self) -> list[CommuneStats]:
        return [commune for commune in self.communes if commune.has_no_fiches]


def build_dashboard(scope: Scope, *, is_complete: bool = False) -> Dashboard:
    """Build the dashboard. With `is_complete`, list every stuck item, commune and search, as exports need."""
    tree = situations_queries.get_theme_tree()
    roots = map_root_themes(tree)
    counts = stats.compute_counts(scope)
    decided = delays.list_recent_decisions(scope)
    recent = [decision for decision in decided if decision.is_recent]
    communes, amounts = dashboard_places.summarize_communes(scope, is_complete=is_complete)
    contributions = list(stats.select_stuck(scope)[: None if is_complete else MAX_STUCK_SHOWN])
    return Dashboard(
        scope=scope,
        counts=counts,
        oldest=stats.get_oldest_wait(scope),
        delay=summarize_delays(None, recent),
        before=summarize_delays(None, [decision for decision in decided if not decision.is_recent]),
        by_theme=_summarize_delays_by_theme(recent, roots),
        stuck=_build_stuck_items(contributions),
        stuck_total=stats.select_stuck(scope).count(),
        flow=dashboard_flow.compute_flow(scope, counts.to_decide),
        communes=communes.shown,
        communes_total=communes.total,
        silent_total=communes.silent,
        themes=[branch.theme for branch in tree],
        coverage=dashboard_places.count_published_by_root_theme(amounts, {pk: root.pk for pk, root in roots.items()}),
        searches=list_zero_result_searches(scope.territory, None if is_complete else MAX_SEARCHES_SHOWN),
        visits=list_daily_visits(scope.territory),
    )


def map_root_themes(tree: Sequence[situations_queries.Branch]) -> dict[int, Theme]:
    """Map each theme's id to its root theme."""
    return {theme.pk: branch.theme for branch in tree for theme in branch.list_themes()}


def summarize_delays(theme: Theme | None, decided: Sequence[Decision]) -> DelayStats:
    seconds = [decision.seconds for decision in decided]
    p90 = delays.compute_percentile(seconds, 0.9) if len(seconds) >= MIN_P90_SAMPLE else None
    return DelayStats(theme, len(seconds), delays.compute_percentile(seconds, 0.5), p90)


def compute_delay_since(scope: Scope, since: datetime) -> DelayStats:
    """Return the median and 90th percentile of the time to a first decision, for decisions made after `since`."""
    percentiles = delays.compute_delay_percentiles(scope, since)
    p90 = percentiles.p90 if percentiles.decided >= MIN_P90_SAMPLE else None
    return DelayStats(None, percentiles.decided, percentiles.median, p90)


def _summarize_delays_by_theme(decided: Sequence[Decision], roots: Mapping[int, Theme]) -> list[DelayStats]:
    grouped: dict[Theme, list[Decision]] = defaultdict(list)
    for decision in decided:
        root = roots.get(decision.theme_id or 0)
        if root is not None:
            grouped[root].append(decision)
    found = [summarize_delays(theme, decisions) for theme, decisions in grouped.items()]
    return sorted(found, key=lambda one: (one.median or 0, one.theme.rank if one.theme else 0))


def _build_stuck_items(contributions: Sequence[Contribution]) -> list[StuckItem]:
    absences = _load_absences(contributions)
    return [
        _build_stuck_item(contribution, absences.get((contribution.territory_id, contribution.theme_id)))
        for contribution in contributions
    ]


def _build_stuck_item(contribution: Contribution, absent_until: date | None) -> StuckItem:
    since: datetime = contribution.since  # type: ignore[attr-defined]  # annotated by select_stuck
    return StuckItem(contribution, since, _get_stuck_reason(contribution), absent_until)


def _get_stuck_reason(contribution: Contribution) -> StuckReason:
    now = clock.now()
    if contribution.state == State.RETURNED:
        return StuckReason.RETURNED
    if contribution.asked_territory_id is None:
        return StuckReason.NOBODY
    if contribution.held_by_id is not None and contribution.held_until is not None and contribution.held_until > now:
        return StuckReason.HELD
    return StuckReason.ESCALATED if contribution.escalation_count else StuckReason.LATE


def _load_absences(contributions: Sequence[Contribution]) -> dict[tuple[int, int | None], date]:
    """Map the (territory id, theme id) of each contribution to the last day of its referents' absence, if any."""
    pairs = {(contribution.territory_id, contribution.theme_id) for contribution in contributions}
    scopes = MemberScope.objects.filter(
        absent_until__gte=clock.today(), territory__in={place for place, _theme in pairs}, user__is_active=True
    )
    last_days: dict[tuple[int, int | None], date] = {}
    for place, theme, until in scopes.order_by("id").values_list("territory", "theme", "absent_until"):
        for key in pairs:
            if until and key[0] == place and theme in {None, key[1]}:
                last_days[key] = max(until, last_days.get(key, until))
    return last_days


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
