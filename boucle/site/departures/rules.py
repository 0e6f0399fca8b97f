"""Whose access a coordinator may end."""

from django.core.exceptions import PermissionDenied
from django.utils.translation import gettext as _

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import User
from boucle.site.departures import queries


def can_end_access(by: User, user: User) -> bool:
    places = accounts_queries.list_coordinated_territories(by)
    is_here = user.scopes.filter(territory__in=places).exists() or queries.select_outsiders(places).contains(user)
    return is_here and user != by


def check_end_access(by: User, user: User) -> None:
    if not can_end_access(by, user):
        raise PermissionDenied(_("You can only end somebody else’s access, in a territory that you coordinate."))
