"""Fetch and count list rows, sorted by freshness (last verification, newest first) or by distance.

For freshness, the index is scanned in order, unless the area is small enough to sort all of its rows. For distance, the
search radius grows until a page is full. A *tile* is a row's map position, as a Morton code.
"""

from typing import Any, NamedTuple

from boucle.commons.search import engine
from boucle.commons.search.lists import conditions
from boucle.commons.search.lists.conditions import (
    COUNT_LIMIT,
    Conditions,
    FoundRow,
    fetch_rows,
    slice_at_cursor,
)
from boucle.commons.search.lists.filters import BaseFilter, Cursor, Filter
from boucle.foundation.core import tiles

MAX_SORTED_ROWS = 2000  # an area with more rows is not sorted, because scanning the index fills a page sooner
FIRST_SCAN_SIZE, SCAN_GROWTH, MAX_SCAN_SIZE = 64, 4, 4000  # batch sizes, which grow if the filter matches few rows
MAX_SCANNED_ROWS = 20_000  # after this many, the page ends early and the next page resumes the scan
MAX_ROWS_TO_COUNT = 4 * COUNT_LIMIT
COLUMNS = "s.rank, s.contribution_id, s.tile"
FIRST_RADIUS_M = 300.0
RADIUS_GROWTH = 3.0
MAX_RADIUS_M = 20_100_000.0  # half a great circle
MAX_CIRCLE_ROWS = 5000
MAX_HALVINGS = 12
TILE_COLUMNS = "s.contribution_id, s.tile"
SELECT_TILES = f"SELECT {TILE_COLUMNS}"


class ScanResult(NamedTuple):
    rows: list[FoundRow]
    stop: FoundRow | None = None  # the row at which the scan stopped, if it found too few matches
    total: int | None = None  # count of all matches, if known


def fetch_freshest(search_filter: BaseFilter, after: Cursor | None, number: int) -> ScanResult:
    ranges = conditions.list_area_ranges(search_filter)
    area_page = None
    if ranges is not None and not _is_crowded(search_filter, ranges):
        area_page = (_fetch_area_sorted if _is_sql_only(search_filter) else _fetch_area_filtered)(
            search_filter, ranges, after, number
        )
    return area_page or _scan_index(search_filter, after, number)


def _is_crowded(search_filter: BaseFilter, ranges: conditions.Ranges) -> bool:
    """Return whether the widest of the tile ranges has more than MAX_SORTED_ROWS rows."""
    first, last = max(ranges, key=lambda each: each[1] - each[0])
    where = conditions.match_index_key(search_filter).add("s.tile BETWEEN %s AND %s", first, last)
    sql = f"SELECT 1 FROM search_shelf s WHERE {where.sql} LIMIT 1 OFFSET {MAX_SORTED_ROWS}"
    return bool(fetch_rows(sql, where.parameters))


def _is_sql_only(search_filter: BaseFilter) -> bool:
    return search_filter.distance is None and not search_filter.extras


def _scan_index(search_filter: BaseFilter, after: Cursor | None, number: int) -> ScanResult:
    accepts = conditions.build_circle_test(search_filter)
    operator, direction, anchor = _get_cursor_comparison(after)
    matched: list[FoundRow] = []
    scanned = 0
    step = number if _is_sql_only(search_filter) else max(number, FIRST_SCAN_SIZE)
    while scanned < MAX_SCANNED_ROWS:
        inner = build_keyset_sql(search_filter, operator, direction, anchor, step)
        fetched = fetch_rows(*conditions.add_extras_column(search_filter, *inner, COLUMNS))
        matched += [FoundRow(rank, id_) for rank, id_, tile, fits in fetched if fits and accepts(tile)]
        if len(matched) >= number or len(fetched) < step:
            return ScanResult(matched[:number])
        anchor = FoundRow(*fetched[-1][:2])
        scanned = scanned + step
        step = min(step * SCAN_GROWTH, MAX_SCAN_SIZE)
    return ScanResult(matched, anchor)


def _get_cursor_comparison(after: Cursor | None) -> tuple[str, str, FoundRow | None]:
    operator, direction = (">", "ASC") if after is not None and after.is_back else ("<", "DESC")
    return operator, direction, FoundRow(after.key, after.id) if after else None


def build_keyset_sql(
    search_filter: BaseFilter, operator: str, direction: str, anchor: FoundRow | None, limit: int
) -> tuple[str, list[Any]]:
    """Build the query for the first `limit` rows after `anchor`, and return it with its parameters.

    Each index partition (lane) is read separately, and the results are merged by UNION.
    """
    where = Conditions().add(
        "s.territory_id = %s AND s.theme_id = %s", *conditions.get_territory_and_theme(search_filter)
    )
    where = where.join(conditions.match_age_and_area(search_filter))
    if anchor is not None:
        where.add(f"(s.rank, s.contribution_id) {operator} (%s, %s)", *anchor)
    order = f"ORDER BY s.rank {direction}, s.contribution_id {direction} LIMIT {limit}"
    lane_sql = f"SELECT {COLUMNS} FROM search_shelf s WHERE s.lane = %s AND {where.sql} {order}"
    parameters = [value for lane in search_filter.lanes for value in (lane, *where.parameters)]
    if len(search_filter.lanes) == 1:
        return lane_sql, parameters
    union_sql = " UNION ALL ".join([f"SELECT * FROM ({lane_sql}) one"] * len(search_filter.lanes))
    return f"SELECT {COLUMNS} FROM ({union_sql}) s {order}", parameters


def _build_area_sql(search_filter: BaseFilter, ranges: conditions.Ranges) -> tuple[str, list[Any]]:
    tables, condition = conditions.join_ranges(ranges)
    where = conditions.match_index_key(search_filter).add(condition).join(conditions.match_age_and_area(search_filter))
    return f"SELECT {COLUMNS} FROM {tables} WHERE {where.sql} LIMIT {MAX_SORTED_ROWS + 1}", where.parameters


def _fetch_area_sorted(
    search_filter: BaseFilter, ranges: conditions.Ranges, after: Cursor | None, number: int
) -> ScanResult | None:
    """Return a page sorted and counted by the database; None if the area has too many rows."""
    inner, parameters = _build_area_sql(search_filter, ranges)
    operator, direction, anchor = _get_cursor_comparison(after)
    where, anchor_parameters = (
        (f"WHERE (rank, contribution_id) {operator} (%s, %s)", list(anchor)) if anchor else ("", [])
    )
    fetched = fetch_rows(
        f"SELECT rank, contribution_id, every FROM (SELECT s.*, count(*) OVER () AS every FROM ({inner}) s) s {where}"
        f" ORDER BY rank {direction}, contribution_id {direction} LIMIT {number}",
        [*parameters, *anchor_parameters],
    )
    if fetched and fetched[0][2] > MAX_SORTED_ROWS:
        return None
    if fetched:
        total = fetched[0][2]
    elif anchor is None:
        total = 0
    else:
        total = None
    return ScanResult([FoundRow(rank, id_) for rank, id_, _ in fetched], total=total)


def _fetch_area_filtered(
    search_filter: BaseFilter, ranges: conditions.Ranges, after: Cursor | None, number: int
) -> ScanResult | None:
    """Return a page filtered and sorted in Python; None if the area has too many rows."""
    fetched = fetch_rows(*conditions.add_extras_column(search_filter, *_build_area_sql(search_filter, ranges), COLUMNS))
    if len(fetched) > MAX_SORTED_ROWS:
        return None
    accepts = conditions.build_circle_test(search_filter)
    matched = [FoundRow(rank, id_) for rank, id_, tile, fits in fetched if fits and accepts(tile)]
    return ScanResult(slice_at_cursor(matched, after, number), total=len(matched))


def count_matching(search_filter: BaseFilter) -> int:
    """Count the matching rows, up to COUNT_LIMIT + 1, which means "too many to count".

    With a radius or a filter specific to one kind, test at most MAX_ROWS_TO_COUNT rows. If that limit is reached and
    any row matched, the true number is unknown: return COUNT_LIMIT + 1.
    """
    if _is_sql_only(search_filter):
        inner, parameters = build_candidates_sql(search_filter, "1", COUNT_LIMIT + 1)
        return int(fetch_rows(f"SELECT count(*) FROM ({inner}) capped", parameters)[0][0])
    inner, parameters = build_candidates_sql(search_filter)
    fetched = fetch_rows(*conditions.add_extras_column(search_filter, inner, parameters, "s.tile"))
    accepts = conditions.build_circle_test(search_filter)
    matched = sum(bool(fits) and accepts(tile) for tile, fits in fetched)
    return COUNT_LIMIT + 1 if len(fetched) == MAX_ROWS_TO_COUNT and matched else min(matched, COUNT_LIMIT + 1)


def build_candidates_sql(
    search_filter: BaseFilter, columns: str = "s.contribution_id, s.tile, s.lane", limit: int = MAX_ROWS_TO_COUNT
) -> tuple[str, list[Any]]:
    """Build an unordered query for the rows that match the filter, ignoring its text and the kind's own filters."""
    where = conditions.match_index_key(search_filter).join(conditions.match_age_and_area(search_filter))
    tables = "search_shelf s"
    ranges = conditions.list_area_ranges(search_filter)
    if ranges is not None:
        tables, condition = conditions.join_ranges(ranges)
        where = where.add(condition)
    return f"SELECT {columns} FROM {tables} WHERE {where.sql} LIMIT {limit}", where.parameters


def fetch_nearest(search_filter: Filter, after: Cursor | None, number: int) -> list[FoundRow]:
    assert search_filter.point is not None, "an order by distance needs a point"
    if after is not None and after.is_back:
        reach = min(-after.key / 10 + 1, MAX_RADIUS_M)
        return slice_at_cursor(_fetch_circle(search_filter, reach)[0] + _fetch_unlocated(search_filter), after, number)
    limit = search_filter.distance * 1000.0 if search_filter.distance else MAX_RADIUS_M
    too_small = 0.0
    radius = max(FIRST_RADIUS_M, -after.key / 10 if after else 0.0)
    halvings = 0
    while True:
        radius = min(radius, limit)
        rows, is_truncated = _fetch_circle(search_filter, radius)
        if is_truncated and halvings < MAX_HALVINGS:
            halvings += 1
            radius = (too_small + radius) / 2
            continue
        matched = slice_at_cursor(rows, after, number)
        if len(matched) >= number or is_truncated:
            return matched
        if radius >= limit:
            return slice_at_cursor(rows + _fetch_unlocated(search_filter), after, number)
        too_small = radius
        radius = (radius + limit) / 2 if halvings else radius * RADIUS_GROWTH


def _fetch_circle(search_filter: Filter, radius: float) -> tuple[list[FoundRow], bool]:
    """Return the rows within `radius` metres, and whether MAX_CIRCLE_ROWS cut the result short."""
    assert search_filter.point is not None
    tables, condition = conditions.join_ranges(
        conditions.list_tile_ranges(tiles.box_around(*search_filter.point, radius), is_exact=False)
    )
    where = conditions.match_index_key(search_filter).add(condition).join(conditions.match_age_and_area(search_filter))
    inner = f"{SELECT_TILES} FROM {tables} WHERE {where.sql} LIMIT {MAX_CIRCLE_ROWS + 1}"
    fetched = fetch_rows(*conditions.add_extras_column(search_filter, inner, where.parameters, TILE_COLUMNS))
    reach = round(radius * 10)
    measured = (
        FoundRow(-engine.tile_distance_dm(search_filter.point, tile), id_) for id_, tile, fits in fetched if fits
    )
    return [row for row in measured if -row.key <= reach], len(fetched) > MAX_CIRCLE_ROWS


def fetch_without_point(search_filter: Filter, below: int, number: int) -> list[int]:
    """Return the ids of the rows that have no coordinates, in descending order. Only ids under `below` are read."""
    ranges = [(engine.NO_TILE, engine.NO_TILE), (engine.APPROXIMATE_OFFSET, conditions.MAX_KEY)]
    tables, condition = conditions.join_ranges(ranges)
    where = conditions.match_index_key(search_filter).add(condition).add("+s.contribution_id < %s", below)
    sql = f"SELECT s.contribution_id FROM {tables} WHERE {where.sql} ORDER BY +s.contribution_id DESC LIMIT {number}"
    return [row[0] for row in fetch_rows(sql, where.parameters)]


def _fetch_unlocated(search_filter: Filter) -> list[FoundRow]:
    """Fetch the rows without a location. They match anywhere in the territory and sort last."""
    if search_filter.box is not None:
        return []
    where = conditions.match_index_key(search_filter).join(Conditions().add(f"s.tile = {engine.NO_TILE}"))
    where = where.join(conditions.match_age(search_filter))
    order = f"ORDER BY s.contribution_id DESC LIMIT {MAX_CIRCLE_ROWS}"
    inner = f"{SELECT_TILES} FROM search_shelf s WHERE {where.sql} {order}"
    fetched = fetch_rows(*conditions.add_extras_column(search_filter, inner, where.parameters, TILE_COLUMNS))
    return [FoundRow(-engine.MAX_DISTANCE_DM, id_) for id_, _, fits in fetched if fits]
