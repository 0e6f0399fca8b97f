"""Add or reassign a crisis's tasks, and notify the assignees by email or SMS."""

from dataclasses import replace
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans.activation.recipients import find_role_contacts
from boucle.during.crisis import actions
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Room
from boucle.during.crisis.teams import queries
from boucle.during.crisis.teams.actions import teams
from boucle.foundation.accounts.models import User
from boucle.foundation.core import form_keys
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.core.text import fold
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.enums import OPEN_STATUSES
from boucle.foundation.tasks.models import Task


@transaction.atomic
def add_task(*, room: Room, user: User, draft: tasks_actions.TaskDraft, role: str = "") -> Task:
    """Create a task, log it and notify the holders of `draft.role`. Idempotent on the draft's `form_key`.

    If a team has declined the same task, that task is reassigned instead. `role` is the user's own role, for the log.
    """
    room = actions.lock_room(room)
    situation = room.situation
    if replay := form_keys.find_replay(Task, draft.form_key):
        return replay
    if situation.is_closed:
        raise NotAllowedError(_("This situation is closed."))
    draft = replace(draft, role=queries.match_role(room, draft.role))
    refused = (each for each in situation.tasks.open().filter(is_refused=True) if fold(each.title) == fold(draft.title))
    if same := next((each for each in refused if draft.place in ("", each.place)), None):
        return reassign_task(room=room, task=same, draft=draft, user=user)
    task = tasks_actions.create_task(territory=situation.territory, draft=draft, by=user, situation=situation)
    text = site_gettext("Task assigned: %(title)s") % {
        "title": f"{task.title} ({task.place})" if task.place else task.title
    }
    entries.create_entry(room=room, draft=entries.EntryDraft(text, recipient=task.role), user=user, role=role)
    notify_role(room=room, task=task)
    return task


def reassign_task(*, room: Room, task: Task, draft: tasks_actions.TaskDraft, user: User) -> Task:
    """Reassign a task that its team declined, and notify the new team."""
    task = tasks_actions.reassign_refused(task=task, draft=draft, by=user)
    notify_role(room=room, task=task, update=f"step{task.steps.count()}")
    return task


def notify_role(*, room: Room, task: Task, update: str = "") -> None:
    """Assign the task to the town's contacts who hold its role and to the team of that name, and notify them.

    A name that nobody in the town or the room holds is a new team, which can be handed its link.
    """
    contacts = find_role_contacts(task.role, room.situation.territory)
    is_held = contacts or fold(task.role) in map(fold, room.roles)
    if task.role and (not is_held or queries.find_team(room.situation, task.role)):
        contacts += queries.select_contacts(teams.get_or_create_team(situation=room.situation, name=task.role))
    for contact in contacts:
        tasks_actions.assign_to_contact(tasks=[task], contact=contact)
    place = task.place or task.signals.values_list("place", flat=True).first() or ""
    notify_assignees(task=task, text=messages_actions.format_assignment(task, place), update=update)


def notify_reopening(*, task: Task, source: str, **kwargs: Any) -> None:
    if task.is_open and source not in OPEN_STATUSES and task.situation_id:
        text = _("Task to do again: %(title)s. %(note)s") % {"title": task.title, "note": ""}
        notify_assignees(task=task, text=text.strip(), update=f"step{task.steps.count()}")


def cancel_unsent_if_refused(*, task: Task, **kwargs: Any) -> None:
    if task.is_refused:
        messages_actions.cancel_notifications(prefix=f"given:{task.uid}:")


def notify_assignees(*, task: Task, text: str, update: str) -> None:
    """Notify the task's assignees who have no account, once per `update`."""
    quotes = queries.list_task_messages(task)
    for contact in Contact.objects.filter(entrusted__task=task):
        messages_actions.notify_task_contact(task=task, contact=contact, text=text, update=update, quotes=quotes)
