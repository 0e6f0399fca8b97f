"""What residents should do for each risk of their territory."""

from typing import Any

from django import template

from boucle.before.plans import hazards
from boucle.foundation.territories.models import Territory
from boucle.site import queries

register = template.Library()


@register.inclusion_tag("site/advice.html")
def risk_advice(place: Territory) -> dict[str, Any]:
    return {"risks": [(risk, hazards.get_advice(risk.hazard)) for risk in queries.list_risks(place)]}
