"""Template tags of the demo: its first page, and the tour's banner."""

from typing import Any

from django import template
from django.conf import settings
from django.http import HttpRequest
from django.template import Context
from django.utils.translation import gettext as _

from boucle.demo import liege_basin, roles, story, tour

register = template.Library()


@register.inclusion_tag("demo/offer.html")
def demo_offer() -> dict[str, Any]:
    """Render the tour and the roles, in the demo only. The forms carry a CSRF token, so the page must not be cached."""
    flood = roles.find_flood() if settings.BOUCLE["DEMO"] else None
    if flood is None:
        return {}
    missing = story.list_missing()
    return {
        "stops": tour.STOPS,
        "ready_numbers": tour.list_ready_numbers(flood),
        "roles": {key: role for key, role in roles.ROLES.items() if roles.build_landing_url(key, flood)},
        "basin": liege_basin.find_basin(),
        "is_seeding": bool(missing),
        "done": len(story.PARTS) - len(missing),
        "total": len(story.PARTS),
    }


@register.inclusion_tag("demo/banner.html", takes_context=True)
def demo_banner(context: Context) -> dict[str, Any]:
    """Render the hint of the tour's current stop, and buttons to the nearest stops that are ready."""
    number = _get_stop_number(context.get("request"))
    flood = roles.find_flood() if number in tour.STOPS else None
    if flood is None:
        return {}
    ready = [(each, tour.STOPS[each]) for each in tour.list_ready_numbers(flood)]
    earlier = [(each, stop) for each, stop in ready if int(each) < int(number)]
    later = [(each, stop) for each, stop in ready if int(each) > int(number)]
    return {
        "number": number,
        "stop": tour.STOPS[number],
        "total": len(tour.STOPS),
        "previous": earlier[-1:],
        "following": later[:1],
    }


@register.simple_tag
def demo_title() -> str:
    return _("A year in Villeurbanne") if settings.BOUCLE["DEMO"] else ""


@register.filter
def is_past_stop(request: HttpRequest | None) -> bool:
    """The tour's first stops take place before today's flood, so its banner would mislead."""
    return _get_stop_number(request) in tour.BEFORE_THE_FLOOD


def _get_stop_number(request: HttpRequest | None) -> str:
    return request.GET.get(tour.PARAMETER, "") if request and settings.BOUCLE["DEMO"] else ""
