"""Edit a planned round, or change the deadline of an open one."""

from collections.abc import Iterable
from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories import actions as territories_actions
from boucle.together.consultations import rules
from boucle.together.consultations.models import Item, Round
from boucle.together.consultations.panel import emails
from boucle.together.consultations.rounds.actions import rounds
from boucle.together.consultations.setup.actions.consultation import lock_consultation


@transaction.atomic
def update_round(
    *,
    round: Round,  # noqa: A002  # the model's name
    user: User,
    items: Iterable[Item],
    introduction: str = "",
    opens_at: datetime | None = None,
    closes_at: datetime | None = None,
) -> Round:
    consultation = lock_consultation(round.consultation)
    rules.check_facilitate(consultation, user)
    current = Round.objects.get(pk=round.pk)
    if current.opened_at is not None:
        raise NotAllowedError(_("This round has opened: its questions can no longer change."))
    asked = rounds.validate_round(items, opens_at, closes_at)
    current.introduction = text.clean(introduction)
    current.opens_at = opens_at
    current.closes_at = closes_at
    current.save()
    current.asked.all().delete()
    rounds.add_round_items(current, asked)
    return current


@transaction.atomic
def extend_round(*, round: Round, user: User, closes_at: datetime | None) -> Round:  # noqa: A002  # the model's own name
    """Change the open round's deadline, and email it to the panel. Raise NotAllowedError for a past date.

    With None, the round stays open until the facilitator closes it.
    """
    consultation = lock_consultation(round.consultation)
    rules.check_facilitate(consultation, user)
    if not round.is_open:
        raise NotAllowedError(_("This round is not open."))
    if closes_at is not None and closes_at <= clock.now():
        raise NotAllowedError(_("This end date has passed: choose a later one, or close the round."))
    is_new_deadline = closes_at not in (None, round.closes_at)
    round.closes_at = consultation.closes_at = closes_at
    round.save(update_fields=["closes_at"])
    consultation.save(update_fields=["closes_at"])
    if is_new_deadline:
        emails.notify_deadline_changed(round)
    territories_actions.bump_revision(territory_id=consultation.contribution.territory_id)
    return round
