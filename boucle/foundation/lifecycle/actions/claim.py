"""Claim a contribution. A claim is a temporary lock that shows who is moderating it."""

from datetime import timedelta

from django.db import transaction

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import rules, transitions
from boucle.foundation.lifecycle.actions import record
from boucle.foundation.lifecycle.models import Contribution

CLAIM_DURATION = timedelta(minutes=20)


@transaction.atomic
def claim(*, contribution: Contribution, user: User) -> Contribution:
    """Claim a contribution, or extend the claim. Fail if it is out of the user's scope or claimed by somebody else."""
    locked = record.lock(contribution)
    _check_claim(locked, user)
    locked.held_by = user
    locked.held_until = clock.now() + CLAIM_DURATION
    locked.save(update_fields=["held_by", "held_until"])
    return locked


@transaction.atomic
def release_claim(*, contribution: Contribution, user: User) -> Contribution:
    locked = record.lock(contribution)
    if locked.held_by_id == user.pk:
        locked.held_by = locked.held_until = None
        locked.save(update_fields=["held_by", "held_until"])
    return locked


def _check_claim(contribution: Contribution, user: User) -> None:
    by = rules.Principal(user=user)
    role = rules.find_role(contribution, by, transitions.DECIDERS)
    if role is None:
        raise rules.ForbiddenError(rules.get_out_of_scope_message())
    rules.check_not_claimed(contribution, by, role)
