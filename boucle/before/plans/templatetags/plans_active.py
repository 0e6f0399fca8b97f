"""Template helpers for activations: delays from the start, hazard icons and office phone numbers."""

from typing import Any

from django import template
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.before.plans.activation import board, rules
from boucle.before.plans.models import Activation
from boucle.before.town.models import Role
from boucle.before.town.risks.advice import ADVICE
from boucle.foundation.core import clock, formatting
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.models import Situation

register = template.Library()

HOUR, DAY = 60, 24 * 60  # minutes


@register.filter
def hazard_icon(hazard: str) -> str:
    return ADVICE[hazard].icon if hazard in ADVICE else "siren"


@register.filter
def after_start(minutes: int) -> str:
    """Format a time relative to an activation's start, such as "30 min after the beginning"."""
    if minutes == 0:
        return _("without delay")
    duration = _format_duration(abs(minutes))
    if minutes < 0:
        return _("%(span)s before the beginning") % {"span": duration}
    return _("%(span)s after the beginning") % {"span": duration}


def _format_duration(minutes: int) -> str:
    if minutes >= DAY and minutes % DAY == 0:
        days = minutes // DAY
        return ngettext("%(count)s day", "%(count)s days", days) % {"count": days}
    return formatting.format_duration(minutes)


@register.simple_tag
def find_service_phone(contact: Contact | None) -> str:
    person = contact and Role.objects.filter(contact=contact).first()
    return person.public_phone if person else ""


@register.inclusion_tag("plans/active/next_inject.html", takes_context=True)
def next_inject(context: template.Context, situation: Situation) -> dict[str, Any]:
    activation = Activation.objects.filter(situation=situation).select_related("situation", "scenario").first()
    if activation is None or not rules.is_playable(activation):
        return {}
    cues = board.list_cues(activation, clock.now())
    request = context["request"]
    waiting = [cue for cue in cues if not cue.played]
    return {
        "request": request,
        "activation": activation,
        "can_run": bool(cues) and rules.can_run(activation, request.user),
        "cue": next(iter(waiting), None),
        "number": len(cues) - len(waiting) + 1,
        "total": len(cues),
    }
