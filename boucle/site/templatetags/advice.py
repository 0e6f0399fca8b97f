"""What residents should do for each risk of their territory."""

from typing import Any

from django import template

from boucle.foundation.territories.models import Territory
from boucle.site import queries

register = template.Library()


@register.inclusion_tag("site/advice.html")
def risk_advice(place: Territory) -> dict[str, Any]:
    return {"risks": queries.list_advice(place)}
