"""Tell the author of a report what is known about the response to it."""

from django.utils.translation import gettext as _

from boucle.during.crisis.models import Signal
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task


def describe_response(signal: Signal) -> str:
    """Describe the progress of the tasks assigned for a reported event, or return "" if there are none.

    The author is told that help has started only once the current assignee has started the task.
    """
    tasks = list(signal.tasks.order_by("ended_at", "pk").prefetch_related("steps"))
    if not tasks:
        return ""
    if any(_is_started(task) for task in tasks):
        return _("Somebody has started to deal with it.")
    if any(task.is_open and not task.is_refused for task in tasks):
        return _("The crisis room has asked for somebody, but nobody has accepted yet. In danger, call 112.")
    if any(task.is_refused for task in tasks):
        return _("The team that was asked cannot do it, and nobody has taken over yet. In danger, call 112.")
    if tasks[-1].status == TaskStatus.DONE:
        return _("The team says that it has finished. If you still need help, correct your report or call 112.")
    return _("The intervention was cancelled. If you still need help, correct your report or call 112.")


def _is_started(task: Task) -> bool:
    """Return whether the task is under way and was not reassigned since it started."""
    return task.status == TaskStatus.UNDER_WAY and list(task.steps.all())[-1].source != TaskStatus.UNDER_WAY
