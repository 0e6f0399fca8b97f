"""Create, assign, start, finish, drop and reopen tasks, and add evidence to them.

A change of status or assignee locks the task, checks the rules and appends a `Step` to its history. Repeating a change
does nothing, and a conflicting change raises NotAllowedError.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from django.db import IntegrityError, transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, form_keys, text
from boucle.foundation.core.attachments import Attachment
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import events, rules
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Entrusted, Step, Task
from boucle.foundation.territories.models import Territory

MAX_EVIDENCE_FILES = 20
MAX_LENGTHS = {"title": 160, "detail": 2000, "role": 60, "means": 300, "place": 200, "evidence": 1000, "reason": 500}


@dataclass(frozen=True)
class TaskDraft:
    """The input for creating a task. It needs a role, an owner or both. `due_at` must be timezone-aware."""

    title: str
    role: str = ""
    owner: User | None = None
    due_at: datetime | None = None
    detail: str = ""  # Markdown
    means: str = ""
    origin: Contribution | None = None  # a section, lesson or proposal
    form_key: UUID | None = None
    is_rescue: bool = False
    place: str = ""
    point: tuple[float, float] | None = None  # latitude, longitude


def create_task(*, territory: Territory, draft: TaskDraft, by: User | None, situation: Situation | None = None) -> Task:
    """Create a task. A repeated `form_key` in the draft returns the task that it first created.

    `by` must coordinate the territory, or operate in it for a situation's task. None is the system.
    """
    created = form_keys.find_replay(Task, draft.form_key)
    if created is not None:
        return created
    try:
        return create_tasks(territory=territory, drafts=[draft], by=by, situation=situation)[0]
    except IntegrityError:
        # A concurrent submission of the same form created the row.
        created = form_keys.find_replay(Task, draft.form_key)
        if created is None:
            raise
        return created


@transaction.atomic
def create_tasks(
    *, territory: Territory, drafts: Sequence[TaskDraft], by: User | None, situation: Situation | None = None
) -> list[Task]:
    if by is not None:
        rules.check_create(territory.pk, by, is_in_crisis=situation is not None)
    now = clock.now()
    tasks = [_build_task(draft, territory, situation, by, now) for draft in drafts]
    created = Task.objects.bulk_create(tasks)
    Step.objects.bulk_create(
        Step(task=task, number=1, target=task.status, at=now, by=by, role=task.role, owner=task.owner)
        for task in created
    )
    for task in created:
        _send_task_assigned(task, by, 1)
    return created


def _build_task(
    draft: TaskDraft, place: Territory, situation: Situation | None, by: User | None, now: datetime
) -> Task:
    title = _clean_field("title", draft.title)
    role = _clean_field("role", draft.role)
    if not title:
        raise NotAllowedError(_("Enter the action to take."))
    if not role and draft.owner is None:
        raise NotAllowedError(_("Select an owner: a person or a role."))
    return Task(
        territory=place,
        situation=situation,
        origin=draft.origin,
        is_rescue=draft.is_rescue,
        title=title,
        detail=text.clean(draft.detail)[: MAX_LENGTHS["detail"]],
        role=role,
        owner=draft.owner,
        means=_clean_field("means", draft.means),
        place=_clean_field("place", draft.place),
        lat=draft.point[0] if draft.point else None,
        lon=draft.point[1] if draft.point else None,
        due_at=draft.due_at,
        form_key=draft.form_key,
        created_at=now,
        created_by=by,
    )


@transaction.atomic
def start_task(*, task: Task, by: User, note: str = "") -> Task:
    locked = _lock_task(task)
    rules.check_perform(locked, by)
    rules.check_task_open(locked)
    if locked.status == TaskStatus.UNDER_WAY and not note:
        return locked
    return _set_status(locked, TaskStatus.UNDER_WAY, by, _clean_field("evidence", note))


@transaction.atomic
def finish_task(*, task: Task, by: User, evidence: str = "") -> Task:
    """Mark a task as done. If it is already done, only update its evidence. Raise NotAllowedError if it was dropped."""
    locked = _lock_task(task)
    rules.check_perform(locked, by)
    cleaned_evidence = _clean_field("evidence", evidence)
    if locked.status == TaskStatus.DROPPED:
        raise NotAllowedError(rules.get_ended_message(locked))
    if locked.status == TaskStatus.DONE and cleaned_evidence in ("", locked.evidence):
        return locked
    if locked.status == TaskStatus.DONE:
        return _amend_evidence(locked, by, cleaned_evidence)
    locked.evidence = cleaned_evidence or locked.evidence
    locked.ended_at = _get_action_time(locked)
    locked.ended_by = by
    return _set_status(locked, TaskStatus.DONE, by, cleaned_evidence)


@transaction.atomic
def end_as_settled(*, task: Task, by: User | None, evidence: str) -> None:
    """Finish a task whose purpose was met some other way. The caller has checked who may say so."""
    locked = _lock_task(task)
    if locked.is_open:
        locked.evidence, locked.ended_at, locked.ended_by = evidence, _get_action_time(locked), by
        _set_status(locked, TaskStatus.DONE, by, evidence)


def _amend_evidence(task: Task, by: User, evidence: str) -> Task:
    """Add evidence to a finished task.

    - If `by` finished the task, replace the old evidence.
    - If somebody else finished the task, append to the old evidence.
    - If a newer note was saved while this evidence was queued offline, add the evidence only to the task's history.
    """
    is_outdated = task.evidence and task.steps.filter(at__gt=_get_action_time(task)).exclude(note="").exists()
    if not is_outdated:
        if task.ended_by != by and evidence in task.evidence:
            return task
        added = " ; ".join(filter(None, [task.evidence, f"{evidence} ({by})"]))
        task.evidence = _clean_field("evidence", evidence if task.ended_by == by else added)
        task.save(update_fields=["evidence"])
    return _append_step(task, TaskStatus.DONE, by, evidence)


@transaction.atomic
def add_evidence(*, task: Task, evidence: str) -> None:
    """Append to the evidence of an open task, without changing its status."""
    locked = _lock_task(task)
    if locked.is_open and evidence not in locked.evidence:
        locked.evidence = _clean_field("evidence", " ; ".join(filter(None, [locked.evidence, evidence])))
        locked.save(update_fields=["evidence"])


@transaction.atomic
def drop_task(*, task: Task, by: User, reason: str) -> Task:
    """Drop a task, with a required reason; idempotent. Fail if it is done."""
    locked = _lock_task(task)
    rules.check_drop(locked, by)
    if locked.status == TaskStatus.DROPPED:
        return locked
    rules.check_task_open(locked)
    locked.reason = _clean_field("reason", reason)
    if not locked.reason:
        raise NotAllowedError(_("Enter a reason for dropping it."))
    locked.ended_at = _get_action_time(locked)
    locked.ended_by = by
    locked.evidence = ""
    return _set_status(locked, TaskStatus.DROPPED, by, locked.reason)


@transaction.atomic
def reopen_task(*, task: Task, by: User) -> Task:
    """Reopen an ended task; its evidence and reason remain in the steps."""
    locked = _lock_task(task)
    if locked.status == TaskStatus.DROPPED:
        rules.check_drop(locked, by)
    else:
        rules.check_perform(locked, by)
    if locked.is_open:
        return locked
    if not locked.role and locked.owner is None:
        raise NotAllowedError(_("Select an owner: a person or a role."))
    locked.ended_at = None
    locked.ended_by = None
    locked.reason = ""
    locked.evidence = ""
    return _set_status(locked, TaskStatus.TO_DO, by)


@transaction.atomic
def assign_task(*, task: Task, by: User, to: User | None, role: str = "", note: str = "") -> Task:
    """Assign an open task to the user `to`, or only to a role if `to` is None. An empty `role` keeps the old role."""
    locked = _lock_task(task)
    rules.check_assign(locked, by, to)
    rules.check_task_open(locked)
    new_role = _clean_field("role", role) or locked.role
    if (locked.owner, locked.role) == (to, new_role) and not locked.is_refused:
        return locked
    if not new_role and to is None:
        raise NotAllowedError(_("Select an owner: a person or a role."))
    locked.owner = to
    locked.role = new_role
    locked.is_refused = False
    locked.save(update_fields=["owner", "role", "is_refused"])
    _append_step(locked, TaskStatus(locked.status), by, _clean_field("evidence", note))
    _send_task_assigned(locked, by, locked.steps.count())
    return locked


@transaction.atomic
def reassign_refused(*, task: Task, draft: TaskDraft, by: User) -> Task:
    """Reassign a task that its assignee could not do, using the draft's role, title and deadline.

    If the role changes, the contacts who were assigned to the task are removed from it.
    """
    locked = _lock_task(task)
    rules.check_task_open(locked)
    role = _clean_field("role", draft.role)
    if text.fold(role) != text.fold(locked.role):
        locked.entrusted.all().delete()
    locked.title = _clean_field("title", draft.title)
    locked.role = role
    locked.due_at = draft.due_at
    locked.owner, locked.is_refused, locked.form_key = None, False, draft.form_key or locked.form_key
    locked.save(update_fields=["title", "role", "due_at", "owner", "is_refused", "form_key"])
    return _append_step(locked, TaskStatus(locked.status), by, "")


@transaction.atomic
def update_task(*, task: Task, draft: TaskDraft) -> Task:
    """Update a task's texts, deadline and assignee from a draft. A task that has ended is left unchanged."""
    locked = _lock_task(task)
    if not locked.is_open:
        return locked
    locked.title = _clean_field("title", draft.title)
    locked.detail = draft.detail
    locked.due_at = draft.due_at
    locked.role, locked.owner = _clean_field("role", draft.role), draft.owner or locked.owner
    locked.save(update_fields=["title", "detail", "due_at", "role", "owner"])
    return locked


def set_detail(*, task: Task, detail: str) -> None:
    """Change an open task's description, and nothing else."""
    Task.objects.open().filter(pk=task.pk).update(detail=detail)


@transaction.atomic
def assign_to_contact(*, tasks: Sequence[Task], contact: Contact) -> None:
    """Let a contact without an account respond to these tasks by private link; idempotent."""
    now = clock.now()
    assignments = [Entrusted(task=task, contact=contact, at=now) for task in tasks]
    Entrusted.objects.bulk_create(assignments, ignore_conflicts=True)


@transaction.atomic
def update_status_as_contact(*, task: Task, contact: Contact | None, target: TaskStatus, evidence: str = "") -> Task:
    """Start or finish a task on behalf of an assigned contact, or of its team if `contact` is None.

    If the task is done or already has the status `target`, only add `evidence` to the task's history.
    """
    locked = _lock_task(task)
    rules.check_assigned_contact(locked, contact)
    if locked.status == TaskStatus.DROPPED:
        raise NotAllowedError(rules.get_ended_message(locked))
    cleaned_evidence = _clean_field("evidence", evidence)
    if locked.status in (target, TaskStatus.DONE):
        is_new = cleaned_evidence and not locked.steps.filter(note=cleaned_evidence).exists()
        return _append_step(locked, TaskStatus(locked.status), None, cleaned_evidence) if is_new else locked
    if target == TaskStatus.DONE:
        locked.evidence, locked.ended_at = cleaned_evidence or locked.evidence, _get_action_time(locked)
    return _set_status(locked, target, None, cleaned_evidence)


@transaction.atomic
def report_failure(*, task: Task, contact: Contact | None, note: str) -> Task:
    """Record that a contact cannot do a task, and reset it to "to do". In a crisis, also alert the crisis room."""
    locked = _lock_task(task)
    rules.check_assigned_contact(locked, contact)
    rules.check_task_open(locked)
    note = _clean_field("evidence", f"{_('The task could not be done.')} {note}")
    if locked.situation is not None:
        events.danger_noted.send(sender=None, task=locked, note=note)
    is_repeated = locked.is_refused and locked.steps.filter(note=note).exists()
    return locked if is_repeated else _set_status(locked, TaskStatus.TO_DO, None, note, is_refused=True)


@transaction.atomic
def attach_evidence(*, task: Task, by: User, files: Sequence[Attachment]) -> None:
    """Attach files to a task, open or ended. A file that it already has is skipped."""
    locked = _lock_task(task)
    rules.check_perform(locked, by)
    if not files:
        raise NotAllowedError(_("Choose a file."))
    new = [each for each in files if not locked.files.filter(name=each.name, content=each.content).exists()]
    if locked.files.count() + len(new) > MAX_EVIDENCE_FILES:
        raise NotAllowedError(_("A task can have at most %(limit)d files.") % {"limit": MAX_EVIDENCE_FILES})
    for each in new:
        locked.files.create(name=each.name, type=each.type, content=each.content, at=clock.now(), by=by)


def check_unchanged(*, task: Task, by: User, seen: str) -> None:
    """Lock the task, and raise TaskChangedError if somebody other than `by` has changed it.

    `seen` is the `Task.version` that the user's page showed.
    """
    locked = _lock_task(task)
    last = locked.steps.select_related("by").order_by("-number").first()
    if locked.version != seen and last is not None and last.by != by:
        message = _("%(who)s changed this task meanwhile. It is now: %(status)s, %(owner)s.")
        owner = locked.owner or locked.role
        status = TaskStatus(locked.status).label
        raise rules.TaskChangedError(message % {"who": last.by or _("The team"), "status": status, "owner": owner})


def _lock_task(task: Task) -> Task:
    tasks = Task.objects.select_related("territory", "situation", "owner")
    return tasks.select_for_update(of=("self",)).get(pk=task.pk)


def _set_status(task: Task, target: TaskStatus, by: User | None, note: str = "", *, is_refused: bool = False) -> Task:
    source = TaskStatus(task.status)
    task.status = target
    task.is_refused = is_refused
    task.save(update_fields=["status", "is_refused", "evidence", "reason", "ended_at", "ended_by"])
    if not task.is_open:
        events.task_ended.send(sender=None, task=task, user=by)
    return _append_step(task, source, by, note)


def _append_step(task: Task, source: TaskStatus, by: User | None, note: str) -> Task:
    # The caller holds the row lock.
    last = task.steps.order_by("-number").values_list("number", flat=True).first() or 0
    Step.objects.create(
        task=task,
        number=last + 1,
        source=source,
        target=task.status,
        at=_get_action_time(task),
        by=by,
        role=task.role,
        owner=task.owner,
        note=note,
    )
    events.task_changed.send(sender=None, task=task, source=source, user=by, note=note)
    return task


def _get_action_time(task: Task) -> datetime:
    return max(clock.acted_at(), min(task.created_at, clock.now()))


def _clean_field(name: str, value: str) -> str:
    return text.clean_line(value)[: MAX_LENGTHS[name]]


def _send_task_assigned(task: Task, by: User | None, step: int) -> None:
    if task.owner is not None and task.owner != by:
        events.task_assigned.send(Task, task=task, step=step)


def forward_alarming_note(*, task: Task, note: str, by: User | None = None) -> bool:
    """Forward a task's note to the crisis room if it suggests danger, and return whether it was forwarded.

    A team in the field may report an emergency in a note, because it often has no other form open.
    """
    note = text.clean(note)
    is_alarming = bool(note) and task.situation is not None and detector.may_be_in_danger(note)
    if is_alarming:
        events.danger_noted.send(sender=None, task=task, note=note, user=by)
    return is_alarming
