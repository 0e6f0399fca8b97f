"""Count a search's results by month. An index row's `rank` is its last verification time, in Unix milliseconds."""

import itertools
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from django.utils import timezone

from boucle.commons.search.enums import Sort
from boucle.commons.search.global_search.filters import GlobalFilter
from boucle.commons.search.global_search.results import TextMatches
from boucle.commons.search.lists import conditions, sorting
from boucle.commons.search.lists.conditions import COUNT_LIMIT, fetch_rows
from boucle.foundation.core import clock

MAX_MONTHS = 24


@dataclass(frozen=True)
class Month:
    first: date  # the month's first day
    last: date
    count: int
    is_more: bool  # there are more than `count`
    url: str  # the search limited to this month; "" if the month has no results


@dataclass(frozen=True)
class MonthHistogram:
    """Result counts for consecutive months, oldest first. The first and last months are never empty."""

    rows: list[Month]
    has_older: bool  # there are results before the first month


def build_histogram(search_filter: GlobalFilter, matches: TextMatches | None) -> MonthHistogram:
    """Count the results by month of last verification, over at most MAX_MONTHS.

    `matches` holds the full-text matches, or is None without a text query. With a text query or a search radius, only
    the newest 1,000 results are counted.
    """
    assert search_filter.sort == Sort.FRESHNESS, "the months are those of ranks, which rows by relevance do not have"
    base_filter = search_filter.changed(after=None)
    if _is_index_only(base_filter):
        edges = [_find_edge_rank(base_filter, direction) for direction in ("ASC", "DESC")]
        starts = _list_month_starts(*(_rank_to_date(rank) for rank in edges if rank is not None))
        counts = _count_months(base_filter, starts[-MAX_MONTHS:]) if starts else []
        return _assemble_histogram(search_filter, starts, counts)
    ranks = sorted(_list_ranks(base_filter, matches))
    starts = _list_month_starts(_rank_to_date(ranks[0]), _rank_to_date(ranks[-1])) if ranks else []
    bounds = [conditions.to_milliseconds(clock.start_of_day(first)) for first in starts]
    counts = [0] * len(starts)
    for rank in ranks:
        counts[bisect_right(bounds, rank) - 1] += 1
    return _assemble_histogram(search_filter, starts, counts[-MAX_MONTHS:])


def _is_index_only(base_filter: GlobalFilter) -> bool:
    return not base_filter.q and not base_filter.extras and conditions.list_area_ranges(base_filter) is None


def _list_ranks(base_filter: GlobalFilter, matches: TextMatches | None) -> list[int]:
    rows = sorting.fetch_freshest(base_filter, None, COUNT_LIMIT).rows if matches is None else matches.own.rows
    return [row.key for row in rows]


def _find_edge_rank(base_filter: GlobalFilter, direction: str) -> int | None:
    rows = fetch_rows(*sorting.build_keyset_sql(base_filter, ">", direction, None, 1))
    return int(rows[0][0]) if rows else None


def _count_months(base_filter: GlobalFilter, starts: Sequence[date]) -> list[int]:
    bounds = [
        conditions.to_milliseconds(clock.start_of_day(first)) for first in [*starts, _next_month_start(starts[-1])]
    ]
    values = ",".join(f"({first},{last})" for first, last in itertools.pairwise(bounds))
    where = conditions.match_index_key(base_filter).join(conditions.match_age(base_filter))
    subquery = f"SELECT 1 FROM search_shelf s WHERE {where.sql} AND s.rank >= m.first AND s.rank < m.last"
    count = f"SELECT count(*) FROM ({subquery} LIMIT {COUNT_LIMIT + 1}) capped"
    sql = f"WITH m(first, last) AS (VALUES {values}) SELECT ({count}) FROM m ORDER BY m.first"
    return [int(number) for (number,) in fetch_rows(sql, where.parameters)]


def _assemble_histogram(search_filter: GlobalFilter, starts: Sequence[date], counts: Sequence[int]) -> MonthHistogram:
    shown = starts[-MAX_MONTHS:]
    months = [_build_month(search_filter, first, number) for first, number in zip(shown, counts, strict=True)]
    return MonthHistogram(months, len(starts) > MAX_MONTHS)


def _build_month(search_filter: GlobalFilter, first: date, number: int) -> Month:
    last = _next_month_start(first) - timedelta(days=1)
    begins = max(first, search_filter.first or first)
    ends = min(last, search_filter.last or last)
    url = search_filter.to_query(du=begins.isoformat(), au=ends.isoformat(), apres="") if number else ""
    return Month(first, last, min(number, COUNT_LIMIT), number > COUNT_LIMIT, url)


def _list_month_starts(*days: date) -> list[date]:
    return list(_iter_months(days[0].replace(day=1), days[-1])) if days else []


def _iter_months(first: date, last: date) -> Iterator[date]:
    while first <= last:
        yield first
        first = _next_month_start(first)


def _next_month_start(first: date) -> date:
    return (first + timedelta(days=32)).replace(day=1)


def _rank_to_date(rank: int) -> date:
    return timezone.localtime(clock.from_unix_ms(rank)).date()
