"""Build a map's background of streets, borders and names, choose its frame, and project degrees onto it."""

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np

from boucle.commons.maps.queries import streets
from boucle.commons.search.lists import clusters
from boucle.foundation.core import tiles
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.basemap import tile_source
from boucle.foundation.territories.engine import outlines
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

MAX_TOWN_LABELS, MAX_NAMES = 12, 24
MIN_FONT_SIZE = 12
MAX_BORDERS = 80
MIN_SPAN_DEGREES = 0.004  # so that the map of a single point still shows its street
MIN_REACH_DEGREES = 0.03
MAX_PATHS_LENGTH = 8_000  # characters, for all borders
MARGIN = 0.06
VIEWBOX_SIZE = 1000
FRANCE_BOX = tiles.Box(41.0, -5.2, 51.2, 9.6)

Point = tuple[float, float]


def compute_padded_box(points: Sequence[Point], *, margin: float = MARGIN) -> tiles.Box:
    lats = [lat for lat, _ in points]
    lons = [lon for _, lon in points]
    half_height = max((max(lats) - min(lats)) * (1 + 4 * margin), MIN_SPAN_DEGREES) / 2
    half_width = max((max(lons) - min(lons)) * (1 + 4 * margin), MIN_SPAN_DEGREES) / 2
    lat, lon = (max(lats) + min(lats)) / 2, (max(lons) + min(lons)) / 2
    return tiles.Box(lat - half_height, lon - half_width, lat + half_height, lon + half_width)


def choose_box(
    territory: Territory,
    points: Sequence[Point],
    geometries: Sequence[Mapping[str, Any]] = (),
    *,
    radius: int = 0,
    is_local: bool = False,
) -> tiles.Box | None:
    """Frame points and areas with `radius` metres around them, or the territory if there are none.

    A river basin must not shrink the town to a dot: an area far larger than the territory is framed by the territory.
    With `is_local`, what lies far from the territory is left out, unless there is nothing else.
    """
    boxes = [outlines.compute_box(geometry) for geometry in geometries]
    boxes += [tiles.Box(lat, lon, lat, lon) for lat, lon in points]
    home = clusters.find_territory_box(territory) if geometries or is_local or not points else None
    if home is not None:
        reach = max(measure_span(home), MIN_REACH_DEGREES)
        boxes = [home if measure_span(box) > 2 * reach else box for box in boxes]
        boxes = [box for box in boxes if not is_local or _measure_gap(box, home) <= reach] or boxes
    if not boxes:
        return home and compute_padded_box(list_corners(home), margin=MARGIN / 4)
    boxes += [tiles.box_around((box.south + box.north) / 2, (box.west + box.east) / 2, radius) for box in boxes]
    return compute_padded_box([corner for box in boxes for corner in list_corners(box)], margin=MARGIN / 1.5)


def measure_span(box: tiles.Box) -> float:
    return max(box.north - box.south, box.east - box.west)


def _measure_gap(box: tiles.Box, other: tiles.Box) -> float:
    return max(box.south - other.north, other.south - box.north, box.west - other.east, other.west - box.east)


def list_corners(box: tiles.Box) -> list[Point]:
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
    """What lies under every static map. It is shared between readers, so it holds nothing private."""

    slug: str  # of the territory
    box: tiles.Box
    view: outlines.Viewport
    borders: list[str]
    tiles: list[streets.StreetTile]
    names: list[streets.Name]
    font_size: int

    @property
    def view_box(self) -> str:
        return f"0 0 {self.view.width} {self.view.height}"

    @property
    def frame(self) -> str:
        """The box that the interactive map opens on: south, west, north, east."""
        return f"{self.box.south:.5f},{self.box.west:.5f},{self.box.north:.5f},{self.box.east:.5f}"

    @property
    def corners(self) -> str:
        """The drawing's own edges, in the same order."""
        corners = [*_unproject(self.view, 0, self.view.height), *_unproject(self.view, self.view.width, 0)]
        return ",".join(f"{side:.6f}" for side in corners)


def build_background(territory: Territory, box: tiles.Box, width: int, height: int) -> Background:
    return _build_background(territory, box, width, height, tile_source.get_tile_config()["version"])


@territories_queries.cache_by_revision
def _build_background(territory: Territory, box: tiles.Box, width: int, height: int, _basemap: object) -> Background:
    communes = list_largest_communes(territory)
    view = outlines.fit_viewport(box, width, height)
    paths = territories_queries.build_outline_paths(communes, box, width, height, max_length=MAX_PATHS_LENGTH)
    placed = streets.place_tiles(view)
    size = max(MIN_FONT_SIZE, width // 45)
    names = streets.choose_names(list_names(communes, placed, view), view, size, MAX_NAMES)
    return Background(territory.slug, box, view, [path for _commune, path in paths], placed, names, size)


def list_names(
    communes: Sequence[Territory], placed: Sequence[streets.StreetTile], view: outlines.Viewport
) -> list[streets.Name]:
    """Return the names that a map could show, the most useful first."""
    centres = {each.name: (each.lat, each.lon) for each in communes if each.lat is not None and each.lon is not None}
    points = project_points(view, list(centres.values()))
    towns = [
        streets.Name(name, round(x), round(y), is_town=True)
        for name, (x, y) in zip(centres, points, strict=True)
        if view.contains(x, y)
    ]
    return [*towns[:MAX_TOWN_LABELS], *streets.list_names(placed)]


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
