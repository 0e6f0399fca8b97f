"""Who may see a group's communes."""

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.rules import ForbiddenError
from boucle.foundation.territories.models import Territory


def check_see_communes(user: User, group: Territory) -> None:
    """The table is about no theme, so the referent of any theme may see it."""
    seeing = accounts_queries.list_scopes(user).filter(accounts_queries.match_right(Right.SEE))
    if not seeing.filter(territory__inward__inside=group).exists():
        raise ForbiddenError(accounts_rules.DENIED_MESSAGES[Right.SEE])
