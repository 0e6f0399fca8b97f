"""Inventory permissions: coordinators manage it, and crisis staff see its private services."""

from django.utils.translation import gettext as _

from boucle.before.dominos.models import Inventory
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.lifecycle.rules import ForbiddenError


def can_manage(inventory: Inventory, user: accounts_queries.AnyUser) -> bool:
    return accounts_rules.can_coordinate(user, inventory.territory_id)


def check_manage(inventory: Inventory, user: accounts_queries.AnyUser) -> None:
    if not can_manage(inventory, user):
        raise ForbiddenError(_("This inventory is managed by its territory’s coordinators."))


def is_staff(inventory: Inventory, user: accounts_queries.AnyUser) -> bool:
    """Return whether the user is on the territory's crisis staff, and so may see private services."""
    if not (user.is_authenticated and user.is_active):
        return False
    return accounts_rules.can(user, Right.SEE, territory_id=inventory.territory_id, theme_id=None)


def check_staff(inventory: Inventory, user: accounts_queries.AnyUser) -> None:
    if not is_staff(inventory, user):
        raise ForbiddenError(_("This page names sensitive sites: it is for the crisis staff of the territory."))


def can_read(inventory: Inventory, user: accounts_queries.AnyUser) -> bool:
    return inventory.is_open or is_staff(inventory, user)
