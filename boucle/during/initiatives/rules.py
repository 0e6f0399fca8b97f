"""Permission to handle the reports and claims about a fiche."""

from django.core.exceptions import PermissionDenied
from django.utils.translation import gettext as _

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.models import Contribution


def _can_decide(contribution: Contribution, user: User) -> bool:
    return accounts_rules.can(
        user, Right.DECIDE, territory_id=contribution.territory_id, theme_id=contribution.theme_id
    )


def check_decide(contribution: Contribution, user: User | None) -> None:
    if user is None or not _can_decide(contribution, user):
        raise PermissionDenied(_("This fiche is outside your scope: you may not do this to it."))
