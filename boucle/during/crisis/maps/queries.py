"""Find the areas that need no drawing."""

from django.db.models import QuerySet

from boucle.before.town.models import HazardZone
from boucle.foundation.territories.models import Territory


def select_ready_areas(territory: Territory) -> QuerySet[HazardZone]:
    """Select the hazard zones that an alert or an order may use. A wider territory's zone reaches beyond this one."""
    return HazardZone.objects.filter(town__outward__outside=territory).select_related("town").defer("geometry")
