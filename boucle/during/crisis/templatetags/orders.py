"""Show whom a draft order concerns, the shelters to open, and the decrees that are still to issue."""

from django import template

from boucle.during.crisis.orders import destinations, preview
from boucle.during.crisis.orders.decrees import queries

register = template.Library()
register.simple_tag(queries.list_drafts, name="list_decree_drafts")
register.simple_tag(preview.build_preview, name="preview_order")
register.simple_tag(destinations.list_refuges)
register.simple_tag(destinations.list_forbidden, name="list_forbidden_shelters")
register.simple_tag(destinations.describe_confinement)
