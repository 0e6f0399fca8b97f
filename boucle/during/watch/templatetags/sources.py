"""Official sources on the staff home, which belongs to a package below this one."""

from typing import Any

from django import template

from boucle.during.watch.sources import coverage, queries
from boucle.foundation.accounts.models import User

register = template.Library()


@register.inclusion_tag("watch/sources/offer.html")
def offer_sources(user: User) -> dict[str, Any]:
    """Show the warnings in force and the failing sources of a member's territories, or offer sources if none is on."""
    watched = [
        (place, queries.list_alerts_in_force(place), coverage.get_coverage(place))
        for place in queries.list_watched_territories(user)
    ]
    return {"places": queries.list_unwatched_territories(user), "watched": watched}
