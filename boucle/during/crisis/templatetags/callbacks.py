"""Show the numbers to call back about a case."""

from django import template

from boucle.during.cases.models import Case
from boucle.during.crisis.models import Room
from boucle.during.crisis.people.actions.callbacks import load_and_log_callbacks

register = template.Library()


@register.simple_tag(takes_context=True)
def list_callbacks(context: template.Context, room: Room, case: Case) -> list[str]:
    return load_and_log_callbacks(room=room, case=case, user=context["request"].user)
