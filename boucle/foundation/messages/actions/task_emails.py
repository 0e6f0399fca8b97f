"""Email the assignees of a task, with or without an account."""

from collections.abc import Sequence
from typing import Any

from django.conf import settings
from django.urls import reverse
from django.utils import formats, timezone, translation

from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages.actions.enqueue import cancel_unsent, enqueue_email
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.tasks import engine, queries
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task


def notify_task_owner(*, task: Task, step: int, **kwargs: Any) -> OutgoingEmail:
    """Email a task's owner, once per `step` of the task's history. Reassigning the task therefore sends a new email."""
    path = reverse("tasks:task", args=[task.uid])
    return _enqueue_task_email(task, f"given:{task.uid}:{step}", {"private_path": path}, user=task.owner)


def notify_task_contact(
    *, task: Task, contact: Contact, update: str = "", quotes: Sequence[str] = ()
) -> OutgoingEmail | None:
    """Email a task to an assignee who has no account. Return None if they have no email address.

    The email is sent only once. To send it again after a change, pass a new `update`, such as a log entry's number.
    `quotes` are residents' messages to include.
    """
    if not contact.email:
        return None
    context = {"private_path": queries.build_contact_path(contact), "is_link": True, "quotes": list(quotes)}
    return _enqueue_task_email(
        task, f"given:{task.uid}:to:{contact.pk}{update and f':{update}'}", context, contact=contact
    )


def notify_task_ended(*, task: Task, user: User | None, **kwargs: Any) -> None:
    """Cancel unsent assignment emails and, if the task was dropped, notify its assignees."""
    cancel_unsent(prefix=f"given:{task.uid}:")
    if task.standing != TaskStatus.DROPPED or task.ended_at is None:
        return
    key, once = f"dropped:{task.uid}:{task.ended_at.timestamp()}", {"is_dropped": True, "reason_given": task.reason}
    for entrusted in task.entrusted.exclude(contact__email="").select_related("contact"):
        if _should_notify_of_drop(task, contact=entrusted.contact):
            link = {"private_path": queries.build_contact_path(entrusted.contact)}
            _enqueue_task_email(task, f"{key}:{entrusted.contact_id}", once | link, contact=entrusted.contact)
    if task.owner is not None and task.owner != user and _should_notify_of_drop(task, user=task.owner):
        link = {"private_path": reverse("tasks:task", args=[task.uid])}
        _enqueue_task_email(task, key, once | link, user=task.owner)


def _should_notify_of_drop(task: Task, **to: Any) -> bool:
    """Return whether to tell this recipient that the task was dropped.

    For a real task, always do, because it may have been assigned by phone. For an exercise, do so only if the recipient
    has been emailed since the exercise began.
    """
    if task.situation is None or task.situation.nature in PUBLIC_NATURES:
        return True
    return OutgoingEmail.objects.filter(sent_at__gte=task.situation.activated_at, **to).exists()


def _enqueue_task_email(task: Task, dedupe: str, extra: dict[str, Any], **to: Any) -> OutgoingEmail:
    """Queue an email about a task.

    The task's text may be confidential. It is therefore stored in the email's `once` field, which is erased after
    sending.
    """
    once = {
        **build_task_context(task),
        "place": task.territory.name,
        "where": task.place,
        "is_rescue": task.is_rescue,
        "detail": task.detail,
        "means": task.means,
        **extra,
    }
    return enqueue_email(template=Template.TASK_GIVEN, dedupe=dedupe, once=once, language=settings.LANGUAGE_CODE, **to)


def build_task_context(task: Task) -> dict[str, Any]:
    is_exercise = task.situation is not None and task.situation.nature not in PUBLIC_NATURES
    with translation.override(settings.LANGUAGE_CODE):
        due_at = timezone.localtime(task.due_at) if task.due_at else None
        due = f"{formats.date_format(due_at, 'j F')}, {formats.date_format(due_at, 'H:i')}" if due_at else ""
    return {
        "title": task.title,
        "role": task.role,
        "due": due,
        "is_at_once": engine.is_immediate(task),
        "is_trial": is_exercise,
    }
