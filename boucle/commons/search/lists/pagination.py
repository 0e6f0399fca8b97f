"""Paginate, count and number the rows of a list. Pages and exports get the same rows in the same order."""

import dataclasses
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property

from boucle.commons.search import engine
from boucle.commons.search.enums import Sort
from boucle.commons.search.fulltext import matching
from boucle.commons.search.lists import projection, sorting
from boucle.commons.search.lists.conditions import COUNT_LIMIT, MAX_KEY, FoundRow, slice_at_cursor
from boucle.commons.search.lists.filters import BaseFilter, Cursor, Filter, encode_cursor
from boucle.commons.search.lists.parser import QueryParams
from boucle.commons.search.lists.projection import ListRow
from boucle.foundation.core.params import parse_int

CHUNK_SIZE = 500
MAX_OFFSET_DIGITS = 6


@dataclass(frozen=True)
class ListPage:
    """One page of a list.

    `next` and `previous` are query strings. `total` is capped at 1,000, or at 300 for a text search.
    """

    filter: Filter
    ids: list[int]  # in list order
    total: int
    is_more: bool  # there are more rows than `total`
    has_partial_matches: bool  # text search: some rows match only part of the query
    next: str
    previous: str

    @cached_property
    def rows(self) -> list[ListRow]:
        """The page's rows that are still public. They are loaded on first use, because exports do not need them."""
        return projection.get_projection(self.filter.kind).rows(self.ids, self.filter.point)

    @property
    def shown_total(self) -> int:
        """The total without this page's rows that are no longer public: the worker may not have unindexed them yet."""
        return self.total if self.is_more else self.total - len(self.ids) + len(self.rows)


@dataclass(frozen=True)
class RowBatch:
    """The ids and sort keys of one page's rows, with what is needed to link to the adjacent pages."""

    found: list[FoundRow]  # in list order
    is_more: bool  # more rows exist in the requested direction
    total: int | None  # if known
    has_partial_matches: bool = False
    groups: tuple[engine.StemGroup, ...] = ()
    stop: FoundRow | None = None  # a long scan stopped here before filling the page
    below: int = 0  # for a text search; see `Cursor.below`
    rest: int = 0  # for a text search; see `Matches.rest`
    is_top: bool = False  # for a text search: True if these are the first of the fetched rows

    @property
    def has_next(self) -> bool:
        return self.is_more or self.stop is not None or self.rest != 0

    def next_cursor(self, sort: str, groups: tuple[engine.StemGroup, ...] | None = None) -> Cursor:
        groups = self.groups if groups is None else groups
        if self.rest and not self.is_more:
            return Cursor(sort, MAX_KEY, 0, groups=groups, below=self.rest)
        last = self.stop or self.found[-1]
        return Cursor(sort, last.key, last.id, groups=groups, below=self.below)


def get_page(search_filter: Filter) -> ListPage:
    batch = fetch_batch(search_filter, search_filter.after, search_filter.size)
    counted = count_rows(search_filter) if batch.total is None else batch.total
    count_limit = matching.FIRST_PAGE_LIMIT if search_filter.q else COUNT_LIMIT
    ids = [row.id for row in batch.found]
    is_more = counted > count_limit or batch.rest != 0
    return ListPage(
        search_filter,
        ids,
        min(counted, count_limit),
        is_more,
        batch.has_partial_matches,
        *build_page_links(search_filter, batch),
    )


def build_page_links(search_filter: BaseFilter, batch: RowBatch) -> tuple[str, str]:
    """Return the query strings of the next page and of the previous page. A missing page gets ""."""
    after = search_filter.after
    is_back = after is not None and after.is_back
    has_previous = batch.has_next if is_back else bool(after)
    return (
        _build_page_link(search_filter, batch, is_back=False) if is_back or batch.has_next else "",
        _build_page_link(search_filter, batch, is_back=True) if has_previous else "",
    )


def _build_page_link(search_filter: BaseFilter, batch: RowBatch, *, is_back: bool) -> str:
    groups = batch.groups if search_filter.sort == Sort.RELEVANCE else ()
    if not is_back and batch.rest and not batch.is_more and not (search_filter.after and search_filter.after.is_back):
        return search_filter.to_query(apres=encode_cursor(batch.next_cursor(search_filter.sort, groups)))
    is_onward = search_filter.after is None or search_filter.after.is_back == is_back
    edge = batch.stop if batch.stop and is_onward else None
    if (edge is None and not batch.found) or (is_back and batch.below and batch.is_top):
        return search_filter.to_query(apres="")
    edge = edge or batch.found[0 if is_back else -1]
    return search_filter.to_query(
        apres=encode_cursor(Cursor(search_filter.sort, edge.key, edge.id, is_back, groups, batch.below))
    )


def fetch_batch(search_filter: BaseFilter, after: Cursor | None, number: int) -> RowBatch:
    if search_filter.q:
        return slice_matches(matching.find_matches(search_filter, after), after, number)
    if search_filter.sort == Sort.DISTANCE:
        assert isinstance(search_filter, Filter), "only the list of one kind is sorted by distance"
        return _build_batch(sorting.fetch_nearest(search_filter, after, number + 1), after, number)
    scanned = sorting.fetch_freshest(search_filter, after, number + 1)
    return dataclasses.replace(_build_batch(scanned.rows, after, number, scanned.total), stop=scanned.stop)


def slice_matches(matches: matching.Matches, after: Cursor | None, number: int) -> RowBatch:
    rows = slice_at_cursor(matches.rows, after, number + 1)
    batch = _build_batch(rows, after, number, matches.total, matches.has_partial_matches, matches.groups)
    is_back = after is not None and after.is_back
    return dataclasses.replace(
        batch,
        below=after.below if after else 0,
        rest=0 if is_back else matches.rest,
        is_top=bool(batch.found) and batch.found[0] == max(matches.rows),
    )


def _build_batch(
    rows: list[FoundRow],
    after: Cursor | None,
    number: int,
    total: int | None = None,
    has_partial_matches: bool = False,
    groups: tuple[engine.StemGroup, ...] = (),
) -> RowBatch:
    page_rows = rows[:number]
    if after is not None and after.is_back:
        page_rows.reverse()
    return RowBatch(page_rows, len(rows) > number, total, has_partial_matches, groups)


def count_rows(search_filter: BaseFilter) -> int:
    """Count the matching rows, stopping at 1,001."""
    return matching.find_matches(search_filter).total if search_filter.q else sorting.count_matching(search_filter)


def iter_all_rows(search_filter: Filter) -> Iterator[ListRow]:
    after: Cursor | None = None
    while True:
        batch = fetch_batch(search_filter, after, CHUNK_SIZE)
        yield from projection.get_projection(search_filter.kind).rows(
            [row.id for row in batch.found], search_filter.point
        )
        if not batch.has_next:
            return
        after = batch.next_cursor(search_filter.sort)


def list_first_rows(search_filter: Filter, limit: int) -> list[ListRow]:
    rows = fetch_batch(search_filter, None, limit).found
    return projection.get_projection(search_filter.kind).rows([row.id for row in rows], search_filter.point)


@dataclass(frozen=True)
class NumberedPage:
    """The row numbering of a page.

    `first` is the number of the first row. The `next` and `previous` links pass the numbering on in their `rang`
    parameter.
    """

    first: int
    next: str
    previous: str


def number_page(page: ListPage, query: QueryParams) -> NumberedPage:
    first = max(1, parse_int(str(query.get("rang", "")), 1, MAX_OFFSET_DIGITS)) if page.filter.after else 1
    before = first - page.filter.size
    return NumberedPage(
        first,
        next=f"{page.next}&rang={first + len(page.rows)}" if page.next else "",
        previous=f"{page.previous}&rang={before}" if page.previous and before > 1 else page.previous,
    )
