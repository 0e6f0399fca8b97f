"""Who has the keys of a shelter of the town."""

from typing import Any

from django import template

from boucle.before.town.models import Refuge
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.lifecycle import actions as lifecycle_actions

register = template.Library()


@register.inclusion_tag("crisis/shelters/keyholder.html", takes_context=True)
def keyholder(context: template.Context, refuge: Refuge | None) -> dict[str, Any]:
    """Show the keyholder to those who operate in the shelter's own town. The reading is logged."""
    user = context["request"].user
    if not refuge or refuge.contact is None:
        return {}
    if not accounts_rules.can(user, Right.OPERATE, territory_id=refuge.town_id, theme_id=None):
        return {}
    lifecycle_actions.log_contact_access(contacts=[refuge.contact], reader=user)
    return {"contact": refuge.contact}
