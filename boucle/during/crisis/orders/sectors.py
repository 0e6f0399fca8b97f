"""Fill in an order from one of the town's evacuation sectors."""

from typing import Any

from boucle.before.town.models import Sector
from boucle.before.town.sectors.queries import select_usable
from boucle.during.crisis.alerts import initial_data
from boucle.during.crisis.models import Room
from boucle.foundation.core.languages import site_gettext


def list_offered(room: Room) -> list[Sector]:
    """Return the sectors, those of the crisis's hazard first."""
    found = list(select_usable(room.situation.territory))
    hazard = initial_data.find_hazard(room) if found[1:] else ""
    return sorted(found, key=lambda each: each.hazard not in ("", hazard))


def build_initial(sector: Sector, room: Room) -> dict[str, Any]:
    return {
        "event": initial_data.find_hazard(room) or sector.hazard,
        "to": "hazard" if sector.zone_id else "streets",
        "hazard_zone": sector.zone_id,
        "stretches": sector.list_stretches(),
        "assembly_point": sector.assembly_point,
        "description": sector.route and site_gettext("Route: %(route)s") % {"route": sector.route},
        "refuge_id": sector.refuge_id,
    }
