"""Fill in an order from one of the town's evacuation sectors."""

from contextlib import suppress
from typing import Any

from django.core.exceptions import ValidationError
from django.http import QueryDict

from boucle.before.town.models import Sector
from boucle.before.town.sectors.queries import select_usable
from boucle.during.crisis.alerts import initial_data
from boucle.during.crisis.models import Room
from boucle.during.crisis.orders.forms import OrderForm

SECTOR_FIELDS = ("to", "hazard_zone", "streets", "shelter", "assembly_point", "route")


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
        "route": sector.route,
        "refuge_id": sector.refuge_id,
    }


def read_typed(posted: QueryDict) -> dict[str, Any]:
    """Return what staff had entered before they chose a sector, apart from the area and where to go."""
    fields = {name: each for name, each in OrderForm.base_fields.items() if name not in SECTOR_FIELDS}
    typed = {}
    for name, field in fields.items():
        with suppress(ValidationError):
            typed[name] = field.to_python(field.widget.value_from_datadict(posted, {}, name))
    return {name: value for name, value in typed.items() if value not in (None, "")}
