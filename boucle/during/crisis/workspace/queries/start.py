"""Queries for the start page, and for the buttons that lead to a crisis."""

from datetime import timedelta

from django.db.models import Q, QuerySet

from boucle.before.plans.models import Scenario
from boucle.during.crisis.queries import select_room_scopes
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.core import clock
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

SAME_CRISIS_PERIOD = timedelta(minutes=30)
MAX_SCENARIOS = 50


def list_scenarios(territory: Territory, user: accounts_queries.AnyUser) -> list[Scenario]:
    """Return the scenarios that the user may activate in the territory or in a commune inside it."""
    scenarios = Scenario.objects.filter(
        territories_queries.match_within([territory.pk], "plan__territory"),
        plan__territory__in=accounts_queries.list_coordinated_territories(user),
    )
    return list(scenarios.select_related("plan__territory", "template").order_by("plan", "name")[:MAX_SCENARIOS])


def select_running(territory: Territory) -> QuerySet[Situation]:
    """Select the open situations in and around the territory, exercises included."""
    overlaps = territories_queries.match_containing(territory.pk) | territories_queries.match_within([territory.pk])
    return Situation.objects.running().filter(overlaps).select_related("territory", "activated_by")


def find_own_crisis(user: accounts_queries.AnyUser) -> Situation | None:
    """Return the latest real crisis under way in the member's own territory.

    A commune's crisis is not its group's, which may still have to start one. Nor does an exercise hide that button.
    """
    own = select_room_scopes(user).values("territory")
    running = Situation.objects.running().filter(nature=Nature.REAL, territory__in=own)
    return running.order_by("-activated_at", "-pk").first()


def find_same_crisis(territory: Territory, nature: str, scenario: Scenario | None) -> Situation | None:
    """Return an open situation that is probably the same crisis, because it just began or runs the same scenario."""
    is_same = Q(activated_at__gte=clock.now() - SAME_CRISIS_PERIOD)
    if scenario is not None:
        is_same |= Q(activation__scenario=scenario)
    return select_running(territory).filter(is_same, nature=nature).first()
