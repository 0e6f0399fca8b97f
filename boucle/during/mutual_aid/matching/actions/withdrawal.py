"""End the matches of a withdrawn need or offer, and notify the other side."""

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.mutual_aid.matching.actions import notifications, workflow
from boucle.during.mutual_aid.models import Match
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution, Transition


def end_matches_if_withdrawn(transition_id: int) -> None:
    """Background job that runs after a withdrawal. It does nothing if the contribution was restored or erased since."""
    contribution = Transition.objects.select_related("contribution").get(pk=transition_id).contribution
    if contribution.state == State.WITHDRAWN and contribution.erased_at is None:
        end_matches(contribution)


@transaction.atomic
def end_matches(contribution: Contribution) -> None:
    running = Match.objects.active().filter(**{contribution.kind: contribution.pk})
    for match in running.select_related("need", "offer"):
        workflow.end_match(workflow.lock_match(match), _("withdrawal"))
    if contribution.kind == "need":
        notifications.dismiss_after_closing(contribution.need)
