"""List a territory's hazard zones and past disasters."""

from django.db.models import Q, QuerySet

from boucle.before.town.models import Disaster, HazardZone
from boucle.foundation.territories.models import Territory, Within


def select_zones(territory: Territory, *, is_staff: bool) -> QuerySet[HazardZone]:
    """Staff see the zones of their territory and of those inside it. Of a wider one, only its public zones show."""
    is_own = Q(town__in=Within.objects.filter(outside=territory).values("inside"))
    is_wider = Q(town__in=Within.objects.filter(inside=territory).values("outside"))
    is_public = Q(is_public=True) & (is_own | is_wider)
    return HazardZone.objects.filter(is_own | is_public if is_staff else is_public)


def list_zones(territory: Territory, *, is_staff: bool) -> list[HazardZone]:
    return list(select_zones(territory, is_staff=is_staff))


def list_disasters(town: Territory) -> list[Disaster]:
    return list(Disaster.objects.filter(town=town))
