"""Suggest areas and streets that need no drawing."""

from django.db.models import QuerySet

from boucle.before.town.models import HazardZone
from boucle.during.crisis.models import Room
from boucle.during.crisis.signals import queue
from boucle.foundation.territories.addresses import tokens
from boucle.foundation.territories.models import Territory

MAX_STREETS = 8
MAX_SIGNALS = 50


def select_ready_areas(territory: Territory) -> QuerySet[HazardZone]:
    """Select the hazard zones that an alert or an order may use. A wider territory's zone reaches beyond this one."""
    return HazardZone.objects.filter(town__outward__outside=territory).select_related("town").defer("geometry")


def list_known_streets(room: Room) -> list[str]:
    """Return the streets named in the room's zones, followed by those in its open signals. The latest come first."""
    zones = room.zones.filter(is_drawn=False).order_by("-pk").values_list("streets", flat=True)[:MAX_STREETS]
    messages = room.messages.filter(signal__in=room.signals.filter(queue.OPEN)).exclude(place="").defer("photo")
    places = [each.location for each in messages.order_by("-pk")[:MAX_SIGNALS]]
    reported = [each.street for each in places if each.is_in_base or tokens.names_street(each.street)]
    streets: dict[str, str] = {}
    for name in [*(name for names in zones for name in names), *reported]:
        streets.setdefault(tokens.build_street_key(name), name)
    return list(streets.values())[:MAX_STREETS]
