"""Show the municipal orders that are drafted and not issued yet."""

from django import template

from boucle.during.crisis.orders import queries

register = template.Library()
register.simple_tag(queries.list_drafts, name="list_order_drafts")
