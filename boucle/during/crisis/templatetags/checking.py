"""Template tags for the panel in which staff verify a signal (a group of messages about one event)."""

from django import template

from boucle.during.crisis.models import Notice, Signal
from boucle.during.crisis.signals import queries
from boucle.foundation.accounts.models import User

register = template.Library()


@register.simple_tag
def get_verification_state(signal: Signal, user: User) -> queries.VerificationState:
    return queries.get_verification_state(signal, user)


@register.simple_tag
def find_public_notice(signal: Signal) -> Notice | None:
    return queries.find_public_notice(signal)
