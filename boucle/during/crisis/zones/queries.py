"""List the streets already named in a crisis, as suggestions for the zone form."""

import re

from boucle.during.crisis.models import Room
from boucle.during.crisis.signals import queue
from boucle.foundation.core import text
from boucle.foundation.privacy import addresses as privacy_addresses

MAX_STREETS = 8
MAX_SIGNALS = 50
STREET = re.compile(rf"{privacy_addresses.STREET}\s[^\d,(]{{3,60}}(?=$|[,(])", re.IGNORECASE)


def list_known_streets(room: Room) -> list[str]:
    """Return the streets named in the room's zones, followed by those in its open signals. The latest come first."""
    zones = room.zones.filter(is_drawn=False).order_by("-pk").values_list("streets", flat=True)[:MAX_STREETS]
    places = room.signals.filter(queue.OPEN).exclude(place="").order_by("-pk").values_list("place", flat=True)
    matches = (STREET.match(privacy_addresses.strip_house_number(place)) for place in places[:MAX_SIGNALS])
    streets: dict[str, str] = {}
    for name in [*(name for names in zones for name in names), *(match[0].strip() for match in matches if match)]:
        streets.setdefault(text.fold(name), name)
    return list(streets.values())[:MAX_STREETS]
