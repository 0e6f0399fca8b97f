"""Permission to handle the reports and claims about a fiche."""

from django.core.exceptions import PermissionDenied
from django.utils.translation import gettext as _

from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.models import Contribution


def check_decide(contribution: Contribution, user: User | None) -> None:
    if user is None or not lifecycle_rules.has_right(contribution, user, Right.DECIDE):
        raise PermissionDenied(_("This listing is outside your scope: you may not do this to it."))
