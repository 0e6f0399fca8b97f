"""Build a map's background of commune borders and names, and project degrees to SVG drawing units."""

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np

from boucle.commons.search.lists import clusters
from boucle.foundation.core import tiles
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.basemap import tile_source
from boucle.foundation.territories.engine import outlines
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

MAX_TOWN_LABELS = 9
MAX_BORDERS = 80
MIN_SPAN_DEGREES = 0.004  # so that the map of a single point still shows its street
MIN_REACH_DEGREES = 0.03
MAX_PATHS_LENGTH = 11_000  # characters, for all borders
MARGIN = 0.06
VIEWBOX_SIZE = 1000
FRANCE_BOX = tiles.Box(41.0, -5.2, 51.2, 9.6)

Point = tuple[float, float]


@dataclass(frozen=True)
class TownLabel:
    name: str
    x: float
    y: float


def compute_padded_box(points: Sequence[Point], *, margin: float = MARGIN) -> tiles.Box:
    lats, lons = [lat for lat, _ in points], [lon for _, lon in points]
    half_height = max((max(lats) - min(lats)) * (1 + 4 * margin), MIN_SPAN_DEGREES) / 2
    half_width = max((max(lons) - min(lons)) * (1 + 4 * margin), MIN_SPAN_DEGREES) / 2
    lat, lon = (max(lats) + min(lats)) / 2, (max(lons) + min(lons)) / 2
    return tiles.Box(lat - half_height, lon - half_width, lat + half_height, lon + half_width)


def choose_box(
    territory: Territory, points: Sequence[Point], geometries: Sequence[Mapping[str, Any]] = (), *, radius: int = 0
) -> tiles.Box | None:
    """Frame points and areas with `radius` metres around them, or the territory if there are none.

    A river basin or a distant supplier must not shrink the town to a dot: what is far larger than the territory is
    framed by the territory, and what lies far from it is left out unless there is nothing else.
    """
    home = clusters.find_territory_box(territory)
    boxes = [outlines.compute_box(geometry) for geometry in geometries]
    boxes += [tiles.Box(lat, lon, lat, lon) for lat, lon in points]
    if home is not None:
        reach = max(home.north - home.south, home.east - home.west, MIN_REACH_DEGREES)
        boxes = [home if max(box.north - box.south, box.east - box.west) > 2 * reach else box for box in boxes]
        boxes = [box for box in boxes if _measure_gap(box, home) <= reach] or boxes
    if not boxes:
        return home and compute_padded_box(_list_corners(home), margin=MARGIN / 4)
    boxes += [tiles.box_around((box.south + box.north) / 2, (box.west + box.east) / 2, radius) for box in boxes]
    return compute_padded_box([corner for box in boxes for corner in _list_corners(box)], margin=MARGIN / 1.5)


def _measure_gap(box: tiles.Box, other: tiles.Box) -> float:
    return max(box.south - other.north, other.south - box.north, box.west - other.east, other.west - box.east)


def _list_corners(box: tiles.Box) -> list[Point]:
    return [(box.south, box.west), (box.north, box.east)]


def project_points(view: outlines.Viewport, points: Sequence[Point]) -> list[Point]:
    """Project `(lat, lon)` pairs to drawing units."""
    if not points:
        return []
    positions = view.project(np.array([[lon, lat] for lat, lon in points]))
    return [(round(float(x), 1), round(float(y), 1)) for x, y in positions]


def list_largest_communes(territory: Territory) -> list[Territory]:
    if territory.level == Level.COMMUNE:
        return [territory]
    found = territories_queries.list_communes(territory).order_by("-population", "code")
    return list(found[:MAX_BORDERS])


@dataclass(frozen=True)
class Background:
    borders: list[str]
    towns: list[TownLabel]


@territories_queries.cache_by_revision
def build_background(territory: Territory, box: tiles.Box, width: int, height: int) -> Background:
    communes = list_largest_communes(territory)
    return Background(
        build_border_paths(communes, box, width, height),
        place_town_labels(communes, outlines.fit_viewport(box, width, height)),
    )


def build_border_paths(communes: Sequence[Territory], box: tiles.Box, width: int, height: int) -> list[str]:
    return [
        path
        for _, path in territories_queries.build_outline_paths(
            communes, box, width, height, max_length=MAX_PATHS_LENGTH
        )
    ]


def place_town_labels(communes: Sequence[Territory], view: outlines.Viewport) -> list[TownLabel]:
    """Position the names of the first communes that fit in the view without overlapping."""
    positions: list[TownLabel] = []
    for commune in communes:
        if commune.lat is None or commune.lon is None or len(positions) == MAX_TOWN_LABELS:
            continue
        x, y = project_points(view, [(commune.lat, commune.lon)])[0]
        half = 4 * len(commune.name)
        is_free = all(abs(y - other.y) > 20 or abs(x - other.x) > half + 4 * len(other.name) for other in positions)
        if half < x < view.width - half and 16 < y < view.height - 8 and is_free:
            positions.append(TownLabel(commune.name, x, y))
    return positions


def serialize_background(territory: Territory) -> dict[str, object]:
    """Return the background of the interactive map as JSON values: SVG borders, bounds, initial box and towns."""
    communes = list_largest_communes(territory)
    box = territories_queries.get_outlines_box(communes) or clusters.find_territory_box(territory) or FRANCE_BOX
    paths = territories_queries.build_outline_paths(communes, box, VIEWBOX_SIZE, VIEWBOX_SIZE)
    view = outlines.fit_viewport(box, VIEWBOX_SIZE, VIEWBOX_SIZE)
    north_west, south_east = _unproject(view, 0, 0), _unproject(view, VIEWBOX_SIZE, VIEWBOX_SIZE)
    return {
        "box": [box.west, box.south, box.east, box.north],
        "bounds": [north_west, south_east],
        "svg": f"0 0 {VIEWBOX_SIZE} {VIEWBOX_SIZE}" if paths else "",
        "paths": [{"name": commune.name, "d": path} for commune, path in paths],
        "towns": [
            {
                "name": commune.name,
                "lat": commune.lat,
                "lon": commune.lon,
                "onTile": tile_source.has_tile_label(commune.lat, commune.lon),
            }
            for commune in communes
            if commune.lat is not None and commune.lon is not None
        ],
    }


def _unproject(view: outlines.Viewport, x: float, y: float) -> list[float]:
    lon = math.degrees(view.middle[0] + (x - view.width / 2) / view.scale)
    lat = math.degrees(math.atan(math.sinh(view.middle[1] - (y - view.height / 2) / view.scale)))
    return [lat, lon]
