"""Open items in templates. The staff home needs a tag, since it belongs to a package below this one."""

from typing import Any

from django import template

from boucle.during.watch.open_items import views
from boucle.during.watch.open_items.queries import ItemGroup
from boucle.foundation.accounts.models import User

register = template.Library()


@register.simple_tag
def load_open_items(user: User) -> dict[str, Any]:
    return views.load_summary(user)


@register.filter
def has_emergencies(groups: list[ItemGroup]) -> bool:
    return any(group.urgent_rows for group in groups)
