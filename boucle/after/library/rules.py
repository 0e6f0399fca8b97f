"""Library permissions, in addition to the lifecycle's."""

from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.models import Contribution


def can_see_pending(contribution: Contribution, user: User | None) -> bool:
    return lifecycle_rules.has_right(contribution, user, Right.SEE)
