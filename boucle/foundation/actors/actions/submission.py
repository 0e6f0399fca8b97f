"""Submit an actor to the directory."""

from collections.abc import Callable
from typing import Any
from uuid import UUID

from django.db import transaction

from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.territories.models import Territory


@transaction.atomic
def submit_actor(
    *,
    territory: Territory,
    content: dict[str, Any],
    by: rules.Principal,
    contact: lifecycle_actions.ContactDetails | None = None,
    form_key: UUID | None = None,
    follow: Callable[[str], str] | None = None,
) -> lifecycle_actions.ProposalResult:
    """Submit an actor for moderation, outside any situation, and email a receipt.

    `follow` is a function that returns the path of the actor's private page, given its secret.
    """
    proposed = lifecycle_actions.propose(
        kind="actor", territory=territory, content=content, by=by, contact=contact, form_key=form_key
    )
    if proposed.is_new and follow is not None:
        messages_actions.send_receipt(contribution=proposed.contribution, path=follow(proposed.secret))
    return proposed
