"""Choose the hazard zones and places of a plan's map, and of the layers that every map can show."""

from collections.abc import Iterable, Iterator, Sequence

from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.before.plans.entries import presets
from boucle.before.plans.models import Plan
from boucle.before.town.enums import StakeType
from boucle.before.town.exposure import queries as exposure_queries
from boucle.before.town.models import Entry, Equipment, HazardZone, Refuge, Site
from boucle.commons.maps.queries.drawing import PlanMap, draw_map
from boucle.commons.maps.registry import Area, Place
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_granting


def list_zones(plan: Plan, *, is_staff: bool) -> list[HazardZone]:
    return exposure_queries.list_zones(plan.territory, is_staff=is_staff)


def build_map(town: Territory, zones: Sequence[HazardZone], entries: Iterable[Entry]) -> PlanMap | None:
    """Draw the map. Return None if there is nothing to draw, not even the commune's border."""
    places = [
        (str(entry), _describe_kind(entry), (entry.lat, entry.lon))
        for entry in entries
        if isinstance(entry, Refuge | Site | Equipment) and entry.lat is not None and entry.lon is not None
    ]
    return draw_map(town, [_to_area(zone) for zone in zones], places)


def _describe_kind(entry: Refuge | Site | Equipment) -> str:
    return _("Planned shelter") if isinstance(entry, Refuge) else entry.get_variety_display()


def _to_area(zone: HazardZone) -> Area:
    return Area(zone.name, zone.get_hazard_display(), zone.geometry)


def list_layer_zones(territory: Territory, is_staff: bool) -> list[Area]:
    return [_to_area(zone) for zone in exposure_queries.list_zones(territory, is_staff=is_staff)]


def list_layer_places(territory: Territory, is_staff: bool) -> Iterator[Place]:
    """Yield shelters and sites, but never vulnerable people's homes."""
    for refuge in Refuge.objects.filter(_match_shown(Refuge, territory, is_staff)):
        if refuge.lat is not None and refuge.lon is not None:
            yield refuge.name, _("Planned shelter"), (refuge.lat, refuge.lon)
    for stake in Site.objects.filter(_match_shown(Site, territory, is_staff)).exclude(variety=StakeType.VULNERABLE):
        if stake.lat is not None and stake.lon is not None:
            yield stake.name, stake.get_variety_display(), (stake.lat, stake.lon)


def _match_shown(model: type[Refuge | Site], territory: Territory, is_staff: bool) -> Q:
    is_public = match_granting([territory.pk], GroupAccess.FIGURES, "town") & presets.match_public(model)
    is_granted = match_granting([territory.pk], GroupAccess.NAMES, "town")
    return Q(is_public | is_granted if is_staff else is_public, is_retired=False)
