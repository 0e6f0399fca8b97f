"""Template tags for the panel in which staff verify a signal (a group of messages about one event)."""

from django import template

from boucle.during.crisis.signals import queries

register = template.Library()
register.simple_tag(queries.get_verification_state)
register.simple_tag(queries.find_public_notice)
