"""Template tags for hints shown only to administrators and coordinators."""

from typing import Any

from django import template

from boucle.foundation.accounts import rules
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.addresses import geocoder

register = template.Library()


@register.simple_tag(takes_context=True)
def lacks_addresses(context: dict[str, Any]) -> bool:
    user = getattr(context.get("request"), "user", None)
    territory = context.get("territory")
    if territory is None or not isinstance(user, User) or geocoder.has_addresses(territory):
        return False
    return user.is_superuser or rules.can_coordinate(user, territory.pk)
