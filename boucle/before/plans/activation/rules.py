"""Permission and state checks for activations."""

from django.utils.translation import gettext as _

from boucle.before.plans import rules
from boucle.before.plans.models import Activation
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.foundation.situations.enums import Nature
from boucle.foundation.tasks.models import Task


def _can_follow(activation: Activation, user: accounts_queries.AnyUser) -> bool:
    if rules.is_staff(activation.scenario.plan, user):
        return True
    return user.is_authenticated and Task.objects.filter(situation=activation.situation_id, owner=user.pk).exists()


def check_follow(activation: Activation, user: accounts_queries.AnyUser) -> None:
    if not _can_follow(activation, user):
        raise ForbiddenError(_("This board is for the crisis staff of the plan."))


def can_run(activation: Activation, user: accounts_queries.AnyUser) -> bool:
    return rules.can_manage(activation.scenario.plan, user)


def check_run(activation: Activation, user: accounts_queries.AnyUser) -> None:
    rules.check_manage(activation.scenario.plan, user)


def _check_running(activation: Activation) -> None:
    if activation.ended_at is not None:
        raise NotAllowedError(_("This activation has ended."))


def check_playable(activation: Activation) -> None:
    """Injects are fictional, so they may only be played in a running exercise."""
    if activation.situation.nature != Nature.EXERCISE:
        raise NotAllowedError(_("Injects are invented: they are played in an exercise only."))
    _check_running(activation)


def is_playable(activation: Activation) -> bool:
    return activation.situation.nature == Nature.EXERCISE and activation.ended_at is None


def check_ended(activation: Activation) -> None:
    if activation.ended_at is None:
        raise NotAllowedError(_("End the activation first: the debrief looks back on it."))


def _can_read_debrief(activation: Activation, user: accounts_queries.AnyUser) -> bool:
    debrief = getattr(activation, "debrief", None)
    return (debrief is not None and debrief.is_open) or _can_follow(activation, user)


def check_read_debrief(activation: Activation, user: accounts_queries.AnyUser) -> None:
    if not _can_read_debrief(activation, user):
        raise ForbiddenError(_("This debrief is for the crisis staff of the plan."))


def can_act_for_role(task: Task, user: accounts_queries.AnyUser) -> bool:
    """Task hook: crisis staff may fill any role of their plan, whatever their territory."""
    if task.situation_id is None:
        return False
    activations = Activation.objects.select_related("scenario__plan")
    activation = activations.filter(situation=task.situation_id).first()
    return activation is not None and rules.is_staff(activation.scenario.plan, user)
