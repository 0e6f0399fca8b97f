"""List a territory's evacuation sectors, and propose the first ones."""

from typing import Any

import shapely
from django.db.models import Q, QuerySet

from boucle.before.town.exposure import census
from boucle.before.town.exposure.queries import list_zones
from boucle.before.town.models import HazardZone, Refuge, Sector
from boucle.before.town.records.queries import select_records
from boucle.foundation.territories.addresses.areas import Area
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import select_granting_ids


def select_sectors(town: Territory) -> QuerySet[Sector]:
    return Sector.objects.filter(town=town).select_related("zone", "refuge")


def select_usable(territory: Territory) -> QuerySet[Sector]:
    """Select the sectors that can fill in an order: the territory's own, and those of the communes that it acts for."""
    has_area = Q(zone__isnull=False) | ~Q(stretches=[])
    acted_for = select_granting_ids([territory.pk], GroupAccess.ACT)
    return Sector.objects.filter(has_area, town__in=acted_for).select_related("zone", "refuge").defer("zone__geometry")


def list_zones_without_sector(town: Territory) -> list[HazardZone]:
    """Return the town's zones of the hazards for which it has no sector yet."""
    planned = set(select_sectors(town).values_list("hazard", flat=True))
    used = set(select_sectors(town).values_list("zone", flat=True))
    own = HazardZone.objects.filter(town=town).defer("geometry")
    return [each for each in own if each.pk not in used and each.hazard not in planned]


def propose(zone: HazardZone) -> dict[str, Any]:
    """Return the first values of a zone's sector. Its shelter is the largest that is surely out of the hazard's way."""
    town = zone.town
    zones = [each for each in list_zones(town, is_staff=True) if each.hazard == zone.hazard]
    exposures = census.list_exposures(town, zones)
    safe = [each for each in select_records(Refuge, town) if census.judge(each, exposures).is_safe]
    refuge = max(safe, key=lambda each: each.seats or each.beds or 0, default=None)
    return {"name": zone.name, "hazard": zone.hazard, "zone": zone.pk, "refuge": refuge and refuge.pk}


def build_area(sector: Sector) -> Area | None:
    if sector.zone:
        return Area(sector.town, drawing=shapely.geometry.shape(sector.zone.geometry))
    return Area(sector.town, tuple(sector.list_stretches())) if sector.stretches else None


def describe_exposed_shelter(sector: Sector) -> str:
    """Return the warning of a shelter that lies in a zone of the sector's own hazard, or ""."""
    zones = [each for each in list_zones(sector.town, is_staff=True) if each.hazard == sector.hazard]
    verdict = census.judge(sector.refuge, census.list_exposures(sector.town, zones)) if sector.refuge else None
    return verdict.warning if verdict and verdict.zone else ""


def holds_its_shelter(sector: Sector) -> bool:
    area = build_area(sector)
    return bool(area and sector.refuge and area.contains(sector.refuge.location))
