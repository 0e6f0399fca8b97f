"""Notify the crisis staff and the people listed in a plan when it is activated."""

from collections.abc import Iterable, Sequence
from typing import Any

from django.conf import settings
from django.db import transaction
from django.urls import reverse
from django.utils import formats, timezone, translation

from boucle.before.plans.activation.recipients import list_crisis_staff, list_people
from boucle.before.plans.models import Activation, Measure, Recipient
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.tasks.models import Task

MAX_TASKS_PER_EMAIL = 30
MeasureTasks = Sequence[tuple[Measure, Task]]


@transaction.atomic
def alert_people(*, activation: Activation, measure_tasks: MeasureTasks, by: User) -> None:
    """Email each person once, and record everybody who must be reached, with or without an address."""
    plan, email_context = activation.scenario.plan, _build_email_context(activation)
    pages = {
        "private_path": reverse("plans:board", args=[activation.pk]),
        "pack_path": reverse("plans:papers", args=[plan.slug]),
    }
    members = {by.email.casefold(): Recipient(activation=activation, user=by, reached_at=clock.now(), reached_by=by)}
    for user in list_crisis_staff(plan):
        if user != by:
            email = _send_alert(activation, email_context, [task for _measure, task in measure_tasks], pages, user=user)
            members[user.email.casefold()] = Recipient(activation=activation, user=user, email=email)
    listed = []
    for person in list_people(plan):
        own_tasks = [task for measure, task in measure_tasks if person.is_responsible_for(measure)]
        if not (person.email or own_tasks or person.is_on_call_list):
            continue
        recipient = members.pop(person.email, None) or Recipient(activation=activation)
        recipient.contact, recipient.function = person.contact, person.function
        recipient.service_phone, recipient.roles = person.service_phone, sorted({task.role for task in own_tasks})
        if recipient.user is None and person.contact and person.email:
            recipient.email = _assign_and_alert(activation, email_context, person.contact, own_tasks)
        listed.append(recipient)
    Recipient.objects.bulk_create([*listed, *members.values()])


def _assign_and_alert(
    activation: Activation, email_context: dict[str, Any], contact: Contact, own_tasks: list[Task]
) -> OutgoingEmail:
    tasks_actions.assign_to_contact(tasks=own_tasks, contact=contact)
    path = (
        tasks_queries.build_contact_path(contact)
        if own_tasks
        else (
            reverse("plans:plan", args=[activation.scenario.plan.slug]) if activation.scenario.plan.is_public else "/"
        )
    )
    once: dict[str, Any] = {"private_path": path, "is_link": True}
    return _send_alert(activation, email_context, own_tasks, once, contact=contact)


def _build_email_context(activation: Activation) -> dict[str, Any]:
    situation, plan = activation.situation, activation.scenario.plan
    with translation.override(settings.LANGUAGE_CODE):
        start = timezone.localtime(activation.started_at)
        day = f"{formats.date_format(start, 'DATE_FORMAT')}, {formats.date_format(start, 'H:i')}"
    return {
        "plan": plan.name,
        "situation": situation.name,
        "place": plan.territory.name,
        "start": day,
        "is_trial": situation.nature not in PUBLIC_NATURES,
    }


def _send_alert(
    activation: Activation, context: dict[str, Any], own_tasks: Iterable[Task], once: dict[str, Any], **to: Any
) -> OutgoingEmail:
    """Task details go in `once`, which is erased after sending, because they may be staff-only."""
    task_lines = [messages_actions.build_task_context(task) for task in own_tasks]
    (recipient_key,) = (f"{kind}:{row.pk}" for kind, row in to.items())
    return messages_actions.enqueue_email(
        template=Template.PLAN_ACTIVATED,
        dedupe=f"activated:{activation.pk}:{recipient_key}",
        context=context,
        once={"tasks": task_lines[:MAX_TASKS_PER_EMAIL], "more": len(task_lines[MAX_TASKS_PER_EMAIL:]), **once},
        language=settings.LANGUAGE_CODE,
        **to,
    )
