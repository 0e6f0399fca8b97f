"""The time zones of the open territories, from the INSEE codes of their communes."""

from django.db.models import Q

from boucle.foundation.core import countries
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

# By the first three digits of a commune's code, or by its whole code where an archipelago differs.
OVERSEAS = {
    "971": "America/Guadeloupe",
    "972": "America/Martinique",
    "973": "America/Cayenne",
    "974": "Indian/Reunion",
    "975": "America/Miquelon",
    "976": "Indian/Mayotte",
    "977": "America/St_Barthelemy",
    "978": "America/Marigot",
    "986": "Pacific/Wallis",
    "987": "Pacific/Tahiti",
    "98719": "Pacific/Gambier",
    **dict.fromkeys(("98718", "98723", "98731", "98746", "98756", "98757"), "Pacific/Marquesas"),
    "988": "Pacific/Noumea",
}


def list_open_time_zones() -> list[str]:
    """Return the zones of the communes within open territories, mainland France's first."""
    communes = Territory.objects.filter(level=Level.COMMUNE, outward__outside__is_open=True).order_by("code")
    is_overseas = Q(code__startswith="97") | Q(code__startswith="98")
    mainlands = communes.filter(~is_overseas).order_by("-country").values_list("country", flat=True).distinct()
    zones = [countries.find(each).time_zone for each in mainlands]
    zones += map(get_commune_time_zone, communes.filter(is_overseas).values_list("code", flat=True))
    return list(dict.fromkeys(zones))


def get_commune_time_zone(code: str) -> str:
    return OVERSEAS.get(code) or OVERSEAS.get(code[:3], countries.FRANCE.time_zone)
