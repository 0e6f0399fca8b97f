"""Global search results: the page, the counts and the histogram."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from typing import Any

from boucle.commons.search import engine
from boucle.commons.search.fulltext import excerpts, matching
from boucle.commons.search.global_search.filters import GlobalFilter, list_searchable_kinds
from boucle.commons.search.lists import conditions, pagination, sorting
from boucle.commons.search.lists.conditions import COUNT_LIMIT, fetch_rows
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.enums import PUBLIC_NATURES

RESULT_FIELDS = (
    "kind reference title text nature published_at verified_at territory__name theme__name_fr theme__name_en"
    " situation__name"
).split()


@dataclass(frozen=True)
class TextMatches:
    own: matching.Matches  # matches of the chosen kind, or of every kind if none is chosen
    every: matching.Matches  # matches of every kind, used to count the results by kind


def find_text_matches(search_filter: GlobalFilter) -> TextMatches | None:
    """Run the full-text query. Return None if the filter has no search text.

    If the user chose a kind of contribution, also search that kind alone. A kind with few full matches then gets
    partial matches, even if other kinds have many full matches.
    """
    if not search_filter.q:
        return None
    groups = matching.get_query_groups(search_filter, search_filter.after)
    every = matching.match_groups(search_filter.changed(kind=""), groups)
    below = search_filter.after.below if search_filter.after else 0
    return TextMatches(
        matching.match_groups(search_filter, groups, below=below) if search_filter.kind or below else every, every
    )


@dataclass(frozen=True)
class SearchResult:
    id: int
    kind: str  # the kind's code
    label: Any  # the kind's lazy label
    title: str
    summary: str  # empty if it only repeats the title
    place: str
    theme: str
    situation: str  # the situation's name
    url: str
    published_at: datetime
    verified_at: datetime
    is_exercise: bool  # belongs to an exercise or a test
    excerpt: Sequence[tuple[str, bool]]  # see `excerpts.build_excerpt`


@dataclass(frozen=True)
class GlobalPage:
    """One page of results. `next` and `previous` are query strings (`?…`), or "" if there is no such page."""

    filter: GlobalFilter
    ids: list[int]  # in list order
    batch: pagination.RowBatch
    next: str
    previous: str

    @cached_property
    def rows(self) -> list[SearchResult]:
        return list_results(self.ids, self.filter.q)

    @cached_property
    def raw_count(self) -> int:
        return pagination.count_rows(self.filter) if self.batch.total is None else self.batch.total

    @property
    def count_limit(self) -> int:
        return matching.FIRST_PAGE_LIMIT if self.filter.q else COUNT_LIMIT

    @property
    def total(self) -> int:
        """The number of results, capped at 1,000, or at 300 with a text query."""
        return min(self.raw_count, self.count_limit)

    @property
    def is_more(self) -> bool:
        return self.raw_count > self.count_limit or self.batch.rest != 0


def get_global_page(search_filter: GlobalFilter, text_matches: TextMatches | None = None) -> GlobalPage:
    """Return one page; pass `text_matches` to reuse a full-text search already run."""
    after = search_filter.after
    size = search_filter.size
    batch = (
        pagination.fetch_batch(search_filter, after, size)
        if text_matches is None
        else pagination.slice_matches(text_matches.own, after, size)
    )
    return GlobalPage(
        search_filter, [row.id for row in batch.found], batch, *pagination.build_page_links(search_filter, batch)
    )


def list_results(ids: Sequence[int], query: str = "") -> list[SearchResult]:
    public = Contribution.objects.filter(pk__in=ids, state=State.PUBLISHED, erased_at__isnull=True)
    related = (
        public.exclude(registry.match_hidden())
        .select_related("territory", "theme", "situation")
        .only(*RESULT_FIELDS)
        .order_by()
    )
    contributions = {contribution.pk: contribution for contribution in related} if ids else {}
    return [
        _build_result(contributions[id_], query)
        for id_ in ids
        if id_ in contributions and registry.get_kind(contributions[id_].kind).url_name
    ]


def _build_result(contribution: Contribution, query: str) -> SearchResult:
    assert contribution.published_at is not None, "the database refuses a published row without a date"
    assert contribution.verified_at is not None, "the database refuses a published row without a check"
    kind = registry.get_kind(contribution.kind)
    summary = engine.summarize(contribution.text)
    return SearchResult(
        id=contribution.pk,
        kind=contribution.kind,
        label=kind.label,
        title=contribution.title,
        summary="" if summary.rstrip(" :.…") == contribution.title.rstrip(" :.…") else summary.rstrip(" :"),
        place=contribution.territory.name,
        theme=contribution.theme.name if contribution.theme else "",
        situation=contribution.situation.name if contribution.situation else "",
        url=lifecycle_queries.build_detail_path(contribution.kind, contribution.reference),
        published_at=contribution.published_at,
        verified_at=contribution.verified_at,
        is_exercise=contribution.nature not in PUBLIC_NATURES,
        excerpt=excerpts.build_excerpt(engine.strip_markdown(contribution.text), query) if query else (),
    )


@dataclass(frozen=True)
class KindFacet:
    """A link that filters the search by one kind of contribution, with its number of results (capped at 1,000)."""

    kind: str
    label: Any  # lazy; plural if there are several
    count: int
    is_more: bool
    url: str
    is_chosen: bool


def list_kind_facets(search_filter: GlobalFilter, text_matches: TextMatches | None) -> list[KindFacet]:
    counted = (
        _count_by_kind(search_filter.changed(kind="", after=None))
        if text_matches is None
        else _count_matches_by_kind(text_matches.every)
    )
    return [
        KindFacet(
            kind.code,
            kind.plural if counted[kind.code] > 1 else kind.label,
            min(counted[kind.code], COUNT_LIMIT),
            counted[kind.code] > COUNT_LIMIT,
            search_filter.to_query(quoi="" if kind.code == search_filter.kind else kind.code, apres=""),
            kind.code == search_filter.kind,
        )
        for kind in list_searchable_kinds()
        if counted[kind.code]
    ]


def _count_matches_by_kind(matches: matching.Matches) -> Counter[str]:
    contributions = Contribution.objects.filter(pk__in=[row.id for row in matches.rows]).order_by()
    return Counter(contributions.values_list("kind", flat=True))


def _count_by_kind(every: GlobalFilter) -> Counter[str]:
    codes = {kind.number: kind.code for kind in list_searchable_kinds()}
    if conditions.list_area_ranges(every) is None and not every.extras:
        return Counter(
            {
                codes[lane % engine.MAX_KINDS]: number
                for lane, number in fetch_rows(*_build_lane_counts_sql(every))
                if number
            }
        )
    sql, parameters = sorting.build_candidates_sql(every)
    accepts = conditions.build_circle_test(every)
    rows = fetch_rows(*conditions.add_extras_column(every, sql, parameters, "s.lane, s.tile"))
    return Counter(codes[lane % engine.MAX_KINDS] for lane, tile, fits in rows if fits and accepts(tile))


def _build_lane_counts_sql(every: GlobalFilter) -> tuple[str, list[Any]]:
    where = conditions.Conditions().add(
        "s.territory_id = %s AND s.theme_id = %s", *conditions.get_territory_and_theme(every)
    )
    where = where.join(conditions.match_age(every))
    subquery = f"SELECT 1 FROM search_shelf s WHERE s.lane = %s AND {where.sql} LIMIT {COUNT_LIMIT + 1}"
    count_sql = f"SELECT %s, count(*) FROM ({subquery}) capped"
    parameters = [value for lane in every.lanes for value in (lane, lane, *where.parameters)]
    return " UNION ALL ".join([count_sql] * len(every.lanes)), parameters
