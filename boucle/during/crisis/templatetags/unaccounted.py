"""Lead a page with who is not accounted for."""

from typing import Any

from django import template

from boucle.during.crisis.models import Room, Zone
from boucle.during.crisis.people.actions import access
from boucle.foundation.situations.models import Situation

register = template.Library()
MAX_ROWS = 8


@register.inclusion_tag("crisis/people/unaccounted_card.html", takes_context=True)
def unaccounted(context: template.Context, situation: Situation, zone: Zone | None = None) -> dict[str, Any]:
    request = context["request"]
    found = access.load_and_log_unaccounted(situation=situation, user=request.user, zone=zone, limit=MAX_ROWS)
    return {"found": found, "room": Room(pk=situation.pk), "zone": zone, "request": request}
