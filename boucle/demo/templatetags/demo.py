"""Template tag that shows the "try the demo" buttons on the landing page."""

from typing import Any

from django import template
from django.conf import settings

from boucle.demo import roles

register = template.Library()


@register.inclusion_tag("demo/offer.html")
def demo_offer() -> dict[str, Any]:
    """Render the roles to try, in the demo only. The forms carry a CSRF token, so the page must not be cached."""
    flood = roles.find_flood() if settings.BOUCLE["DEMO"] else None
    return {"roles": roles.ROLES, "links": roles.list_cycle_links(flood)} if flood else {}
