"""Find the public plans that a territory can copy."""

import math

from boucle.before.plans.models import Plan, Section
from boucle.foundation.core import tiles
from boucle.foundation.territories.models import Territory

MAX_SOURCES = 50


def list_copyable_plans(territory: Territory) -> list[Plan]:
    """List other territories' public plans in the same country, nearest first."""
    plans = Plan.objects.filter(
        opened_at__isnull=False, territory__country=territory.country, pk__in=Section.objects.published().values("plan")
    )
    others = plans.exclude(territory=territory).select_related("territory")
    return sorted(others, key=lambda plan: _measure_distance(territory, plan.territory))[:MAX_SOURCES]


def _measure_distance(here: Territory, there: Territory) -> float:
    if here.lat is None or here.lon is None or there.lat is None or there.lon is None:
        return math.inf
    return tiles.distance_metres(here.lat, here.lon, there.lat, there.lon)
