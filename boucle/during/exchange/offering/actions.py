"""An offer comes in, rests, and goes on."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.exchange.matching import notifications
from boucle.during.exchange.models import Offer
from boucle.during.exchange.volunteers.actions import inherit_suspension
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle import rules
from boucle.foundation.situations import queries as situations
from boucle.foundation.territories.models import Territory

A_WEEK = timedelta(days=7)


@transaction.atomic
def take_offer(
    *,
    territory: Territory,
    content: dict[str, Any],
    contact: lifecycle.ContactDetails,
    user: User | None = None,
    form_key: UUID | None = None,
    follow: Callable[[str], str],
) -> lifecycle.Proposed:
    made = lifecycle.propose(
        kind="offer",
        territory=territory,
        content=content,
        by=rules.By(user=user),
        situation=situations.current(territory),
        contact=contact,
        form_key=form_key,
    )
    if made.is_new:
        inherit_suspension(offer=made.contribution.offer)
    if made.is_new and contact.email:
        notifications.send_receipt(contribution=made.contribution, path=follow(made.secret))
    return made


def rest_a_week(*, offer: Offer) -> str:
    """Nobody asks them before that day."""
    offer.rests_until = clock.today() + A_WEEK
    offer.save(update_fields=["rests_until"])
    return _("Rest well: nobody asks you this week.")


def say_enough(*, offer: Offer) -> str:
    offer.is_enough = True
    offer.save(update_fields=["is_enough"])
    return _("Thank you for what you do. Nobody else is proposed to you.")


def help_again(*, offer: Offer) -> str:
    offer.is_enough, offer.rests_until = False, None
    offer.save(update_fields=["is_enough", "rests_until"])
    return _("Welcome back: neighbours may be proposed to you again.")
