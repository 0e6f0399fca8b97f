"""What the communes of a group offer each other. An offer is read from its record, whether or not a plan is public."""

from django.db.models import Q, QuerySet

from boucle.before.town.enums import Ownership
from boucle.before.town.models import Entry, Equipment, Refuge
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import Territory


def select_offered_means(group: Territory) -> QuerySet[Equipment]:
    """Select the pooled equipment of a group's communes, and the group's own."""
    is_own = Q(town=group, ownership=Ownership.OWN)
    offered = Equipment.objects.filter(_match_members(group), Q(ownership=Ownership.POOLED) | is_own)
    return offered.select_related("town").order_by("variety", "town__name", "name", "pk")


def select_offered_refuges(group: Territory) -> QuerySet[Refuge]:
    offered = Refuge.objects.filter(_match_members(group), Q(is_offered=True) | Q(town=group))
    return offered.select_related("town").order_by("town__name", "name", "pk")


def match_offered(model: type[Entry]) -> Q:
    """Match the records that their owner offers, whichever group it is in."""
    is_of_group = ~Q(town__level=Level.COMMUNE)
    if model is Equipment:
        return Q(ownership=Ownership.POOLED) | (Q(ownership=Ownership.OWN) & is_of_group)
    return Q(is_offered=True) | is_of_group if model is Refuge else Q(pk__in=[])


def _match_members(group: Territory) -> Q:
    return Q(town__in=territories_queries.select_granting_ids([group.pk], GroupAccess.FIGURES), is_retired=False)
