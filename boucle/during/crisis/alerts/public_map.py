"""The public map of the orders in force, the published floods and closed roads, and the open shelters."""

from typing import NamedTuple

from django.urls import reverse

from boucle.commons.maps.queries.background import Point
from boucle.during.crisis.alerts import banner
from boucle.during.crisis.alerts.public_orders import PublicOrder
from boucle.during.crisis.enums import ORDER_KINDS
from boucle.during.crisis.geometry import shapes
from boucle.during.crisis.instructions import areas
from boucle.during.crisis.maps import places
from boucle.during.crisis.models import Zone
from boucle.during.crisis.shelters.queries import list_public_shelters
from boucle.during.crisis.signals.notices import queries as notices_queries
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries.revision_cache import get_across_revisions

MAX_ZONES, MAX_SHELTERS = 20, 12


class Closure(NamedTuple):
    zone: Zone
    area: areas.ZoneArea
    url: str  # of its notice


@territories_queries.cache_by_revision
def list_closures(territory: Territory) -> list[Closure]:
    """Return the flooded zones, then the closed roads, whose notice is public."""
    zones = Zone.objects.filter(notice__in=notices_queries.select_confirmed(territory), ended_at=None)
    zones = zones.exclude(kind__in=ORDER_KINDS).select_related("room__situation__territory", "notice__contribution")
    return [
        Closure(each, areas.build_zone_area(each), reverse("crisis:notice", args=[each.notice.contribution.reference]))
        for each in zones.order_by("kind", "-pk")
        if each.notice
    ]


@territories_queries.cache_by_revision
def build_map(territory: Territory) -> places.Map | None:
    """Return None unless a zone in force can be drawn."""
    orders = [each for each in banner.list_orders(territory) if each.zone.ended_at is None and each.concerns(territory)]
    in_force: list[PublicOrder | Closure] = [*orders, *list_closures(territory)]
    drawn = [each for each in in_force if each.area.shape][:MAX_ZONES]
    if not drawn:
        return None
    shelters = [(each.name, each.point) for each in list_public_shelters(territory) if each.point][:MAX_SHELTERS]
    content = (*((each.zone.kind, each.zone.title, each.area.fingerprint) for each in drawn), *shelters)
    return get_across_revisions(territory, (_draw, content), lambda: _draw(territory, drawn, shelters))


def _draw(
    territory: Territory, drawn: list[PublicOrder | Closure], shelters: list[tuple[str, Point]]
) -> places.Map | None:
    zones = [
        places.Place(each.zone.kind, "", each.zone.title, "", *shapes.find_centre(each.area.shape), each.zone.geometry)
        for each in drawn
    ]
    framed = [each for each in zones if each.shape in ORDER_KINDS] or zones
    marks = [places.Place("shelter", "", name, "", *point) for name, point in shelters]
    return places.build_public_map(territory, framed, [*marks, *zones[len(framed) :]])
