"""Notify the assignees of a task, with or without an account."""

from collections.abc import Sequence
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import formatting
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages.actions.notifier import Email, cancel_notifications, notify
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import engine, queries
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task


def notify_task_owner(*, task: Task, step: int, **kwargs: Any) -> None:
    """Notify a task's owner, once per `step` of the task's history. Reassigning the task therefore notifies again."""
    if task.owner is not None:
        _notify(task, task.owner, f"given:{task.uid}:{step}", format_assignment(task, task.place), {})


def notify_task_contact(
    *, task: Task, contact: Contact, text: str = "", update: str = "", quotes: Sequence[str] = ()
) -> None:
    """Send a task to an assignee who has no account. `text` is the SMS; without it, there is only an email.

    It is sent only once. To send it again after a change, pass a new `update`, such as a log entry's number. `quotes`
    are residents' messages to include in the email.
    """
    _notify(task, contact, f"given:{task.uid}:{update}", text, {"is_link": True, "quotes": list(quotes)})


def notify_task_ended(*, task: Task, user: User | None, **kwargs: Any) -> None:
    """Cancel unsent assignments and, if the task was dropped, notify its assignees."""
    cancel_notifications(prefix=f"given:{task.uid}:")
    if task.status != TaskStatus.DROPPED or task.ended_at is None:
        return
    key = f"dropped:{task.uid}:{task.ended_at.timestamp():.0f}"
    once = {"is_dropped": True, "reason_given": task.reason}
    with site_language():
        text = _("Task cancelled: %(title)s. %(note)s") % {"title": task.title, "note": task.reason}
    for contact in Contact.objects.filter(entrusted__task=task):
        if not contact.email or _should_notify_of_drop(task, contact=contact):
            _notify(task, contact, key, text, once)
    if task.owner is not None and task.owner != user and _should_notify_of_drop(task, user=task.owner):
        _notify(task, task.owner, key, text, once)


def format_assignment(task: Task, place: str) -> str:
    with site_language():
        template = _("URGENT task: %(title)s") if task.is_rescue else _("New task: %(title)s")
    return template % {"title": f"{task.title} ({place})" if place else task.title}


def _should_notify_of_drop(task: Task, **to: Any) -> bool:
    """Return whether to tell this recipient that the task was dropped.

    For a real task, always do, because it may have been assigned by phone. For an exercise, do so only if the recipient
    has been emailed since the exercise began.
    """
    if task.situation is None or task.situation.nature in PUBLIC_NATURES:
        return True
    return OutgoingEmail.objects.filter(sent_at__gte=task.situation.activated_at, **to).exists()


def _notify(task: Task, to: User | Contact, key: str, text: str, extra: dict[str, Any]) -> None:
    """Only a rescue wakes its assignee, and only a task of a situation goes by SMS."""
    path = queries.build_contact_path(to) if isinstance(to, Contact) else reverse("tasks:task", args=[task.uid])
    once = {  # erased after sending, because the task's text may be confidential
        **build_task_context(task),
        "place": task.territory.name,
        "where": task.place,
        "is_rescue": task.is_rescue,
        "detail": task.detail,
        "means": task.means,
        "private_path": path,
        **extra,
    }
    if task.situation is not None and task.origin_id is None:  # unlike a plan's action, it may quote a resident
        once["neutral_title"] = task.situation.name
    running = Situation.objects.running().filter(territory=task.territory_id)
    if text and task.situation is not None and running.exclude(pk=task.situation.pk).exists():
        text = f"{task.situation.name}. {text}"
    with site_language():
        notify(
            to=[to],
            key=key,
            territory=task.territory,
            situation=task.situation,
            text=text if task.situation else "",
            path=path,
            email=Email(template=Template.TASK_GIVEN, once=once),
            is_urgent=task.is_rescue,
        )


def build_task_context(task: Task) -> dict[str, Any]:
    is_exercise = task.situation is not None and task.situation.nature not in PUBLIC_NATURES
    with site_language():
        due_at = task.due_at
        due = f"{formatting.format_short_date(due_at)}, {formatting.format_compact_time(due_at)}" if due_at else ""
    return {
        "title": task.title,
        "role": task.role,
        "due": due,
        "is_at_once": engine.is_immediate(task),
        "is_trial": is_exercise,
    }
