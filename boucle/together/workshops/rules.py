"""Permission checks for a workshop's facilitator, and checks on whether a step accepts input."""

from django.utils.translation import gettext as _

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.together.workshops.enums import Stage
from boucle.together.workshops.models import Step, Workshop


def can_facilitate(workshop: Workshop, user: accounts_queries.AnyUser) -> bool:
    if not user.is_authenticated or not user.is_active:
        return False
    if workshop.facilitator_id == user.pk:
        return True
    return accounts_rules.can_coordinate(user, workshop.contribution.territory_id)


def check_facilitate(workshop: Workshop, user: accounts_queries.AnyUser) -> None:
    if not can_facilitate(workshop, user):
        raise ForbiddenError(_("This page is for whoever facilitates this workshop."))


def check_not_ended(workshop: Workshop) -> None:
    if workshop.stage == Stage.ENDED:
        raise NotAllowedError(_("This workshop is over: its board is read, no longer changed."))


def check_accepts_input(step: Step) -> None:
    """Raise NotAllowedError unless the workshop is open and the step has begun.

    Earlier steps still accept input, so that latecomers can catch up.
    """
    check_not_ended(step.workshop)
    if not step.workshop.is_open:
        raise NotAllowedError(_("This workshop has not begun: come back when it is opened."))
    if step.began_at is None:
        raise NotAllowedError(_("This step has not begun yet. Nothing is lost: your words are still in the form."))
