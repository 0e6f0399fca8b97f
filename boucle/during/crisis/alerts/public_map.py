"""The public map of the orders in force and of the open shelters."""

from boucle.commons.maps.queries.background import Point
from boucle.during.crisis.alerts import banner
from boucle.during.crisis.alerts.public_orders import Order
from boucle.during.crisis.maps import places
from boucle.during.crisis.maps.engine import shapes
from boucle.during.crisis.shelters.queries import list_public_shelters
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries.revision_cache import get_across_revisions

MAX_ZONES, MAX_SHELTERS = 20, 12


@territories_queries.cache_by_revision
def build_map(territory: Territory) -> places.Map | None:
    """Return None unless an order in force can be drawn."""
    in_force = [each for each in banner.list_orders(territory) if each.zone.ended_at is None]
    orders = [each for each in in_force if each.area.shape and each.concerns(territory)][:MAX_ZONES]
    if not orders:
        return None
    shelters = [(each.name, each.point) for each in list_public_shelters(territory) if each.point][:MAX_SHELTERS]
    content = (*((each.zone.kind, each.zone.title, each.area.fingerprint) for each in orders), *shelters)
    return get_across_revisions(territory, (_draw, content), lambda: _draw(territory, orders, shelters))


def _draw(territory: Territory, orders: list[Order], shelters: list[tuple[str, Point]]) -> places.Map | None:
    zones = [
        places.Place(each.zone.kind, "", each.zone.title, "", *shapes.find_centre(each.area.shape), each.zone.geometry)
        for each in orders
    ]
    marks = [places.Place("shelter", "", name, "", *point) for name, point in shelters]
    return places.build_public_map(territory, zones, marks)
