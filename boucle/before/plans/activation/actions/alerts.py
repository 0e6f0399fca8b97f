"""Notify the crisis staff and the people listed in a plan when it is activated."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Any

from django.conf import settings
from django.db import transaction
from django.urls import reverse
from django.utils import formats, timezone

from boucle.before.plans.activation.actions import call_out
from boucle.before.plans.activation.recipients import (
    ListedPerson,
    find_own_plan,
    list_crisis_staff,
    list_mayors,
    list_people,
    list_town_people,
    map_partners,
    select_bystanders,
)
from boucle.before.plans.models import Activation, Measure, Plan, Recipient
from boucle.before.plans.sections.command_posts import find_meeting_place
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_gettext, site_language
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import ErrorType, Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.server.queries import mail_server
from boucle.foundation.situations.enums import PUBLIC_NATURES, Nature
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.queries import select_granting_ids

MAX_TASKS_PER_EMAIL = 30
MeasureTasks = Sequence[tuple[Measure, Task]]


@transaction.atomic
def alert_people(*, activation: Activation, measures: Sequence[Measure], measure_tasks: MeasureTasks, by: User) -> None:
    """Create the activation's recipients, email each of them once, and start the SMS call-out.

    `measures` includes standing duties: a role that has no task is still called out. If a scenario joins a running
    crisis, those who were already called keep their answer, and are only emailed the new tasks.
    """
    territory = activation.situation.territory
    email_context = _build_email_context(activation)
    plan = activation.plan or find_own_plan(territory)
    called = list(activation.recipients.select_related("user", "contact"))
    recipients, listed = _create_recipients(activation, plan, measures, by, called)
    call_out.arrange_deputies([each for each in listed if each[1] not in called], at=activation.started_at)
    call_out.carry_over_answers(activation, [each for each in recipients if each not in called])
    own_tasks = {
        recipient.pk: [task for measure, task in measure_tasks if person.is_responsible_for(measure)]
        for person, recipient in listed
    }
    for recipient in recipients:
        if recipient.user is None:
            recipient.email = _assign_and_alert(recipient, email_context, own_tasks.get(recipient.pk, []))
        elif recipient.user != by:
            if recipient.contact and recipient.contact.email.casefold() not in ("", recipient.user.email.casefold()):
                # Also email the directory's address: the person may read either mailbox.
                _assign_and_alert(recipient, email_context, own_tasks.get(recipient.pk, []))
            pages = {"private_path": reverse("plans:board", args=[activation.pk])}
            pages |= {"pack_path": reverse("plans:documents", args=[plan.slug])} if plan else {}
            recipient.email = _send_alert(
                recipient, email_context, [task for _measure, task in measure_tasks], pages, to=recipient.user
            )
    Recipient.objects.bulk_update(recipients, ["email", "call_at", "stands_in_for", "answer", "arrives_at", "roles"])
    call_out.advance_call_out(activation)
    if mail_server.is_unconfigured():  # tell staff at once whom to phone, without waiting for the emails to fail
        emails = OutgoingEmail.objects.filter(dedupe__startswith=f"activated:{activation.pk}:", sent_at=None)
        emails.update(error_type=ErrorType.CONNECTION)


def _create_recipients(
    activation: Activation, plan: Plan | None, measures: Sequence[Measure], by: User, called: list[Recipient]
) -> tuple[list[Recipient], list[tuple[ListedPerson, Recipient]]]:
    """Create one recipient per person, unless they are among those already `called`.

    Return the list of all recipients, and a list of (person, recipient) pairs for the plan's contacts.
    """
    territory = activation.situation.territory
    call_at = None if activation.situation.nature == Nature.PLANNED else max(activation.started_at, clock.now())
    bystanders = set(select_bystanders(plan.place_ids if plan else [territory.pk]))
    members: dict[int | None, Recipient] = {
        user.pk: Recipient(activation=activation, user=user, call_at=None if user in bystanders else call_at)
        for user in list_crisis_staff(plan, territory)
    }
    members[by.pk] = Recipient(activation=activation, user=by, reached_at=clock.now(), reached_by=by)
    listed = []
    for person in list_people(plan) if activation.plan and plan else list_town_people(territory):
        roles = sorted({measure.role for measure in measures if person.is_responsible_for(measure)})
        if person.account_id in members or person.email or roles or person.is_on_call_list or person.stands_in_for_id:
            recipient = members.pop(person.account_id, None) or Recipient(activation=activation)
            recipient.contact = person.contact
            recipient.function = person.function
            recipient.service_phone = person.service_phone
            recipient.roles = roles
            if (roles or person.is_on_call_list) and recipient.user != by:
                recipient.call_at = call_at
            listed.append((person, recipient))
    others = _add_partners(activation, plan, members, call_at) if plan and plan.place_ids[1:] else members.values()
    listed = [(person, _reuse(recipient, called)) for person, recipient in listed]
    everybody = [*(each for _person, each in listed), *(_reuse(each, called) for each in others)]
    Recipient.objects.bulk_create([each for each in everybody if each.pk is None])
    return everybody, listed


def _reuse(recipient: Recipient, called: list[Recipient]) -> Recipient:
    """Return the row of the same person if they were already called, with their new roles, or else `recipient`."""
    for each in called:
        has_same_account = recipient.user_id is not None and each.user_id == recipient.user_id
        if has_same_account or (recipient.contact_id is not None and each.contact_id == recipient.contact_id):
            each.roles = sorted({*each.roles, *recipient.roles})
            each.call_at = each.call_at or (None if each.stands_in_for_id else recipient.call_at)
            return each
    return recipient


def _add_partners(
    activation: Activation, plan: Plan, members: dict[int | None, Recipient], call_at: datetime | None
) -> list[Recipient]:
    """Add the mayors to the members, and keep only the communes that the crisis concerns."""
    partners = map_partners(plan, [each.user for each in members.values() if each.user and not each.reached_at])
    called = {user.pk: (members.pop(user.pk), town) for user, town in partners.items()}
    mayors = []
    for role in list_mayors(plan):
        assert role.contact is not None
        account_id = role.contact.holder.account_id or 0
        if account_id != activation.started_by_id:
            recipient, _town = called.pop(account_id, (Recipient(activation=activation, call_at=call_at), role.town))
            recipient.contact = role.contact
            recipient.function = fit(Recipient, "function", f"{role.function}, {role.town.name}")
            mayors.append((recipient, role.town))
    concerned = set(activation.situation.communes.all())
    kept = [(each, town) for each, town in (*mayors, *called.values()) if not concerned or town in concerned]
    naming = set(select_granting_ids([plan.territory_id], GroupAccess.NAMES))
    for recipient, town in kept:
        recipient.hides_name = town.pk not in naming
        if recipient.hides_name and not recipient.function:
            recipient.function = site_gettext("Crisis team, %(town)s") % {"town": town.name}
    return [*members.values(), *(each for each, _town in kept)]


def _assign_and_alert(
    recipient: Recipient, email_context: dict[str, Any], own_tasks: list[Task]
) -> OutgoingEmail | None:
    """Give `own_tasks` to the recipient's directory contact, and email that contact. Return the email, if any."""
    contact = recipient.contact
    plan = recipient.activation.plan
    if contact is None:
        return None
    tasks_actions.assign_to_contact(tasks=own_tasks, contact=contact)
    if not contact.email:
        return None
    public_path = reverse("plans:plan", args=[plan.slug]) if plan and plan.is_public else "/"
    once = {"private_path": tasks_queries.build_contact_path(contact) if own_tasks else public_path, "is_link": True}
    return _send_alert(recipient, email_context, own_tasks, once, to=contact)


def _build_email_context(activation: Activation) -> dict[str, Any]:
    situation = activation.situation
    plan = activation.plan
    with site_language():
        start = timezone.localtime(activation.started_at)
        day = f"{formats.date_format(start, 'DATE_FORMAT')}, {formats.date_format(start, 'H:i')}"
    return {
        "plan": plan.name if plan else "",
        "situation": situation.name,
        "place": situation.territory.name,
        "meeting_place": find_meeting_place(activation),
        "start": day,
        "is_trial": situation.nature not in PUBLIC_NATURES,
    }


def _send_alert(
    recipient: Recipient, context: dict[str, Any], own_tasks: Iterable[Task], once: dict[str, Any], to: User | Contact
) -> OutgoingEmail | None:
    """Queue the activation email for one recipient.

    `context` holds the template's public values. `once` holds its private values, which are erased after sending. Task
    details are added to the private values, because they may be staff-only.
    """
    task_lines = [messages_actions.build_task_context(task) for task in own_tasks]
    kind = "user" if isinstance(to, User) else "contact"
    if recipient.call_at and not recipient.answer:
        once = {**once, "answer_path": call_out.build_answer_path(recipient)}
    is_second = recipient.email_id is not None
    notified = messages_actions.notify(
        to=[to],
        key=f"activated:{recipient.activation_id}:{kind}:{to.pk}" + (":scenario" if is_second else ""),
        email=messages_actions.Email(
            template=Template.PLAN_ACTIVATED,
            context={**context, "territory_id": recipient.activation.situation.territory_id},
            once={"tasks": task_lines[:MAX_TASKS_PER_EMAIL], "more": len(task_lines[MAX_TASKS_PER_EMAIL:]), **once},
            language=settings.LANGUAGE_CODE,
            is_key_personal=True,
        ),
    )
    return next(iter(notified.emails), None)
