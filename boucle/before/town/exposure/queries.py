"""List a territory's hazard zones and past disasters."""

import hashlib
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import shapely
import shapely.affinity
from django.conf import settings
from django.db.models import Q, QuerySet
from django.utils.translation import gettext as _

from boucle.before.town.models import Disaster, HazardZone, Risk
from boucle.before.town.records.queries import select_records
from boucle.foundation.situations.enums import Hazard
from boucle.foundation.territories.engine import distances
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import KnownRisk, Outline, Territory, Within
from boucle.foundation.territories.queries import select_granting_ids

BORDER_MARGIN_METRES = 500  # borders are simplified, and a map should not stop at the last house
RADII = 3
# The others strike a whole commune alike.
LOCAL_HAZARDS = (
    Hazard.FLOOD,
    Hazard.COAST,
    Hazard.DAM,
    Hazard.FIRE,
    Hazard.GROUND,
    Hazard.AVALANCHE,
    Hazard.INDUSTRY,
    Hazard.TRANSPORT,
)


def select_zones(territory: Territory, *, is_staff: bool) -> QuerySet[HazardZone]:
    """Staff see the zones of their territory and of those inside it. Of a wider one, only its public zones show."""
    is_own = Q(town__in=select_granting_ids([territory.pk], GroupAccess.FIGURES))
    is_wider = Q(town__in=Within.objects.filter(inside=territory).values("outside"))
    is_public = Q(is_public=True) & (is_own | is_wider)
    return HazardZone.objects.filter(is_own | is_public if is_staff else is_public)


def list_zones(territory: Territory, *, is_staff: bool) -> list[HazardZone]:
    return list(select_zones(territory, is_staff=is_staff))


def describe_unmapped(town: Territory, zones: Sequence[HazardZone]) -> str:
    """Name the town's hazards that have no zone. Nobody may read a blank map as a safe one."""
    recorded = set(select_records(Risk, town).values_list("hazard", flat=True))
    official = set(KnownRisk.objects.filter(territory=town).values_list("hazard", flat=True))
    limit = draw_limit(town) if zones else None
    zones = [zone for zone in zones if touches(zone.geometry, limit)]
    unmapped = (recorded | official) - {zone.hazard for zone in zones}
    names = ", ".join(str(hazard.label) for hazard in LOCAL_HAZARDS if hazard in unmapped)
    if names and select_zones(town, is_staff=True).filter(hazard__in=unmapped, is_public=False).exists():
        return _("Not shown here: %(hazards)s. Any address may be exposed.") % {"hazards": names}
    if names:
        return _("Not mapped: %(hazards)s. Any address may be exposed.") % {"hazards": names}
    return "" if zones else _("No hazard zone is mapped. Any address may be exposed.")


def draw_limit(town: Territory) -> Any:
    """Return the area beyond which a zone is not the town's, or None if that is not known.

    Without its border, it is a circle wide enough for a long and narrow commune.
    """
    if border := Outline.objects.filter(territory=town).values_list("geometry", flat=True).first():
        return distances.grow(shapely.geometry.shape(border), BORDER_MARGIN_METRES, quad_segs=2)
    if town.lat is None or town.lon is None or not town.radius:
        return None
    return distances.draw_disc(town.lat, town.lon, RADII * town.radius + BORDER_MARGIN_METRES)


def touches(geometry: dict[str, Any], limit: Any) -> bool:
    return limit is None or bool(limit.intersects(shapely.geometry.shape(geometry)))


def get_file_folder() -> Path:
    return Path(settings.DATA) / "layers"


def get_file_path(key: str) -> Path:
    """Return where a map file waits for its answers. Any text is a safe key."""
    return get_file_folder() / hashlib.sha256(key.encode()).hexdigest()


def list_disasters(town: Territory) -> list[Disaster]:
    return list(Disaster.objects.filter(town=town))
