"""Official sources on the staff home, which belongs to a package below this one."""

from typing import Any

from django import template

from boucle.during.watch.sources import queries
from boucle.foundation.accounts.models import User

register = template.Library()


@register.inclusion_tag("watch/sources/offer.html")
def offer_sources(user: User) -> dict[str, Any]:
    return {"places": queries.list_unwatched_territories(user)}
