"""Permission and state checks for activations."""

from django.utils.translation import gettext as _

from boucle.before.plans import rules
from boucle.before.plans.models import Activation
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.foundation.situations.enums import Nature
from boucle.foundation.tasks.models import Task


def is_staff(activation: Activation, user: accounts_queries.AnyUser, right: Right = Right.SEE) -> bool:
    """Return whether the user is on the plan's crisis staff.

    For an activation without a plan, the staff are those who may see every theme of the territory.
    """
    if activation.plan is not None:
        return rules.is_staff(activation.plan, user, right)
    return accounts_rules.can(user, right, territory_id=activation.situation.territory_id, theme_id=None)


def check_staff(activation: Activation, user: accounts_queries.AnyUser) -> None:
    if not is_staff(activation, user, Right.OPERATE):
        raise ForbiddenError(_("This board is for the crisis staff of the plan."))


def is_partner(activation: Activation, user: accounts_queries.AnyUser) -> bool:
    """The staff of a territory that shares the plan work on the plan's tasks, and see nothing else of the crisis."""
    return activation.plan is not None and rules.is_partner(activation.plan, user, Right.OPERATE)


def _can_follow(activation: Activation, user: accounts_queries.AnyUser) -> bool:
    if is_staff(activation, user) or is_partner(activation, user):
        return True
    return user.is_authenticated and Task.objects.filter(situation=activation.situation_id, owner=user.pk).exists()


def check_follow(activation: Activation, user: accounts_queries.AnyUser) -> None:
    """Raise ForbiddenError unless the user is on the crisis staff or owns one of the activation's tasks."""
    if not _can_follow(activation, user):
        raise ForbiddenError(_("This board is for the crisis staff of the plan."))


def can_run(activation: Activation, user: accounts_queries.AnyUser) -> bool:
    return accounts_rules.can_coordinate(user, activation.situation.territory_id)


def check_run(activation: Activation, user: accounts_queries.AnyUser) -> None:
    if not can_run(activation, user):
        raise ForbiddenError(_("This plan is managed by its territory’s coordinators."))


def _check_running(activation: Activation) -> None:
    if activation.ended_at is not None:
        raise NotAllowedError(_("This activation has ended."))


def check_playable(activation: Activation) -> None:
    """Raise NotAllowedError unless the activation is a running exercise. Only an exercise may play fictional events."""
    if activation.situation.nature != Nature.EXERCISE:
        raise NotAllowedError(_("Injects are fictional: they are only played in an exercise."))
    _check_running(activation)


def is_playable(activation: Activation) -> bool:
    return activation.situation.nature == Nature.EXERCISE and activation.ended_at is None


def _can_read_debrief(activation: Activation, user: accounts_queries.AnyUser) -> bool:
    debrief = getattr(activation, "debrief", None)
    return (debrief is not None and debrief.is_open) or _can_follow(activation, user)


def check_read_debrief(activation: Activation, user: accounts_queries.AnyUser) -> None:
    if not _can_read_debrief(activation, user):
        raise ForbiddenError(_("This debrief is for the crisis staff of the plan."))


def can_act_for_role(task: Task, user: accounts_queries.AnyUser) -> bool:
    """Return whether the user is on the crisis staff of the task's activation, and so may act for its role."""
    if task.situation_id is None:
        return False
    activations = Activation.objects.select_related("scenario__plan", "situation")
    activation = activations.filter(situation=task.situation_id).first()
    if activation is None:
        return False
    return is_staff(activation, user, Right.OPERATE) or (is_planned(task) and is_partner(activation, user))


def is_planned(task: Task) -> bool:
    """A task from the plan names no resident, unlike those that the crisis adds."""
    return task.origin is not None and task.origin.kind == "section"
