"""Remind owners of their overdue tasks, in one email a day."""

from collections import defaultdict
from typing import Any

from django.conf import settings
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, formatting
from boucle.foundation.core.languages import site_language
from boucle.foundation.messages.actions.enqueue import enqueue_email
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.tasks import queries
from boucle.foundation.tasks.models import Task

EARLIEST_HOUR = 7  # so that no reminder wakes anybody
MAX_LISTED_TASKS = 20


def remind_overdue_tasks() -> int:
    """Queue a reminder for each owner not yet reminded today; return how many. Runs hourly."""
    if timezone.localtime(clock.now()).hour < EARLIEST_HOUR:
        return 0
    tasks_by_owner: defaultdict[User, list[Task]] = defaultdict(list)
    for task in queries.list_overdue_tasks().filter(owner__is_active=True):
        if task.owner is not None:
            tasks_by_owner[task.owner].append(task)
    day = clock.today().isoformat()
    reminded = set(
        OutgoingEmail.objects.filter(dedupe__in=[_build_dedupe_key(user, day) for user in tasks_by_owner]).values_list(
            "dedupe", flat=True
        )
    )
    to_remind = {user: tasks for user, tasks in tasks_by_owner.items() if _build_dedupe_key(user, day) not in reminded}
    for user, tasks in to_remind.items():
        _enqueue_reminder(user, tasks, day)
    return len(to_remind)


def _build_dedupe_key(user: User, day: str) -> str:
    return f"late_tasks:{user.pk}:{day}"


@transaction.atomic
def _enqueue_reminder(user: User, tasks: list[Task], day: str) -> OutgoingEmail:
    """Queue an email that reminds a user of their overdue tasks.

    Task titles may be confidential, so they go in the email's `once` field, which is erased after sending.
    """
    listed = [_serialize_task(task) for task in tasks[:MAX_LISTED_TASKS]]
    return enqueue_email(
        template=Template.LATE_TASKS,
        dedupe=_build_dedupe_key(user, day),
        user=user,
        context={"more": len(tasks) - len(listed), "path": reverse("tasks:mine")},
        once={"tasks": listed},
        language=settings.LANGUAGE_CODE,
    )


def _serialize_task(task: Task) -> dict[str, Any]:
    assert task.due_at is not None
    is_exercise = task.situation is not None and task.situation.nature not in PUBLIC_NATURES
    with site_language():
        day = formatting.format_date(task.due_at)
    return {"title": task.title, "day": day, "is_trial": is_exercise}
