"""Who runs a shelter: the staff of its crisis room, and those of its host, the town whose building it is."""

from django.core.exceptions import PermissionDenied

from boucle.during.crisis import rules
from boucle.during.crisis.models import Shelter
from boucle.during.crisis.shelters import queries
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right


def can_host(shelter: Shelter, user: accounts_queries.AnyUser, right: Right) -> bool:
    """A group that acts for the host has no right to its guests' names, unless their own commune grants it."""
    if shelter.refuge is None or not queries.select_hosted(shelter.refuge.town).filter(pk=shelter.pk).exists():
        return False
    host_id = shelter.refuge.town_id
    scopes = accounts_queries.list_scopes(user).filter(accounts_queries.match_right(right), theme=None)
    if scopes.filter(territory=host_id).exists():
        return True
    return rules.can_enter(shelter.room, user) and accounts_rules.can(user, right, territory_id=host_id, theme_id=None)


def can_manage(shelter: Shelter, user: accounts_queries.AnyUser) -> bool:
    return rules.can_publish(shelter.room, user) or can_host(shelter, user, Right.DECIDE)


def check_manage(shelter: Shelter, user: accounts_queries.AnyUser) -> None:
    if not can_manage(shelter, user):
        raise PermissionDenied(accounts_rules.DENIED_MESSAGES[Right.DECIDE])


def can_edit(shelter: Shelter, user: accounts_queries.AnyUser) -> bool:
    """Only the host says how many places it lends, and where."""
    return can_host(shelter, user, Right.DECIDE) if shelter.is_lent else can_manage(shelter, user)


def can_reopen(shelter: Shelter, user: accounts_queries.AnyUser) -> bool:
    """Returned places must be asked for again, as must those of a commune that the room no longer acts for."""
    if shelter.is_lent:
        return False
    if shelter.refuge is None or not queries.select_hosted(shelter.refuge.town).filter(pk=shelter.pk).exists():
        return True
    return can_host(shelter, user, Right.DECIDE)
