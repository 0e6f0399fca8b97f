"""Find the commune of a point, and test whether a territory contains it."""

import math
from typing import NamedTuple

from boucle.foundation.core import tiles
from boucle.foundation.core.fast_select import get_by_unique_field
from boucle.foundation.territories.engine import outlines
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Outline, Territory
from boucle.foundation.territories.queries import hierarchy
from boucle.foundation.territories.queries.revision_cache import cache_by_revision

MAX_CENTRE_METRES = 15_000  # a commune whose centre is farther is never chosen
BORDER_TOLERANCE_METRES = 300  # quays, beaches and imprecise borders
MAX_CENTRES = 24
MIN_RADIUS_METRES = 500
DEFAULT_RADIUS_METRES = 2000  # the median French commune
REACH_FACTOR = 2  # communes are seldom round, and their centre is seldom in the middle
CELLS_PER_DEGREE = 10


class NearbyCommunes(NamedTuple):
    """The communes near one grid cell. Only the bounding boxes of their borders are kept, to save memory."""

    boxes: list[tuple[int, float, float, float, float]]  # id, south, west, north, east
    centres: list[tuple[int, float, float, int | None]]  # id, latitude, longitude, radius


def find_commune_at(lat: float, lon: float, *, inside: Territory | None = None) -> Territory | None:
    """Find the commune whose border contains the point. Failing that, find the nearest commune centre within 15 km."""
    cell = _get_cell(lat, lon)
    near = _load_nearby_communes(None, *cell) if inside is None else _get_nearby_communes(inside, True, *cell)
    found = _find_by_border(near, lat, lon) or _find_by_centre(near, lat, lon)
    return get_by_unique_field(Territory, "id", found) if found else None


def contains_point(territory: Territory, lat: float, lon: float) -> bool:
    """Return whether the point may be in the territory.

    Without borders, a point near a commune's centre is accepted.
    """
    drawn = get_by_unique_field(Outline, "territory", territory.pk)
    if drawn is not None:
        return outlines.distance_to_border(drawn.geometry, lat, lon) <= BORDER_TOLERANCE_METRES
    near = _get_nearby_communes(territory, False, *_get_cell(lat, lon))

    def is_inside(commune: int | None) -> bool:
        return commune is not None and (commune == territory.pk or hierarchy.is_within(commune, territory.pk))

    if found := _find_by_border(near, lat, lon):
        return is_inside(found)

    def is_within_reach(y: float, x: float, radius: int | None) -> bool:
        return tiles.distance_metres(lat, lon, y, x) <= estimate_reach(radius)

    if any(commune == territory.pk and is_within_reach(y, x, radius) for commune, y, x, radius in near.centres):
        return True
    return is_inside(_find_by_centre(near, lat, lon)) or any(
        is_within_reach(y, x, radius)
        and is_inside(commune)
        and get_by_unique_field(Outline, "territory", commune) is None
        for commune, y, x, radius in near.centres
    )


def estimate_reach(radius: float | None) -> float:
    """Return how far from its centre a commune may extend, in metres.

    `radius` is the radius of a disc with the same area as the commune.
    """
    return REACH_FACTOR * max(radius or DEFAULT_RADIUS_METRES, MIN_RADIUS_METRES)


def _get_cell(lat: float, lon: float) -> tuple[int, int]:
    return math.floor(lat * CELLS_PER_DEGREE), math.floor(lon * CELLS_PER_DEGREE)


@cache_by_revision
def _get_nearby_communes(territory: Territory, is_inside_only: bool, row: int, column: int) -> NearbyCommunes:
    return _load_nearby_communes(territory if is_inside_only else None, row, column)


def _load_nearby_communes(inside: Territory | None, row: int, column: int) -> NearbyCommunes:
    south, west, north, east = (each / CELLS_PER_DEGREE for each in (row, column, row + 1, column + 1))
    corners = [tiles.box_around(lat, lon, MAX_CENTRE_METRES) for lat in (south, north) for lon in (west, east)]
    borders = Outline.objects.filter(
        territory__level=Level.COMMUNE, south__lte=north, north__gte=south, west__lte=east, east__gte=west
    )
    communes = Territory.objects.filter(
        level=Level.COMMUNE,
        lat__range=(corners[0].south, corners[-1].north),
        lon__range=(min(each.west for each in corners), max(each.east for each in corners)),
    )
    if inside is not None:
        borders = borders.filter(territory__outward__outside=inside)
        communes = communes.filter(outward__outside=inside)
    centres = communes.order_by("code").values_list("pk", "lat", "lon", "radius")
    return NearbyCommunes(
        list(borders.order_by("territory__code").values_list("territory", "south", "west", "north", "east")),
        list(centres),  # type: ignore[arg-type]  # the range filter leaves no null coordinates
    )


def _find_by_border(near: NearbyCommunes, lat: float, lon: float) -> int | None:
    for commune, south, west, north, east in near.boxes:
        if south <= lat <= north and west <= lon <= east:
            border = get_by_unique_field(Outline, "territory", commune)
            if border is not None and outlines.covers(border.geometry, lat, lon):
                return commune
    return None


def _find_by_centre(near: NearbyCommunes, lat: float, lon: float) -> int | None:
    """Find the commune with the nearest centre, skipping those whose known border is far from the point."""
    box = tiles.box_around(lat, lon, MAX_CENTRE_METRES)
    distances = {
        commune: tiles.distance_metres(lat, lon, y, x) / _compute_weight(radius)
        for commune, y, x, radius in near.centres
        if box.south <= y <= box.north and box.west <= x <= box.east
    }
    for commune in sorted(distances, key=distances.__getitem__)[:MAX_CENTRES]:
        border = get_by_unique_field(Outline, "territory", commune)
        if border is None or outlines.distance_to_border(border.geometry, lat, lon) <= BORDER_TOLERANCE_METRES:
            return commune
    return None


def _compute_weight(radius: int | None) -> float:
    """Return the divisor of the distance to a commune's centre, so that a large commune counts as nearer.

    In France, this finds the right commune slightly more often than the plain distance.
    """
    return math.sqrt(max(radius or DEFAULT_RADIUS_METRES, MIN_RADIUS_METRES))
