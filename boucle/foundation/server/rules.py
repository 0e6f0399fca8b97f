"""Who may confirm a restore."""

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.models import Territory


def can_confirm_restore(user: User) -> bool:
    """The answer holds for the whole site, so one village's coordinator cannot give it for the others."""
    if user.is_staff:
        return True
    coordinated = accounts_queries.list_coordinated_territories(user)
    return coordinated.exists() and not Territory.objects.open().exclude(pk__in=coordinated.values("pk")).exists()
