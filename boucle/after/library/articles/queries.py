"""Filters, rows and counts of a territory's article list."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.db.models import Count, Exists, OuterRef, Q, QuerySet
from django.utils.translation import gettext as _

from boucle.after.library.enums import PLURALS, ArticleType
from boucle.after.library.models import Article, Subject
from boucle.commons.search.lists import filters, projection
from boucle.commons.search.lists.choices import Choice, list_choices
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.enums import PUBLIC_NATURES, Hazard, Phase
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

Rows = QuerySet[Any]


def _filter_by_type(rows: Rows, value: str) -> Rows:
    return rows.filter(sheet__type=value) if value in ArticleType.values else rows


def _filter_by_phase(rows: Rows, value: str) -> Rows:
    """Filter articles by phase (`phase=before`), keeping those that apply to every phase."""
    return rows.filter(Q(sheet__phase=value) | Q(sheet__phase="")) if value in Phase.values else rows


def _filter_by_hazard(rows: Rows, value: str) -> Rows:
    """Filter articles by hazard (`alea=flood`), keeping those that apply to every hazard."""
    return rows.filter(Q(sheet__hazard=value) | Q(sheet__hazard="")) if value in Hazard.values else rows


def filter_by_subject(rows: Rows, value: str) -> Rows:
    """Filter articles by main or secondary theme (`sujet=eau`), including its subthemes."""
    theme = Theme.objects.filter(slug=value).first()
    if theme is None:
        return rows
    theme_ids = situations_queries.list_theme_subtree_ids(theme)
    return rows.filter(
        Q(theme__in=theme_ids) | Exists(Subject.objects.filter(sheet=OuterRef("pk"), theme__in=theme_ids))
    )


FILTERS: dict[str, Callable[[Rows, str], Rows]] = {
    "type": _filter_by_type,
    "phase": _filter_by_phase,
    "alea": _filter_by_hazard,
    "sujet": filter_by_subject,
}


@dataclass(frozen=True)
class TypeCount:
    type: ArticleType
    label: Any  # lazy translation
    count: int
    url: str
    is_chosen: bool


@dataclass(frozen=True)
class ArticleRow:
    row: projection.ListRow
    type: str
    label: str
    summary: str  # empty if it repeats the title
    is_reuse: bool
    reuses: int
    has_redo: bool  # the article explains how to reproduce the practice


def build_article_rows(rows: list[projection.ListRow]) -> list[ArticleRow]:
    counts = _count_reuses([row.id for row in rows])
    return [
        ArticleRow(
            row,
            row.own.type,
            row.own.get_type_display(),
            _get_summary(row),
            is_reuse=row.own.reuse_of_id is not None,
            reuses=counts.get(row.id, 0),
            has_redo=bool(row.own.redo),
        )
        for row in rows
    ]


def _count_reuses(ids: list[int]) -> dict[int, int]:
    reuses = Article.objects.published().filter(reuse_of__in=ids).order_by()
    return {int(pk): count for pk, count in reuses.values_list("reuse_of").annotate(Count("pk"))} if ids else {}


def _get_summary(row: projection.ListRow) -> str:
    """Return the article's summary, or "" if it only repeats the title."""
    summary = row.summary.rstrip(" :.")
    return "" if summary == row.title.rstrip(" :.") else row.summary.rstrip(" :")


def list_type_counts(place: Territory, search_filter: filters.Filter) -> list[TypeCount]:
    articles = Article.objects.published().filter(
        territories_queries.match_within([place.pk], "contribution__territory"),
        contribution__kind="sheet",
        contribution__nature__in=PUBLIC_NATURES,
    )
    counts = dict(articles.order_by().values_list("type").annotate(n=Count("pk")))
    chosen = search_filter.extra("type")
    return [
        TypeCount(
            article_type,
            PLURALS[article_type] if counts[article_type] > 1 else article_type.label,
            counts[article_type],
            search_filter.to_query(type=article_type.value, apres=""),
            article_type == chosen,
        )
        for article_type in ArticleType
        if counts.get(article_type)
    ]


def get_filter_choices(search_filter: filters.Filter) -> dict[str, list[Choice]]:
    themes = [(theme.slug, theme.name) for theme in situations_queries.list_root_themes()]
    return {
        "type": list_choices(search_filter.extra("type"), _("Everything"), ArticleType.choices),
        "phase": list_choices(search_filter.extra("phase"), _("At any time"), Phase.choices),
        "alea": list_choices(search_filter.extra("alea"), _("All hazards"), Hazard.list_local()),
        "sujet": list_choices(search_filter.extra("sujet"), _("All themes"), themes),
    }


def format_list_heading(search_filter: filters.Filter) -> str:
    heading = (
        str(PLURALS[ArticleType(search_filter.extra("type"))]).capitalize()
        if search_filter.extra("type") in ArticleType.values
        else ""
    )
    if search_filter.q:
        heading = _("“%(words)s”") % {"words": search_filter.q}
    return heading or _("The library")
