"""Compute the borders, numbered pins and clusters of SVG maps: for a list, for given places or for one address."""

import math
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from boucle.commons.maps.queries import background, streets
from boucle.commons.maps.queries.background import Point
from boucle.commons.search.lists import clusters as lists_clusters
from boucle.commons.search.lists import filters, pagination, projection
from boucle.commons.search.lists.clusters import Cluster
from boucle.foundation.core import tiles
from boucle.foundation.territories.engine import outlines
from boucle.foundation.territories.models import Territory

WIDTH, HEIGHT = 440, 560
SMALL_WIDTH, SMALL_HEIGHT = 300, 170
DETAIL_RADIUS_METRES = 1200  # around a contribution's pin
STREET_RADIUS_METRES = 140  # replaces DETAIL_RADIUS_METRES when street tiles exist
LIST_RADIUS_METRES = 250
MIN_GAIN = 0.8  # closing in costs two queries, so it must shrink the box to this share
MIN_PIN_SPACING = 25  # drawing units


class MapLabels(NamedTuple):
    """Functions that build the screen reader labels: `pin(number, title)` and `group(count)`."""

    pin: Callable[[int, str], str]
    group: Callable[[int], str]


@dataclass(frozen=True)
class Pin:
    number: int
    x: float
    y: float
    label: str
    target: str  # link to the pin's row in the list, such as `#f3`
    is_crowded: bool = False  # too close to an earlier pin, so drawn as a dot

    @property
    def y_text(self) -> float:
        """The y coordinate of the pin's number, which is drawn above the pin's tip."""
        return round(self.y - 17, 1)


@dataclass(frozen=True)
class ClusterMarker:
    count: int
    count_text: str  # such as `38` or `1000+`
    label: str
    x: float
    y: float
    radius: int
    url: str

    @property
    def text_y(self) -> float:
        return round(self.y + 5, 1)


@dataclass(frozen=True)
class StaticMap:
    ground: background.Background
    pins: list[Pin] = field(default_factory=list)
    groups: list[ClusterMarker] = field(default_factory=list)
    here: Point | None = None  # the point that distances are measured from


def build_list_map(
    page: pagination.ListPage, labels: MapLabels, start: int = 1, *, by_commune: bool = False
) -> StaticMap | None:
    """Build a map with a pin for each row of the page, numbered from `start`, and clusters for the other rows.

    Return None if there is no area to show. With `by_commune`, rows without a point are placed at their commune's
    centre.
    """
    search_filter = page.filter
    points = [_get_row_point(row, by_commune=by_commune) for row in page.rows]
    box = _choose_box(search_filter, points)
    if box is None:
        return None
    placed = [(lat, lon) for lat, lon in points if lat is not None and lon is not None]
    box, found = _close_in(page, placed, box)
    ground = background.build_background(search_filter.territory, box, WIDTH, HEIGHT)
    pins = _place_pins(page.rows, points, ground.view, start, labels)
    here = background.project_points(ground.view, [search_filter.point])[0] if search_filter.point else None
    return StaticMap(ground, pins, _place_clusters(search_filter, found, ground.view, labels), here)


def _close_in(page: pagination.ListPage, placed: Sequence[Point], box: tiles.Box) -> tuple[tiles.Box, list[Cluster]]:
    """Shrink the box to the results, unless the reader chose the area. Also return the clusters of the other pages."""
    found = _list_other_clusters(page, box, _compute_zoom(box))
    closer = _frame_results(page, placed, found) if page.filter.box is None and page.filter.point is None else None
    if closer is None or background.measure_span(closer) > MIN_GAIN * background.measure_span(box):
        return box, found
    if not found:
        return closer, []
    # Those clusters' cells are wide. The finest grid tells where the rows are inside them.
    closer = _frame_results(page, placed, _list_other_clusters(page, closer, None)) or closer
    return closer, _list_other_clusters(page, closer, _compute_zoom(closer))


def _frame_results(page: pagination.ListPage, placed: Sequence[Point], found: Sequence[Cluster]) -> tiles.Box | None:
    corners = [*placed, *(corner for cluster in found for corner in background.list_corners(cluster.box))]
    return background.choose_box(page.filter.territory, corners, radius=LIST_RADIUS_METRES) if corners else None


def _list_other_clusters(page: pagination.ListPage, box: tiles.Box, zoom: int | None) -> list[Cluster]:
    """Cluster the rows that are not on the current page."""
    others = [
        replace(each, count=each.count - sum(_box_contains(each.box, row.lat, row.lon) for row in page.rows))
        for each in lists_clusters.list_clusters(page.filter, zoom, box, has_rows=False)
    ]
    return [each for each in others if each.count > 0]


def _get_row_point(row: projection.ListRow, *, by_commune: bool) -> tuple[float | None, float | None]:
    if row.lat is not None or not by_commune:
        return row.lat, row.lon
    return row.contribution.territory.lat, row.contribution.territory.lon


def _choose_box(search_filter: filters.Filter, points: Sequence[tuple[float | None, float | None]]) -> tiles.Box | None:
    if search_filter.box is not None:
        return search_filter.box
    if search_filter.point is not None and search_filter.distance:
        return tiles.box_around(*search_filter.point, search_filter.distance * 1000)
    placed = [(lat, lon) for lat, lon in points if lat is not None and lon is not None]
    territory_box = lists_clusters.find_territory_box(search_filter.search_territory)
    if search_filter.point is not None and placed:
        return background.compute_padded_box([*placed, search_filter.point])
    if territory_box is None:
        return background.compute_padded_box(placed) if placed else None
    if all(_box_contains(territory_box, *point) for point in placed):
        return territory_box
    corners = [(territory_box.south, territory_box.west), (territory_box.north, territory_box.east)]
    return background.compute_padded_box([*placed, *corners])


def _place_pins(
    rows: Iterable[projection.ListRow],
    points: Iterable[tuple[float | None, float | None]],
    view: outlines.Viewport,
    start: int,
    labels: MapLabels,
) -> list[Pin]:
    pins: list[Pin] = []
    located = [
        (number, row, (lat, lon))
        for number, (row, (lat, lon)) in enumerate(zip(rows, points, strict=True), start)
        if lat is not None and lon is not None
    ]
    placed = background.project_points(view, [point for _, _, point in located])
    for (number, row, _), (x, y) in zip(located, placed, strict=True):
        if not view.contains(x, y):
            continue
        pins.append(Pin(number, x, y, labels.pin(number, row.title), f"#f{number}", _is_crowded(pins, x, y)))
    return pins


def _is_crowded(pins: Sequence[Pin], x: float, y: float) -> bool:
    return any(max(abs(x - pin.x), abs(y - pin.y)) < MIN_PIN_SPACING for pin in pins if not pin.is_crowded)


def build_places_map(territory: Territory, places: Sequence[tuple[int, str, float, float]]) -> StaticMap | None:
    """Build a map with a pin for each (number, title, latitude, longitude), or return None without places."""
    points = [(lat, lon) for _number, _title, lat, lon in places]
    box = background.choose_box(territory, points) if points else None
    if box is None:
        return None
    ground = background.build_background(territory, box, WIDTH, HEIGHT)
    pins: list[Pin] = []
    for (number, title, *_point), (x, y) in zip(places, background.project_points(ground.view, points), strict=True):
        pins.append(Pin(number, x, y, f"{number}. {title}", f"#f{number}", _is_crowded(pins, x, y)))
    return StaticMap(ground, pins)


def _place_clusters(
    search_filter: filters.Filter, found: Sequence[Cluster], view: outlines.Viewport, labels: MapLabels
) -> list[ClusterMarker]:
    groups: list[ClusterMarker] = []
    centres = background.project_points(view, [(cluster.lat, cluster.lon) for cluster in found])
    for cluster, (x, y) in zip(found, centres, strict=True):
        if view.contains(x, y):
            count = cluster.count
            count_text = f"{count}+" if cluster.is_more else str(count)
            url = search_filter.to_query(zone=_format_box(cluster.box))
            radius = 11 + min(13, round(2 * math.log2(count + 1)))
            groups.append(ClusterMarker(count, count_text, labels.group(count), x, y, radius, url))
    return groups


def _compute_zoom(box: tiles.Box) -> int:
    """Return the zoom at which cells are a quarter of the map's width, so that clusters do not overlap."""
    return max(0, -1 + round(math.log2(WIDTH * 360 / max(box.east - box.west, 1e-6) / 256)))


def _box_contains(box: tiles.Box, lat: float | None, lon: float | None) -> bool:
    return lat is not None and lon is not None and box.south <= lat < box.north and box.west <= lon < box.east


def _format_box(box: tiles.Box) -> str:
    return ",".join(f"{side:.5f}" for side in (box.west, box.south, box.east, box.north))


def build_detail_map(territory: Territory, lat: float | None, lon: float | None, title: str) -> StaticMap | None:
    """Build the small map of a contribution's page. Without a point, show the whole territory."""
    if lat is not None and lon is not None:
        close = tiles.box_around(lat, lon, STREET_RADIUS_METRES)
        if not streets.place_tiles(outlines.fit_viewport(close, SMALL_WIDTH, SMALL_HEIGHT)):
            close = tiles.box_around(lat, lon, DETAIL_RADIUS_METRES)
        ground = background.build_background(territory, close, SMALL_WIDTH, SMALL_HEIGHT)
        return StaticMap(ground, [Pin(0, SMALL_WIDTH / 2, SMALL_HEIGHT / 2, title, "")])
    box = background.choose_box(territory, [])
    if box is None:
        return None
    ground = background.build_background(territory, box, SMALL_WIDTH, SMALL_HEIGHT)
    return StaticMap(ground) if ground.borders else None
