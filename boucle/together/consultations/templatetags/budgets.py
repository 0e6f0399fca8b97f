"""Template filters for the ideas and projects of a participatory budget."""

from django import template

from boucle.foundation.core import formatting
from boucle.together.consultations.ideas import queries

register = template.Library()
register.filter("euros", formatting.format_euros)
register.filter("idea_status", queries.get_status)
register.filter("winner_status", queries.get_winner_status)
