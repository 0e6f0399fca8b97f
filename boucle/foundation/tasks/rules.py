"""Permissions on tasks.

A task's owner and the territory's coordinators may act on the task. If the task has a role, any member who operates on
every theme of the territory may act on it too. So may any user who passes one of the checks in `registry.ROLE_CHECKS`.
"""

from django.utils.translation import gettext as _

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.queries import AnyUser
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.foundation.tasks import registry
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task


class TaskChangedError(NotAllowedError):
    """Somebody else changed the task's status or owner after the user's page was loaded."""


def check_create(territory_id: int, user: AnyUser, *, is_in_crisis: bool = False) -> None:
    """Whoever takes the calls of a crisis must be able to send help, without waiting for a coordinator."""
    if is_in_crisis and accounts_rules.can(user, Right.OPERATE, territory_id=territory_id, theme_id=None):
        return
    if not accounts_rules.can_coordinate(user, territory_id):
        raise ForbiddenError(_("Tasks are assigned by this territory’s coordinators."))


def is_owner(task: Task, user: AnyUser) -> bool:
    return user.is_authenticated and user.is_active and not user.is_observer and task.owner_id == user.pk


def can_act_for_role(task: Task, user: AnyUser) -> bool:
    if not task.role or not (user.is_authenticated and user.is_active):
        return False
    operates = accounts_rules.can(user, Right.OPERATE, territory_id=task.territory_id, theme_id=None)
    return operates or any(role_check(task, user) for role_check in registry.ROLE_CHECKS)


def can_perform(task: Task, user: AnyUser) -> bool:
    return is_owner(task, user) or can_act_for_role(task, user) or can_manage(task, user)


def check_perform(task: Task, user: AnyUser) -> None:
    if not can_perform(task, user):
        raise ForbiddenError(_("This task is assigned to somebody else: ask the territory’s coordinator."))


def can_manage(task: Task, user: AnyUser) -> bool:
    return accounts_rules.can_coordinate(user, task.territory_id)


def can_drop(task: Task, user: AnyUser) -> bool:
    is_author = task.situation_id is not None and task.created_by_id == user.pk and can_act_for_role(task, user)
    return is_owner(task, user) or is_author or can_manage(task, user)


def check_drop(task: Task, user: AnyUser) -> None:
    if not can_drop(task, user):
        raise ForbiddenError(_("Only the task’s owner or the territory’s coordinator can drop it."))


def check_assign(task: Task, user: User, to: User | None) -> None:
    """Require the user to own or manage the task. A holder of the task's role may also assign it to themselves."""
    if is_owner(task, user) or (to == user and can_act_for_role(task, user)) or can_manage(task, user):
        return
    raise ForbiddenError(_("Only the task’s owner or the territory’s coordinator can assign it."))


def check_see(task: Task, user: AnyUser) -> None:
    if not (
        can_perform(task, user) or accounts_rules.can(user, Right.SEE, territory_id=task.territory_id, theme_id=None)
    ):
        raise ForbiddenError(_("This task is not assigned to you."))


def check_assigned_contact(task: Task, contact: Contact | None) -> None:
    """`contact` is None for a team's link, whose view selects only that team's tasks."""
    if contact is not None and not task.entrusted.filter(contact=contact).exists():
        raise ForbiddenError(_("This task is assigned to somebody else: ask the territory’s coordinator."))


def check_task_open(task: Task) -> None:
    if not task.is_open:
        raise NotAllowedError(get_ended_message(task))


def get_ended_message(task: Task) -> str:
    if task.status == TaskStatus.DROPPED:
        return _("This task was dropped meanwhile.")
    return _("This task is already done.")
