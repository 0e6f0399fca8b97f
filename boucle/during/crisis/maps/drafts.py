"""A zone before it is saved."""

from collections.abc import Sequence
from dataclasses import dataclass
from uuid import UUID

import shapely
from django.utils.text import Truncator, capfirst
from django.utils.translation import gettext as _

from boucle.before.dominos.models import Service
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.geometry import shapes
from boucle.during.crisis.models import Room, Zone
from boucle.foundation.core import clock
from boucle.foundation.core.languages import site_language
from boucle.foundation.territories.addresses import street_lines
from boucle.foundation.territories.addresses.areas import Area


@dataclass(frozen=True)
class ZoneDraft:
    uid: UUID
    kind: ZoneKind
    where: str  # names the zone in its title
    streets: Sequence[street_lines.Line] = ()
    shape: shapes.Shape | None = None  # of a drawing
    is_drawn: bool = False
    service: Service | None = None
    hazard: str = ""


@site_language()
def build_zone(room: Room, draft: ZoneDraft) -> Zone:
    title = _("%(kind)s: %(where)s") % {"kind": capfirst(draft.kind.label), "where": draft.where}
    territory = room.situation.territory
    stretches = street_lines.read_stretches(draft.streets, territory)
    shape = draft.shape or Area(territory, tuple(stretches)).shape
    zone = Zone(
        uid=draft.uid,
        room=room,
        kind=draft.kind,
        title=Truncator(title).chars(120),
        geometry=shapely.geometry.mapping(shape) if shape else None,
        is_drawn=draft.is_drawn,
        service=draft.service,
        hazard=draft.hazard,
        created_at=clock.now(),
    )
    zone.set_stretches(stretches)
    return zone
