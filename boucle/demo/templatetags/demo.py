"""Template tags of the demo: its first page, and the way back to it."""

from typing import Any

from django import template
from django.conf import settings
from django.template import Context

from boucle.demo import roles, tour

register = template.Library()


@register.inclusion_tag("demo/offer.html")
def demo_offer() -> dict[str, Any]:
    """Render the tour and the roles, in the demo only. The forms carry a CSRF token, so the page must not be cached."""
    if not settings.BOUCLE["DEMO"] or roles.find_flood() is None:
        return {}
    return {"stops": tour.STOPS, "roles": roles.ROLES}


@register.inclusion_tag("demo/banner.html", takes_context=True)
def demo_banner(context: Context) -> dict[str, Any]:
    """Render the hint of the tour's current stop."""
    request = context.get("request")
    number = request.GET.get(tour.PARAMETER, "") if request and settings.BOUCLE["DEMO"] else ""
    return {"number": number, "stop": tour.STOPS.get(number), "total": len(tour.STOPS)}
