"""Status badges and history labels of tasks."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from django import template
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.foundation.core import clock
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.tasks import engine
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Step, Task

register = template.Library()

STATUS_TONES = {TaskStatus.UNDER_WAY: "info", TaskStatus.DONE: "success"}


@dataclass(frozen=True)
class Badge:
    tone: str
    label: str
    delay: timedelta | None = None  # shown after the label


@register.simple_tag
def status_badge(task: Task, now: datetime | None = None) -> Badge:
    as_of = now or clock.now()
    if task.is_refused:
        return Badge("danger", _("could not be done, to be reassigned"))
    if engine.is_late(task, as_of) and task.due_at is not None:
        return Badge("warning", _("late by"), as_of - task.due_at)
    labels = {
        TaskStatus.TO_DO: pgettext("task", "to do"),
        TaskStatus.UNDER_WAY: pgettext("task", "under way"),
        TaskStatus.DONE: pgettext("task", "done late")
        if engine.is_past_deadline(task, task.ended_at)
        else pgettext("task", "done"),
        TaskStatus.DROPPED: pgettext("task", "dropped"),
    }
    return Badge(STATUS_TONES.get(TaskStatus(task.status), ""), labels[TaskStatus(task.status)])


@register.simple_tag
def step_label(step: Step, history: list[Step]) -> str:
    """Return the label of one step in a task's history. `history` holds all the task's steps, in order."""
    if step.target == TaskStatus.TO_DO and step.note and step.by_id is None:
        return _("Returned by its team")
    if step.number == 1 or step.source == step.target:
        if step.number > 1 and step.target == TaskStatus.DONE:
            return _("Evidence added")
        if step.number > 1 and (step.target == TaskStatus.DROPPED or _is_progress_note(step, history)):
            return _("Note added")
        assignee = " · ".join(filter(None, (step.role, str(step.owner or ""))))
        return _("Assigned: %(who)s") % {"who": assignee}
    return {
        TaskStatus.TO_DO: _("Reopened"),
        TaskStatus.UNDER_WAY: _("Started"),
        TaskStatus.DONE: _("Ticked as done"),
        TaskStatus.DROPPED: _("Dropped"),
    }[TaskStatus(step.target)]


def _is_progress_note(step: Step, history: list[Step]) -> bool:
    # A reassignment may carry a note too, so compare the assignee with that of the previous step.
    previous = history[history.index(step) - 1]
    has_same_assignee = (step.role, step.owner_id) == (previous.role, previous.owner_id)
    return step.target == TaskStatus.UNDER_WAY and bool(step.note) and has_same_assignee


@register.filter
def is_immediate(task: Task) -> bool:
    return engine.is_immediate(task)


@register.filter
def is_today(value: datetime | None) -> bool:
    return value is not None and timezone.localdate(value) == clock.today()


@register.filter
def is_exercise(task: Task) -> bool:
    return task.situation is not None and task.situation.nature not in PUBLIC_NATURES
