"""Log entries written for events of the packages below."""

from typing import Any

from django.utils.translation import gettext as _

from boucle.during.watch import actions
from boucle.during.watch.enums import Priority
from boucle.during.watch.log.actions import entries
from boucle.during.watch.models import Signal
from boucle.foundation.accounts.models import User
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task


def log_danger(*, situation: Situation | None, summary: str, **kwargs: Any) -> None:
    if situation is not None and not situation.is_closed:
        entries.create_entry(
            room=actions.get_or_create_room(situation), draft=entries.EntryDraft(summary, priority=Priority.URGENT)
        )


def log_task_end(*, task: Task, user: User | None, **kwargs: Any) -> None:
    """Log the end of a task that was created from a signal, since its creation was logged too."""
    for signal in Signal.objects.filter(tasks=task, merged_into=None).select_related("room"):
        is_done = task.standing == TaskStatus.DONE
        text = _("Task done: %(title)s. %(note)s") if is_done else _("Task cancelled: %(title)s. %(note)s")
        text %= {"title": task.title, "note": task.evidence if is_done else task.reason}
        entries.create_entry(
            room=signal.room, draft=entries.EntryDraft(text, sender=str(user or task.role), signal=signal)
        )
