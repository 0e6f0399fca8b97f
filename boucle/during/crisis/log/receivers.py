"""Django signal receivers that write the events of other apps to the room's log."""

from contextlib import suppress
from typing import Any

from django.utils.text import Truncator
from django.utils.translation import gettext as _

from boucle.during.crisis import actions
from boucle.during.crisis.enums import Priority
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Signal
from boucle.foundation.accounts.models import User
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task

MAX_TITLE_BEFORE_NOTE = 60


def log_danger(*, situation: Situation | None, summary: str, **kwargs: Any) -> None:
    if situation is not None and not situation.is_closed:
        draft = entries.EntryDraft(summary, priority=Priority.URGENT)
        with suppress(NotAllowedError):  # the situation has just closed, which must not undo a call for help
            entries.create_entry(room=actions.get_or_create_room(situation), draft=draft)


def log_action(*, situation: Situation, text: str, user: User | None, **kwargs: Any) -> None:
    """Write another app's action to the log, unless the situation is closed.

    Record the user as the entry's sender rather than its author, because the user may not have access to the room.
    """
    room = actions.lock_room(actions.get_or_create_room(situation))
    if not room.situation.is_closed:
        entries.create_entry(room=room, draft=entries.EntryDraft(text, sender=str(user or "")))


@site_language()
def log_task_step(*, task: Task, source: str, user: User | None, note: str, **kwargs: Any) -> None:
    """Log a task's new status or assignee. `source` is its previous status.

    Once the situation is closed, a task is logged only if it is linked to a `Signal` (a reported event).
    """
    if task.situation is None:
        return
    # Lists show only the start of an entry, and the note matters more than the title.
    title = Truncator(task.title).chars(MAX_TITLE_BEFORE_NOTE) if note else task.title
    text = _format_task_step(task, source) % {"title": title, "note": note, "to": task.owner or task.role}
    signal = Signal.objects.filter(tasks=task, merged_into=None).select_related("room").first()
    if signal is None and task.situation.is_closed:
        return
    draft = entries.EntryDraft(text, sender=str(user or task.role), signal=signal, is_follow_up=True)
    entries.create_entry(room=signal.room if signal else actions.get_or_create_room(task.situation), draft=draft)


def _format_task_step(task: Task, previous_status: str) -> str:
    if task.is_refused:
        return _("Task returned by %(to)s, to be reassigned: %(title)s. %(note)s")
    if task.status == previous_status == TaskStatus.DONE:
        return _("Note on a finished task: %(title)s. %(note)s")
    if task.status == TaskStatus.DONE:
        return _("Task done: %(title)s. %(note)s")
    if task.status == TaskStatus.DROPPED:
        return _("Task cancelled: %(title)s. %(note)s")
    if task.status == previous_status:
        return _("Task assigned to %(to)s: %(title)s")
    if task.status == TaskStatus.UNDER_WAY:
        return _("Task started: %(title)s")
    return _("Task to do again: %(title)s. %(note)s")
