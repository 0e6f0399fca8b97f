"""The public map of the orders in force and of the open shelters."""

from boucle.during.crisis.alerts import banner
from boucle.during.crisis.maps import places
from boucle.during.crisis.maps.engine import shapes
from boucle.during.crisis.shelters.queries import list_public_shelters
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

MAX_ZONES, MAX_SHELTERS = 20, 12


@territories_queries.cache_by_revision
def build_map(territory: Territory) -> places.Map | None:
    """Return None unless an order in force can be drawn."""
    orders = [each for each in banner.list_orders(territory) if each.zone.ended_at is None and each.concerns(territory)]
    zones = [
        places.Place(each.zone.kind, "", each.zone.title, "", *shapes.find_centre(each.area.shape), each.zone.geometry)
        for each in orders[:MAX_ZONES]
        if each.area.shape
    ]
    if not zones:
        return None
    shelters = [
        places.Place("shelter", "", each.name, "", *each.point)
        for each in list_public_shelters(territory)[:MAX_SHELTERS]
        if each.point
    ]
    return places.build_public_map(territory, zones, shelters)
