"""What the communes of a group offer each other. An offer is read from its record, whether or not a plan is public."""

from django.db.models import Q, QuerySet

from boucle.before.town.enums import Ownership
from boucle.before.town.models import Means, Refuge
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory


def select_offered_means(group: Territory) -> QuerySet[Means]:
    """Select the pooled equipment of a group's communes, and the group's own."""
    is_own = Q(town=group, ownership=Ownership.OWN)
    offered = Means.objects.filter(_match_members(group), Q(ownership=Ownership.POOLED) | is_own)
    return offered.select_related("town").order_by("variety", "town__name", "name", "pk")


def select_offered_refuges(group: Territory) -> QuerySet[Refuge]:
    offered = Refuge.objects.filter(_match_members(group), Q(is_offered=True) | Q(town=group))
    return offered.select_related("town").order_by("town__name", "name", "pk")


def _match_members(group: Territory) -> Q:
    return Q(town__in=territories_queries.select_granting_ids([group.pk], GroupAccess.FIGURES), is_retired=False)
