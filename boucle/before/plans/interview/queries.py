"""Read the answers to the plan questionnaire, and what the site already knows about the territory."""

from typing import Any

from boucle.before.plans.models import Interview
from boucle.before.town.enums import FindingKind
from boucle.before.town.models import Finding
from boucle.before.town.records import queries as records_queries
from boucle.foundation.territories.models import KnownRisk, Territory

Answers = dict[str, dict[str, Any]]
SAVED = "is_saved"  # in a step's answers, once its rows are in the town's records


def get_answers(territory: Territory) -> Answers:
    return Interview.objects.filter(territory=territory).values_list("answers", flat=True).first() or {}


def list_known_risks(territory: Territory) -> list[KnownRisk]:
    return list(KnownRisk.objects.filter(territory=territory).order_by("code"))


def list_names(territory: Territory) -> list[str]:
    """Return the names to suggest for a role."""
    holders = records_queries.select_current_holders(territory).values_list("contact__name", flat=True)
    return sorted({*holders, *records_queries.select_members(territory).values_list("name", flat=True)} - {""})


def find_hall_address(territory: Territory) -> str:
    hall = Finding.objects.filter(town=territory, kind=FindingKind.TOWN_HALL, is_gone=False).first()
    return str(hall.facts.get("address", "")) if hall else ""
