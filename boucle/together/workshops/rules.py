"""Permission checks for facilitators and rapporteurs, and checks on whether a step accepts input."""

from django.utils.translation import gettext as _

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.together.workshops.enums import Stage, StepType
from boucle.together.workshops.models import Participant, Seat, Step, Table, Workshop

Leader = User | Participant  # a facilitator, or the rapporteur of a table


def can_facilitate(workshop: Workshop, user: accounts_queries.AnyUser) -> bool:
    if not user.is_authenticated or not user.is_active:
        return False
    if workshop.facilitator_id == user.pk or accounts_rules.can_coordinate(user, workshop.contribution.territory_id):
        return True
    return workshop.cofacilitators.filter(pk=user.pk).exists()


def check_facilitate(workshop: Workshop, user: accounts_queries.AnyUser) -> None:
    if not can_facilitate(workshop, user):
        raise ForbiddenError(_("This page is for the facilitators of this workshop."))


def check_lead(step: Step, user: Leader) -> None:
    """Raise unless the user may run the step, as a facilitator or as the rapporteur of the step's table.

    Also raise if the workshop has ended.
    """
    if isinstance(user, User):
        check_facilitate(step.workshop, user)
    elif not Table.objects.filter(steps=step, rapporteur=user).exists():
        raise NotAllowedError(_("Only the table’s rapporteur can do this."))
    check_not_ended(step.workshop)


def check_not_ended(workshop: Workshop) -> None:
    if workshop.stage == Stage.ENDED:
        raise NotAllowedError(_("This workshop is over and can no longer be changed."))


def check_accepts_input(step: Step) -> None:
    """Raise NotAllowedError unless the workshop is open and the step has begun.

    Earlier steps still accept cards, so that latecomers can catch up and cards written offline are not lost.
    """
    check_not_ended(step.workshop)
    if not step.workshop.is_open or step.began_at is None:
        raise NotAllowedError(_("This step has not begun yet."))


def check_accepts_vote(step: Step, participant: Participant, step_type: StepType) -> None:
    check_accepts_input(step)
    check_step_type(step, step_type)
    if step.closed_at is not None:
        raise NotAllowedError(
            _("This vote is closed: this answer was not counted. Any that you sent before still counts.")
        )
    check_seated(step, participant)


def check_seated(step: Step, participant: Participant) -> None:
    if step.table_id and not Seat.objects.filter(table=step.table_id, participant=participant).exists():
        raise NotAllowedError(_("This vote is for the members of another table."))


def check_step_type(step: Step, *step_types: StepType) -> None:
    if step.type not in step_types:
        raise NotAllowedError(_("This is not possible in this step."))
