"""Template tag that shows a commune what its group may do, until it has confirmed it."""

from typing import Any

from django import template

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Post
from boucle.foundation.accounts.models import User
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import Level

register = template.Library()


@register.inclusion_tag("site/group_access.html")
def group_access_reminder(user: User) -> dict[str, Any]:
    scopes = accounts_queries.list_scopes(user).filter(
        post=Post.COORDINATOR, territory__level=Level.COMMUNE, territory__access_chosen_at=None
    )
    hosted = [each.territory for each in scopes if territories_queries.is_hosted(each.territory)]
    return {"communes": [(each, territories_queries.find_group(each)) for each in hosted]}
