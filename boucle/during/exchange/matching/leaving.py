"""Somebody withdraws their need or their offer: the other side is notified. Closing a situation ends nothing here."""

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.exchange.enums import RUNNING
from boucle.during.exchange.matching import actions, notifications
from boucle.during.exchange.models import Match
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution, Transition


def follow_transition(pk: int) -> None:
    contribution = Transition.objects.select_related("contribution").get(pk=pk).contribution
    if contribution.state == State.WITHDRAWN and contribution.erased_at is None:
        end_matches(contribution)


@transaction.atomic
def end_matches(contribution: Contribution) -> None:
    """Idempotent."""
    running = Match.objects.filter(standing__in=RUNNING, **{contribution.kind: contribution.pk})
    for match in running.select_related("need", "offer"):
        actions.end_match(actions.lock_match(match), _("taken back"))
    if contribution.kind == "need":
        notifications.dismiss_after_closing(contribution.need)
