"""Open items on the staff home, which belongs to a package below this one."""

from typing import Any

from django import template

from boucle.during.watch.open_items import views
from boucle.foundation.accounts.models import User

register = template.Library()


@register.simple_tag
def load_open_items(user: User) -> dict[str, Any]:
    return views.load_summary(user)
