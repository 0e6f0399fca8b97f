"""A flood zone that holds the village's town hall and one of its two shelters."""

from boucle.before.town.models import HazardZone, Refuge, Site
from boucle.foundation.situations.enums import Nature
from tests.before.plans.village_helpers import get, read_pdf
from tests.factories import plan_active

RING = [[4.905, 45.73], [4.91, 45.73], [4.91, 45.736], [4.905, 45.736], [4.905, 45.73]]
INSIDE, OUTSIDE = {"lat": 45.731, "lon": 4.909}, {"lat": 45.74, "lon": 4.92}


def draw_zone(village, **fields):
    village.submit(village.step("places"), **{"shelter1-name": "Gymnase", "fallback-name": "École du Haut"})
    Site.objects.filter(variety="post").update(**INSIDE)
    Site.objects.filter(name="École du Haut").update(**OUTSIDE)
    Refuge.objects.filter(name="Salle des fêtes").update(**INSIDE)
    Refuge.objects.filter(name="Gymnase").update(**OUTSIDE)
    geometry = {"type": "MultiPolygon", "coordinates": [[RING]]}
    return HazardZone.objects.create(town=village.place, name="Crue", hazard="flood", geometry=geometry, **fields)


def start(village, hazard):
    return plan_active.activation(village.plan.scenarios.get(hazard=hazard), nature=Nature.REAL)


def read_paper(village, path="staff/plan.pdf"):
    return " ".join(read_pdf(get(village.plan, path)))
