"""Data for a situation's public page: fiches by theme, latest fiches, closing statistics."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.db.models import Count, QuerySet

from boucle.commons.moderation.queries import dashboard, stats
from boucle.commons.moderation.queries import situation as moderation_situation
from boucle.commons.moderation.queries.stats import Scope
from boucle.commons.search.lists import parser
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation, Theme

LATEST_COUNT = 5


@dataclass(frozen=True)
class ThemeCount:
    theme: Theme
    count: int


@dataclass(frozen=True)
class LatestRow:
    contribution: Contribution
    url: str


def _select_listed(scope: Scope) -> QuerySet[Contribution]:
    """Select the same fiches as the public list, so that the counts on both pages agree."""
    return stats.select_contributions(scope).filter(state=State.PUBLISHED, kind=parser.get_default_kind())


def count_listed(scope: Scope) -> int:
    return _select_listed(scope).count()


def count_by_theme(scope: Scope) -> list[ThemeCount]:
    offered = situations_queries.list_offered_themes(scope.situation)
    roots = dashboard.map_root_themes(offered)
    counted = _select_listed(scope).values_list("theme")
    counts: dict[int, int] = {}
    for theme_id, amount in counted.annotate(amount=Count("id")):
        root = roots.get(theme_id or 0)
        if root is not None:
            counts[root.pk] = counts.get(root.pk, 0) + amount
    return [ThemeCount(branch.theme, counts.get(branch.theme.pk, 0)) for branch in offered]


def list_latest(scope: Scope) -> list[LatestRow]:
    contributions = _select_listed(scope).select_related("territory", "theme")
    return [
        LatestRow(contribution, lifecycle_queries.build_detail_path(contribution.kind, contribution.reference))
        for contribution in contributions.order_by("-verified_at", "-id")[:LATEST_COUNT]
    ]


@dataclass(frozen=True)
class ClosingSummary:
    """The statistics on a closed situation's page.

    `median` and `p90` are times from submission to first decision. Both are None if there were too few decisions.
    """

    report: dict[str, Any]
    median: timedelta | None
    p90: timedelta | None
    themes: Sequence[tuple[Theme | None, int]]
    archived: int  # fiches in the archive now
    remaining: int  # not yet processed by the worker
    done: int  # already processed by the worker


def build_closing_summary(situation: Situation) -> ClosingSummary:
    report = _correct_report(situation)
    remaining = 0 if situation.settled_at else moderation_situation.count_remaining(situation)
    return ClosingSummary(
        report=report,
        median=_to_timedelta(report.get("median")),
        p90=_to_timedelta(report.get("ninth")),
        themes=_name_themes(report),
        archived=moderation_situation.select_archive(situation).count(),
        remaining=remaining,
        done=max(0, report.get("live", 0) - remaining),
    )


def count_published_by_theme(situation: Situation) -> list[tuple[Theme | None, int]]:
    return _name_themes(situation.report if situation.is_closed else moderation_situation.build_report(situation))


def _name_themes(report: dict[str, Any]) -> list[tuple[Theme | None, int]]:
    counts = report.get("themes", ())
    named = {theme.slug: theme for theme in situations_queries.list_themes_by_slug(slug for slug, _amount in counts)}
    return [(named.get(slug), amount) for slug, amount in counts]


def _correct_report(situation: Situation) -> dict[str, Any]:
    """Count again, in a report of release 0.6 or earlier, what took in imports and the group itself."""
    if "taken_over" in situation.report:
        return dict(situation.report)
    counted = moderation_situation.build_report(situation)
    return {**situation.report, **{name: counted[name] for name in ("communes", "median", "ninth", "visits")}}


def _to_timedelta(seconds: int | None) -> timedelta | None:
    return None if seconds is None else timedelta(seconds=seconds)
