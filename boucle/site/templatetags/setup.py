"""Template tag that reminds an administrator of the set-up checklist."""

from typing import Any

from django import template

from boucle.foundation.accounts.models import User
from boucle.site.setup import queries

register = template.Library()


@register.inclusion_tag("site/setup/reminder.html")
def setup_reminder(user: User) -> dict[str, Any]:
    return {"checklist": queries.build_checklist(user) if user.is_staff else None}
