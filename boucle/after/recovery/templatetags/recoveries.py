"""The links to recoveries that other packages' pages show."""

from typing import Any

from django import template

from boucle.after.recovery.queries import recoveries
from boucle.foundation.accounts.models import User
from boucle.foundation.core import formatting
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory

register = template.Library()


@register.inclusion_tag("recovery/public_links.html")
def public_recoveries(place: Territory, situation: Situation | None = None) -> dict[str, Any]:
    found = [each for each in recoveries.list_under_way(place) if situation in (None, each.situation)]
    return {"recoveries": found, "place": place}


@register.inclusion_tag("recovery/staff_links.html")
def staff_recoveries(user: User, situation: Situation | None = None) -> dict[str, Any]:
    """List the member's recoveries and those that they may start: all of them, or those of one crisis."""
    if situation is None:
        return {"recoveries": recoveries.select_operated(user), "startable": recoveries.list_startable(user)}
    startable = [situation] if recoveries.select_startable_communes(situation, user).exists() else []
    return {"recoveries": recoveries.select_operated(user).filter(situation=situation), "startable": startable}


@register.simple_tag
def can_follow_victims(user: User, situation: Situation) -> bool:
    return any(staff_recoveries(user, situation).values())


register.filter("amount", formatting.format_amount)
