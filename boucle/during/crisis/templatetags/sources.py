"""Show official sources on pages whose app cannot import `crisis`, such as the staff home."""

from collections.abc import Iterable
from typing import Any

from django import template

from boucle.during.crisis.sources import coverage, queries
from boucle.foundation.accounts.models import User

register = template.Library()


@register.inclusion_tag("crisis/sources/offer.html")
def offer_sources(user: User) -> dict[str, Any]:
    """Show the official warnings of the member's territories, and offer sources for the territories that have none."""
    watched = [
        (place, queries.list_alerts_in_force(place), coverage.get_coverage(place))
        for place in queries.list_watched_territories(user)
    ]
    return {"places": queries.list_unwatched_territories(user), "watched": watched}


@register.filter
def needs_meteoalarm_notice(warnings: Iterable[queries.LocalizedAlert]) -> bool:
    return any(each.alert.is_from_meteoalarm for each in warnings)
