"""What public sources would say about Villeurbanne. All of it is invented."""

from boucle.before.town.enums import FindingKind
from boucle.before.town.exposure import actions as exposure_actions
from boucle.before.town.findings import actions as findings_actions
from boucle.before.town.findings.engine import Found
from boucle.demo.seed import localize
from boucle.foundation.accounts.models import User
from boucle.foundation.situations.enums import Hazard
from boucle.foundation.territories.enums import Dataset
from boucle.foundation.territories.models import KnownRisk, Territory

SOURCE = "Données de démonstration"
FLOOD_ZONE = [
    [4.8772, 45.7752],
    [4.8815, 45.7778],
    [4.8875, 45.7781],
    [4.8888, 45.7746],
    [4.8862, 45.7717],
    [4.8795, 45.7722],
]
PLACES = (
    (FindingKind.NURSERY, {"name": "Micro-crèche des Lilas", "point": [45.7748, 4.8832], "people": 12}),
    (FindingKind.HALL, {"name": "Salle des Mûriers", "point": [45.7668, 4.8795]}),
)


def seed_known_facts(town: Territory, mayor: User) -> None:
    geometry = {"type": "MultiPolygon", "coordinates": [[[*FLOOD_ZONE, FLOOD_ZONE[0]]]]}
    name = localize("Zone inondable (crue moyenne)")
    exposure_actions.save_zone(
        town=town,
        user=mayor,
        name=name,
        hazard=Hazard.FLOOD,
        geometry=geometry,
        is_public=True,
        source=localize(SOURCE),
    )


def seed_news(town: Territory) -> None:
    """A risk and two places that arrived after the plan was written, for "My commune" to offer."""
    label = localize("Transport de marchandises dangereuses")
    KnownRisk.objects.create(territory=town, code="24", label=label, hazard=Hazard.TRANSPORT)
    found = [Found(str(kind), kind, localize(facts), localize(SOURCE)) for kind, facts in PLACES]
    findings_actions.store_findings(town=town, dataset=Dataset.PLACES, found=found, is_complete=True)
