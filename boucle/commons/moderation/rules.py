"""Moderation permissions."""

from django.core.exceptions import PermissionDenied
from django.utils.translation import gettext as _

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.rules import DENIED_MESSAGES
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.models import Contribution


def can_moderate(user: User, right: Right = Right.SEE) -> bool:
    return accounts_queries.list_scopes(user).filter(accounts_queries.match_right(right)).exists()


def check_moderate(user: User) -> None:
    if not can_moderate(user):
        raise PermissionDenied(_("This page is for referents and coordinators: your account has no scope yet."))


def check_decide_somewhere(user: User) -> None:
    if not can_moderate(user, Right.DECIDE):
        check_moderate(user)  # a member without a scope is told that instead
        raise PermissionDenied(DENIED_MESSAGES[Right.DECIDE])


def check_export(user: User) -> None:
    if not can_moderate(user, Right.EXPORT):
        raise PermissionDenied(_("Your account may not export: ask the coordinator of the territory."))


def check_see(contribution: Contribution, user: User) -> None:
    """Raise PermissionDenied unless the user moderates the contribution's territory and theme, even if it is public."""
    if not lifecycle_rules.has_right(contribution, user, Right.SEE):
        raise PermissionDenied(lifecycle_rules.get_out_of_scope_message())
    is_private = registry.KINDS[contribution.kind].has_health_data
    if is_private and not lifecycle_rules.has_right(contribution, user, Right.OPERATE):
        raise PermissionDenied(DENIED_MESSAGES[Right.OPERATE])
