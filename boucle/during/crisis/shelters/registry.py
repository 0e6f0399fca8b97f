"""Follow the id of a shelter that was merged into its twin, so that open pages and queued forms still reach it."""

from collections.abc import Callable

from django.db.models import QuerySet

from boucle.during.crisis.models import Shelter

ID_RESOLVERS: list[Callable[[int], int | None]] = []  # registered by the standby package


def find_shelter(among: QuerySet[Shelter], pk: int) -> Shelter | None:
    return among.filter(pk=pk).first() or among.filter(pk__in=[resolve(pk) or 0 for resolve in ID_RESOLVERS]).first()
