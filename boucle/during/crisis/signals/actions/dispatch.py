"""Create tasks from a signal (a reported event), and pass information between the signal and the assignees."""

from datetime import timedelta
from typing import Any
from uuid import uuid5

from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.during.cases.engine import EMERGENCIES
from boucle.during.cases.models import Case
from boucle.during.crisis import actions, events
from boucle.during.crisis.enums import MessageCategory, Origin, Priority, Urgency
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Signal
from boucle.during.crisis.signals import queries
from boucle.during.crisis.signals.actions import attention, ingest
from boucle.during.crisis.teams.actions import tasks
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task

URGENT_DELAY = timedelta(minutes=30)
DELAY = timedelta(hours=4)


def build_task_draft(signal: Signal, title: str, role: str) -> tasks_actions.TaskDraft:
    is_rescue = signal.urgency == Urgency.HIGH or _may_need_rescue(signal)
    due_at = clock.now() + (URGENT_DELAY if is_rescue else DELAY)
    return tasks_actions.TaskDraft(title=title, role=role, detail=signal.place, due_at=due_at, is_rescue=is_rescue)


def _may_need_rescue(signal: Signal) -> bool:
    """Return whether one of a signal's people is in an emergency, or has words that may describe a danger."""
    cases = queries.select_cases(signal).values("pk")
    rows = Case.objects.filter(Q(pk__in=cases) | Q(merged_into__in=cases))
    is_feared = Q(needs__urgent_since__isnull=False) | Q(updates__is_unread=True, updates__is_flagged=True)
    return rows.filter(Q(status__in=EMERGENCIES) | is_feared).exists()


def create_task(*, signal: Signal, user: User, title: str, role: str) -> Task:
    """Create a task from a signal. Email a link to the people who hold the task's role in a plan's directory."""
    situation = signal.room.situation
    draft = build_task_draft(signal, title, role)
    task = tasks_actions.create_task(territory=situation.territory, draft=draft, by=user, situation=situation)
    signal.tasks.add(task)
    tasks.notify_role(room=signal.room, task=task)
    return task


def notify_address_change(*, signal: Signal, former: str) -> None:
    """Pass a signal's corrected address on to its people and its teams. `former` is the old address."""
    if signal.place and signal.place != former:
        events.signal_moved.send(Signal, moved=signal, former=former)
        notify_assignees_of_move(signal=signal, former=former)


def notify_assignees_of_move(*, signal: Signal, former: str) -> None:
    """A team may already be on its way to the former address."""
    text = _("Address corrected: %(new)s (before: %(old)s).") % {"new": signal.place, "old": former or "?"}
    for task in signal.tasks.open():
        entry = entries.create_entry(
            room=signal.room,
            draft=entries.EntryDraft(
                f"{task.title}. {text}", recipient=task.role, priority=Priority.URGENT, signal=signal
            ),
        )
        task.detail = text
        task.save(update_fields=["detail"])
        tasks.notify_assignees(task=task, text=entry.text, update=str(entry.number))


def ingest_task_note(*, task: Task, note: str, user: User | None = None, **kwargs: Any) -> None:
    """Ingest a task note that the detector flags as a possible danger, even if the situation is closed.

    The message is added to the task's open signal, if there is one.
    """
    assert task.situation is not None
    own = task.signals.filter(room=task.situation.pk, ended_at=None, merged_into=None)
    draft = ingest.MessageDraft(
        text=f"{note}\n({task.title}, {task.owner or task.role})",
        origin=Origin.FIELD,
        external_id=f"task:{uuid5(task.uid, note)}",  # a phone on a bad network may send the same note twice
        place=task.signals.values_list("place", flat=True).first() or "",
        own_words=note,
        category=MessageCategory.REQUEST,
        entered_by=user,
        signal_id=own.values_list("pk", flat=True).first(),
    )
    ingest.ingest_messages(room=actions.get_or_create_room(task.situation), drafts=[draft])


def ingest_rescue_outcome(*, task: Task, user: User | None, note: str, **kwargs: Any) -> None:
    """Add a field team's closing note on a rescue task to the task's signals, as an unread message.

    Staff must read the note, because "done" may mean that nobody was found. Their phones ring only if they do not.
    """
    if not task.is_rescue or task.status != TaskStatus.DONE:
        return
    for signal in task.signals.filter(ended_at=None, merged_into=None).select_related("room__situation__territory"):
        attention.wait_for_check(signal)
        if not note or user is not None:
            continue
        draft = ingest.MessageDraft(
            text=f"{note}\n({task.role})",
            origin=Origin.FIELD,
            external_id=f"task:{uuid5(task.uid, note)}",  # as in `ingest_task_note`, so that it is stored once
            signal_id=signal.pk,
        )
        ingest.ingest_messages(room=signal.room, drafts=[draft])
