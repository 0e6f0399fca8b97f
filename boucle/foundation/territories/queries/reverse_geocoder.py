"""Find the commune of a point, and test whether a territory contains it."""

import math

from django.db.models import Q

from boucle.foundation.core import tiles
from boucle.foundation.core.fast_select import get_by_unique_field
from boucle.foundation.territories.engine import outlines
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Outline, Territory
from boucle.foundation.territories.queries import hierarchy

MAX_CENTRE_METRES = 15_000  # a commune whose centre is farther is never chosen
BORDER_TOLERANCE_METRES = 300  # quays, beaches and imprecise borders
MAX_CENTRES = 24
MIN_RADIUS_METRES = 500
DEFAULT_RADIUS_METRES = 2000  # the median French commune


def find_commune_at(lat: float, lon: float, *, inside: Territory | None = None) -> Territory | None:
    """Find the commune whose border contains the point. Failing that, find the nearest commune centre within 15 km."""
    return _find_by_border(lat, lon, inside) or _find_by_centre(lat, lon, inside)


def contains_point(territory: Territory, lat: float, lon: float) -> bool:
    drawn = get_by_unique_field(Outline, "territory", territory.pk)
    if drawn is not None:
        return outlines.distance_to_border(drawn.geometry, lat, lon) <= BORDER_TOLERANCE_METRES
    commune = find_commune_at(lat, lon)
    return commune is not None and hierarchy.is_within(commune.pk, territory.pk)


def _find_by_border(lat: float, lon: float, inside: Territory | None) -> Territory | None:
    box = Q(south__lte=lat, north__gte=lat, west__lte=lon, east__gte=lon)
    rows = Outline.objects.filter(box, territory__level=Level.COMMUNE).select_related("territory")
    if inside is not None:
        rows = rows.filter(territory__outward__outside=inside)
    containing = (
        outline for outline in rows.order_by("territory__code") if outlines.covers(outline.geometry, lat, lon)
    )
    return next((outline.territory for outline in containing), None)


def _find_by_centre(lat: float, lon: float, inside: Territory | None) -> Territory | None:
    """Find the commune with the nearest centre, skipping those whose known border is far from the point."""
    box = tiles.box_around(lat, lon, MAX_CENTRE_METRES)
    territories = Territory.objects.filter(
        level=Level.COMMUNE, lat__range=(box.south, box.north), lon__range=(box.west, box.east)
    )
    if inside is not None:
        territories = territories.filter(outward__outside=inside)
    nearest = sorted(
        (_compute_weighted_distance(territory, lat, lon), territory.code, territory) for territory in territories
    )[:MAX_CENTRES]
    drawn = Outline.objects.in_bulk([territory.pk for _, _, territory in nearest]) if nearest else {}
    for _, _, territory in nearest:
        border = drawn.get(territory.pk)
        if border is None or outlines.distance_to_border(border.geometry, lat, lon) <= BORDER_TOLERANCE_METRES:
            return territory
    return None


def _compute_weighted_distance(territory: Territory, lat: float, lon: float) -> float:
    """Return the distance to a commune's centre, divided by the square root of the commune's radius.

    This favours large communes, and in France it picks the right commune slightly more often than the plain distance.
    """
    metres = tiles.distance_metres(lat, lon, territory.lat or 0.0, territory.lon or 0.0)
    return metres / math.sqrt(max(territory.radius or DEFAULT_RADIUS_METRES, MIN_RADIUS_METRES))
