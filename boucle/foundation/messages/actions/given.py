"""A task that is given is told at once, to a member or to whoever has no account."""

from typing import Any

from django.conf import settings
from django.urls import reverse
from django.utils import formats, timezone, translation

from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages.actions.send import cancel_unsent, send
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import Letter
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.tasks import engine, queries
from boucle.foundation.tasks.enums import Standing
from boucle.foundation.tasks.models import Task


def tell_owner(task: Task, by: User | None, step: int) -> Letter:
    """Registered with the tasks. `step`: the one that gave it; given back later, it is told again."""
    path = reverse("tasks:task", args=[task.uid])
    return write_given_letter(task, f"given:{task.uid}:{step}", {"private_path": path}, user=task.owner)


def tell_entrusted(*, task: Task, contact: Contact, update: str = "") -> Letter | None:
    """None when there is no address to write to. `update` names a change that is worth a new email."""
    if not contact.email:
        return None
    context = {"private_path": queries.make_answer_link(contact), "is_link": True}
    return write_given_letter(
        task, f"given:{task.uid}:to:{contact.pk}{update and f':{update}'}", context, contact=contact
    )


def notify_task_ended(*, task: Task, user: User | None, **kwargs: Any) -> None:
    """Withdraw the instruction if it has not left, and stop whoever may be carrying out a dropped task."""
    cancel_unsent(prefix=f"given:{task.uid}:")
    if task.standing != Standing.DROPPED or task.ended_at is None:
        return
    key, once = f"dropped:{task.uid}:{task.ended_at.timestamp()}", {"is_dropped": True, "reason_given": task.reason}
    for entrusted in task.entrusted.exclude(contact__email="").select_related("contact"):
        link = {"private_path": queries.make_answer_link(entrusted.contact)}
        write_given_letter(task, f"{key}:{entrusted.contact_id}", once | link, contact=entrusted.contact)
    if task.owner is not None and task.owner != user:
        link = {"private_path": reverse("tasks:task", args=[task.uid])}
        write_given_letter(task, key, once | link, user=task.owner)


def write_given_letter(task: Task, dedupe: str, known: dict[str, Any], **to: Any) -> Letter:
    """Its words leave the table with it: they may be of the crisis staff only."""
    once = {**task_words(task), "place": task.territory.name, "detail": task.detail, "means": task.means, **known}
    return send(template=Template.TASK_GIVEN, dedupe=dedupe, once=once, language=settings.LANGUAGE_CODE, **to)


def task_words(task: Task) -> dict[str, Any]:
    """What a letter says of a task: its title, whose it is, by when, and whether all of it is an exercise."""
    is_trial = task.situation is not None and task.situation.nature not in PUBLIC_NATURES
    with translation.override(settings.LANGUAGE_CODE):
        moment = timezone.localtime(task.due_at) if task.due_at else None
        due = f"{formats.date_format(moment, 'j F')}, {formats.date_format(moment, 'H:i')}" if moment else ""
    return {
        "title": task.title,
        "role": task.role,
        "due": due,
        "is_at_once": engine.is_at_once(task),
        "is_trial": is_trial,
    }
