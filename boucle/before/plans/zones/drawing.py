"""Choose the hazard zones and places of a plan's map."""

from collections.abc import Iterable, Sequence

from boucle.before.plans.entries import types
from boucle.before.plans.models import Plan
from boucle.before.plans.sections.command_posts import CommandPost
from boucle.before.town.exposure import queries as exposure_queries
from boucle.before.town.models import Entry, HazardZone, Means, Refuge, Stake
from boucle.commons.maps.queries.drawing import Area, PlanMap, draw_map


def list_zones(plan: Plan, *, is_staff: bool) -> list[HazardZone]:
    return exposure_queries.list_zones(plan.territory, is_staff=is_staff)


def build_map(
    plan: Plan, zones: Sequence[HazardZone], entries: Iterable[Entry], posts: Iterable[CommandPost] = ()
) -> PlanMap | None:
    """Draw the map. Return None if there is nothing to draw, not even the commune's border."""
    places = [(post.place, post.label, point) for post in posts if (point := post.locate(plan.territory))] + [
        (str(entry), str(types.BY_MODEL[type(entry)].content.label), (entry.lat, entry.lon))
        for entry in entries
        if isinstance(entry, Refuge | Stake | Means) and entry.lat is not None and entry.lon is not None
    ]
    return draw_map(
        plan.territory, [Area(each.name, each.get_hazard_display(), each.geometry) for each in zones], places
    )
