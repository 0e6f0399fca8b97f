"""Lead a page with the six figures, and who is not safe yet."""

from typing import Any

from django import template
from django.urls import reverse

from boucle.during.crisis.models import Room, Zone
from boucle.during.crisis.people import figures
from boucle.during.crisis.people.actions import access
from boucle.foundation.situations.models import Situation

register = template.Library()
MAX_ROWS = 8


@register.inclusion_tag("crisis/people/unaccounted_card.html", takes_context=True)
def unaccounted(context: template.Context, situation: Situation, zone: Zone | None = None) -> dict[str, Any]:
    request = context["request"]
    found = access.load_and_log_unaccounted(situation=situation, user=request.user, zone=zone, limit=MAX_ROWS)
    states = {} if zone else figures.build_state_figures(found.tally, reverse("crisis:people", args=[situation.pk]))
    room = Room(pk=situation.pk)
    shown = {"figures": list(states.values()), "doubt": figures.describe_doubt(found.tally)}
    return {"found": found, **shown, "room": room, "zone": zone, "request": request}
