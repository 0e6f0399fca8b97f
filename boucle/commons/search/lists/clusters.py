"""Cluster a list's rows into grid cells for the map.

Each row is indexed under a *tile*, the Morton code of a small map square. Dropping the lowest `bits` bits of a tile
gives its grid cell.
"""

from collections.abc import Iterable
from dataclasses import dataclass

from boucle.commons.search import engine
from boucle.commons.search.fulltext import matching
from boucle.commons.search.lists import conditions, projection, sorting
from boucle.commons.search.lists.conditions import fetch_rows
from boucle.commons.search.lists.filters import Filter
from boucle.commons.search.lists.projection import ListRow
from boucle.foundation.core import tiles
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

MAX_CELLS = 256
CELL_COUNT_LIMIT = 1000
MAX_MEASURED_ROWS = 20_000  # rows tested one by one against a search radius
MARGIN_DEGREES = 0.03  # around the outermost commune centres
Cell = tuple[int, int, int, int, int]  # cell, count, lowest tile, highest tile, one contribution id


@dataclass(frozen=True)
class Cluster:
    lat: float
    lon: float
    count: int  # up to 1,000
    is_more: bool
    box: tiles.Box  # to zoom into
    row: ListRow | None


def list_clusters(
    search_filter: Filter, zoom: int | None = None, box: tiles.Box | None = None, *, has_rows: bool = True
) -> list[Cluster]:
    """Return one cluster per non-empty grid cell.

    The area is the filter's box if it has one, else `box`, else the whole territory. Cells are sized for `zoom`, and
    enlarged if there would be more than MAX_CELLS. If `has_rows` is true, a cluster with a single contribution also
    gets that contribution's list row.
    """
    viewport = search_filter.box or box or find_territory_box(search_filter.search_territory)
    if viewport is None:
        return []
    bits = engine.compute_cell_bits(viewport, MAX_CELLS)
    if zoom is not None:
        bits = max(bits, 2 * max(0, tiles.ZOOM - zoom - 2))
    within = search_filter.changed(box=viewport, after=None)
    counted, is_truncated = (
        _count_text_match_cells(within, bits) if search_filter.q else (_count_cells(within, bits, viewport), False)
    )
    single_ids = [id_ for _, number, _, _, id_ in counted if has_rows and number == 1][:MAX_CELLS]
    rows = {row.id: row for row in projection.get_projection(search_filter.kind).rows(single_ids, search_filter.point)}
    return [
        _build_cluster(
            cell, bits, number, first, last, None if is_truncated else rows.get(id_), is_truncated=is_truncated
        )
        for cell, number, first, last, id_ in counted
    ]


def list_commune_clusters(search_filter: Filter, box: tiles.Box) -> list[Cluster]:
    """Group the rows that have no point into one cluster per commune, placed at the commune's centre.

    Each cluster includes one sample row.
    """
    unbounded = search_filter.changed(box=None, after=None)
    left, top, right, bottom = *tiles.to_column_row(box.north, box.west), *tiles.to_column_row(box.south, box.east)
    if search_filter.q:
        found = _group_into_cells(((match.tile, match.id) for match in matching.locate_matches(unbounded)[0]), 0)
        counted = [(tile, number, id_) for tile, number, _, _, id_ in found if tile >= engine.APPROXIMATE_OFFSET]
    else:
        where = conditions.match_index_key(unbounded).join(conditions.match_age_and_area(unbounded))
        where.add("s.tile >= %s", engine.APPROXIMATE_OFFSET)
        where = where.join(conditions.match_box(box)).join(conditions.match_extras(unbounded))
        sql = f"SELECT s.tile, count(*), min(s.contribution_id) FROM search_shelf s WHERE {where.sql} GROUP BY s.tile"
        counted = fetch_rows(f"{sql} ORDER BY s.tile LIMIT {MAX_CELLS}", where.parameters)
    located = [(tiles.deinterleave(tile - engine.APPROXIMATE_OFFSET), number, id_) for tile, number, id_ in counted]
    inside = [spot for spot in located if left <= spot[0][0] <= right and top <= spot[0][1] <= bottom][:MAX_CELLS]
    rows = projection.get_projection(search_filter.kind).rows([id_ for _, _, id_ in inside], search_filter.point)
    by_id = {row.id: row for row in rows}
    return [
        Cluster(
            *tiles.tile_corner(x + 0.5, y + 0.5, tiles.ZOOM),
            number,
            False,
            tiles.tile_box(tiles.ZOOM, x, y),
            by_id[id_],
        )
        for (x, y), number, id_ in inside
        if id_ in by_id
    ]


@territories_queries.cache_by_revision
def find_territory_box(territory: Territory) -> tiles.Box | None:
    outline_box = territories_queries.get_outlines_box([territory])
    if outline_box is not None:
        return outline_box
    if territory.level == Level.COMMUNE and territory.lat is not None and territory.lon is not None:
        return tiles.box_around(territory.lat, territory.lon, (territory.radius or 2000) * 2)
    return territories_queries.get_communes_box(territory, MARGIN_DEGREES)


def _count_cells(search_filter: Filter, bits: int, box: tiles.Box) -> list[Cell]:
    """Count the rows in each map cell, within the search radius if there is one.

    If there are too many rows to test one by one, keep or drop each whole cell according to where its centre lies.
    """
    if search_filter.point is None or search_filter.distance is None:
        return _count_cells_in_index(search_filter, bits, box)
    inner, parameters = sorting.build_candidates_sql(search_filter, limit=MAX_MEASURED_ROWS + 1)
    fetched = fetch_rows(*conditions.add_extras_column(search_filter, inner, parameters, "s.tile, s.contribution_id"))
    accepts = conditions.build_circle_test(search_filter)
    if len(fetched) > MAX_MEASURED_ROWS:
        middle = 3 << (bits - 2) if bits else 0
        return [cell for cell in _count_cells_in_index(search_filter, bits, box) if accepts((cell[0] << bits) + middle)]
    return _group_into_cells(((tile, id_) for tile, id_, fits in fetched if fits and accepts(tile)), bits)


def _count_cells_in_index(search_filter: Filter, bits: int, box: tiles.Box) -> list[Cell]:
    """Count rows per map cell in SQL. Each count stops just above CELL_COUNT_LIMIT, which bounds the query's cost."""
    cells = _list_cells(box, bits)
    where = conditions.match_index_key(search_filter).join(conditions.match_age_and_area(search_filter))
    within = f"FROM search_shelf s WHERE {where.sql} AND s.tile BETWEEN g.first AND g.last"
    extras = conditions.match_extras(search_filter)
    here = within
    # Apply the limit before the filter. A filter that matches few rows would otherwise read the whole cell.
    if extras.pieces:
        here = f"FROM (SELECT s.tile, s.contribution_id {within} LIMIT {CELL_COUNT_LIMIT + 1}) s WHERE {extras.sql}"
    values = ",".join(["(%s, %s, %s)"] * len(cells))
    sql = (
        f"WITH g(cell, first, last) AS (VALUES {values}) SELECT g.cell,"
        f" (SELECT count(*) FROM (SELECT 1 {here} LIMIT {CELL_COUNT_LIMIT + 1}) capped),"
        f" (SELECT s.tile {here} ORDER BY s.tile LIMIT 1),"
        f" (SELECT s.tile {here} ORDER BY s.tile DESC LIMIT 1),"
        f" (SELECT s.contribution_id {here} ORDER BY s.tile LIMIT 1) FROM g ORDER BY g.cell"
    )
    bounds = [bound for cell in cells for bound in (cell, cell << bits, (cell << bits) + (1 << bits) - 1)]
    return [row for row in fetch_rows(sql, [*bounds, *[*where.parameters, *extras.parameters] * 4]) if row[1]]


def _list_cells(box: tiles.Box, bits: int) -> list[int]:
    left, top = tiles.to_column_row(box.north, box.west)
    right, bottom = tiles.to_column_row(box.south, box.east)
    shift = bits // 2
    columns = range(left >> shift, (right >> shift) + 1)
    lines = range(top >> shift, (bottom >> shift) + 1)
    return sorted(tiles.interleave(column, line) for column in columns for line in lines)


def _count_text_match_cells(search_filter: Filter, bits: int) -> tuple[list[Cell], bool]:
    """Count the newest 1,000 text matches per map cell. Also return whether there are more matches."""
    matches, is_truncated = matching.locate_matches(search_filter)
    return _group_into_cells(((match.tile, match.id) for match in matches), bits), is_truncated


def _group_into_cells(located: Iterable[tuple[int, int]], bits: int) -> list[Cell]:
    found: dict[int, list[tuple[int, int]]] = {}
    for tile, id_ in located:
        found.setdefault(tile >> bits, []).append((tile, id_))
    return [
        (cell, len(rows), min(tile for tile, _ in rows), max(tile for tile, _ in rows), min(id_ for _, id_ in rows))
        for cell, rows in sorted(found.items())
    ]


def _build_cluster(
    cell: int,
    bits: int,
    number: int,
    first_tile: int,
    last_tile: int,
    row: ListRow | None,
    *,
    is_truncated: bool = False,
) -> Cluster:
    """Build a cluster, placed midway between its first and last tiles so that it stays inside its cell."""
    here = engine.tile_to_point(first_tile)
    there = engine.tile_to_point(last_tile)
    assert here is not None and there is not None
    shift = bits // 2
    column, line = tiles.deinterleave(cell)
    return Cluster(
        (here[0] + there[0]) / 2,
        (here[1] + there[1]) / 2,
        min(number, CELL_COUNT_LIMIT),
        number > CELL_COUNT_LIMIT or is_truncated,
        tiles.tile_box(tiles.ZOOM - shift, column, line),
        row,
    )
