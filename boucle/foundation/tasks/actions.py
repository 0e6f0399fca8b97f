"""A task is made, begun, done with its evidence, dropped with a reason, taken up again, given to others, entrusted to
whoever has no account.

Each write locks the task, asks the rules, and leaves one step that nothing changes afterwards. Who comes second, from a
phone or by a double click, is told what became of the task, or finds it as they wanted it.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from django.db import IntegrityError, transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import events, registry, rules
from boucle.foundation.tasks.enums import Standing
from boucle.foundation.tasks.models import Entrusted, Step, Task
from boucle.foundation.territories.models import Territory

LONGEST = {"title": 160, "detail": 2000, "role": 60, "means": 300, "evidence": 1000, "reason": 500}


@dataclass(frozen=True)
class Draft:
    """What is to be done, by whom (a role, a person or both), by when (aware), and what it needs."""

    title: str
    role: str = ""
    owner: User | None = None
    due_at: datetime | None = None
    detail: str = ""  # Markdown
    means: str = ""
    origin: Contribution | None = None  # what it comes from: a section, a lesson, a proposal
    form_key: UUID | None = None
    is_rescue: bool = False


def make(*, territory: Territory, draft: Draft, by: User | None, situation: Situation | None = None) -> Task:
    """One task; the same form key again gives the one that is already there. `by` None: Boucle itself.

    Raises NotAllowed for whoever does not coordinate the territory, NotPossible without words or without anybody to do
    it."""
    made = find_by_form(draft.form_key)
    if made is not None:
        return made
    try:
        return make_many(territory=territory, drafts=[draft], by=by, situation=situation)[0]
    except IntegrityError:
        # Two sendings of the same form raced: the other one made the row.
        made = find_by_form(draft.form_key)
        if made is None:
            raise
        return made


def find_by_form(form_key: UUID | None) -> Task | None:
    return Task.objects.filter(form_key=form_key).first() if form_key else None


@transaction.atomic
def make_many(
    *, territory: Territory, drafts: Sequence[Draft], by: User | None, situation: Situation | None = None
) -> list[Task]:
    """Several at once, in as many queries as one."""
    if by is not None:
        rules.check_make(territory.pk, by)
    now = clock.now()
    tasks = [row_of(draft, territory, situation, by, now) for draft in drafts]
    made = Task.objects.bulk_create(tasks)
    Step.objects.bulk_create(first_step(task, by, now) for task in made)
    for task in made:
        registry.tell_listeners(task, by, 1)
    return made


def row_of(draft: Draft, place: Territory, situation: Situation | None, by: User | None, now: datetime) -> Task:
    title, role = write_line("title", draft.title), write_line("role", draft.role)
    if not title:
        raise NotPossible(_("Say in a few words what is to be done."))
    if not role and draft.owner is None:
        raise NotPossible(_("Say who does it: a person, or a role."))
    return Task(
        territory=place,
        situation=situation,
        origin=draft.origin,
        is_rescue=draft.is_rescue,
        title=title,
        detail=text.clean(draft.detail)[: LONGEST["detail"]],
        role=role,
        owner=draft.owner,
        means=write_line("means", draft.means),
        due_at=draft.due_at,
        form_key=draft.form_key,
        created_at=now,
        created_by=by,
    )


def first_step(task: Task, by: User | None, now: datetime) -> Step:
    return Step(task=task, number=1, target=task.standing, at=now, by=by, role=task.role, owner=task.owner)


@transaction.atomic
def begin(*, task: Task, by: User) -> Task:
    """Somebody is on it; said twice, nothing changes. Raises NotPossible once it is done or dropped."""
    locked = lock_task(task)
    rules.check_do(locked, by)
    rules.check_task_open(locked)
    if locked.standing == Standing.UNDER_WAY:
        return locked
    return move(locked, Standing.UNDER_WAY, by)


@transaction.atomic
def finish(*, task: Task, by: User, evidence: str = "") -> Task:
    """It is done. Ticked already, evidence that was missing is added; else nothing changes, whoever came first stays.

    Raises NotPossible once it is dropped."""
    locked = lock_task(task)
    rules.check_do(locked, by)
    shown = write_line("evidence", evidence)
    if locked.standing == Standing.DROPPED:
        raise NotPossible(rules.ended_sentence(locked))
    if locked.standing == Standing.DONE and shown in ("", locked.evidence):
        return locked
    locked.evidence = shown or locked.evidence
    if locked.standing == Standing.DONE:
        locked.save(update_fields=["evidence"])
        return note_step(locked, Standing.DONE, by, shown)
    locked.ended_at, locked.ended_by = clock.now(), by
    return move(locked, Standing.DONE, by, shown)


@transaction.atomic
def drop_task(*, task: Task, by: User, reason: str) -> Task:
    """Nobody will do it, and why. Dropped already, nothing changes. Raises NotPossible once it is done, or without a
    reason."""
    locked = lock_task(task)
    rules.check_drop(locked, by)
    if locked.standing == Standing.DROPPED:
        return locked
    rules.check_task_open(locked)
    locked.reason = write_line("reason", reason)
    if not locked.reason:
        raise NotPossible(_("Say why it is dropped."))
    locked.ended_at, locked.ended_by = clock.now(), by
    return move(locked, Standing.DROPPED, by, locked.reason)


@transaction.atomic
def reopen(*, task: Task, by: User) -> Task:
    """A tick taken back, a task taken up again; open already, nothing changes. What was said stays in its steps."""
    locked = lock_task(task)
    if locked.standing == Standing.DROPPED:
        rules.check_drop(locked, by)
    else:
        rules.check_do(locked, by)
    if locked.is_open:
        return locked
    if not locked.role and locked.owner is None:
        raise NotPossible(_("Say who does it: a person, or a role."))
    locked.ended_at, locked.ended_by, locked.reason, locked.evidence = None, None, "", ""
    return move(locked, Standing.TO_DO, by)


@transaction.atomic
def give(*, task: Task, by: User, to: User | None, role: str = "") -> Task:
    """From now on this person does it, or whoever fills this role. An empty role leaves the one that it has.

    Raises NotPossible when that leaves nobody, or once it is done or dropped."""
    locked = lock_task(task)
    rules.check_give(locked, by, to)
    rules.check_task_open(locked)
    kept = write_line("role", role) or locked.role
    if (locked.owner, locked.role) == (to, kept):
        return locked
    if not kept and to is None:
        raise NotPossible(_("Say who does it: a person, or a role."))
    locked.owner, locked.role = to, kept
    locked.save(update_fields=["owner", "role"])
    note_step(locked, Standing(locked.standing), by, "")
    registry.tell_listeners(locked, by, locked.steps.count())
    return locked


@transaction.atomic
def correct_task(*, task: Task, draft: Draft) -> Task:
    """Its words, its day and who does it, as what it comes from says them anew; one that is over stays as it was."""
    locked = lock_task(task)
    if not locked.is_open:
        return locked
    locked.title, locked.detail, locked.due_at = write_line("title", draft.title), draft.detail, draft.due_at
    locked.role, locked.owner = write_line("role", draft.role), draft.owner or locked.owner
    locked.save(update_fields=["title", "detail", "due_at", "role", "owner"])
    return locked


@transaction.atomic
def entrust(*, tasks: Sequence[Task], contact: Contact) -> None:
    """From now on the link of this person's letter answers for these tasks. Said twice, nothing changes."""
    now = clock.now()
    entrusteds = [Entrusted(task=task, contact=contact, at=now) for task in tasks]
    Entrusted.objects.bulk_create(entrusteds, ignore_conflicts=True)


@transaction.atomic
def answer_task(*, task: Task, contact: Contact, target: Standing, evidence: str = "") -> Task:
    """Whoever it was entrusted to is on it, or has done it. Somebody was first: it stays as they left it.

    Raises NotAllowed for a task that was not entrusted to them, NotPossible once it is dropped."""
    locked = lock_task(task)
    rules.check_entrusted(locked, contact)
    if locked.standing == Standing.DROPPED:
        raise NotPossible(rules.ended_sentence(locked))
    if locked.standing in (target, Standing.DONE):
        return locked
    shown = write_line("evidence", evidence)
    if target == Standing.DONE:
        locked.evidence, locked.ended_at = shown, clock.now()
    return move(locked, target, None, shown)


def lock_task(task: Task) -> Task:
    tasks = Task.objects.select_related("territory", "situation", "owner")
    return tasks.select_for_update(of=("self",)).get(pk=task.pk)


def move(task: Task, target: Standing, by: User | None, said: str = "") -> Task:
    source = Standing(task.standing)
    task.standing = target
    task.save(update_fields=["standing", "evidence", "reason", "ended_at", "ended_by"])
    if not task.is_open:
        events.task_ended.send(sender=None, task=task, user=by)
    return note_step(task, source, by, said)


def note_step(task: Task, source: Standing, by: User | None, said: str) -> Task:
    """The step that stays; its number follows the last one, while the row is held."""
    last = task.steps.order_by("-number").values_list("number", flat=True).first() or 0
    Step.objects.create(
        task=task,
        number=last + 1,
        source=source,
        target=task.standing,
        at=clock.now(),
        by=by,
        role=task.role,
        owner=task.owner,
        note=said,
    )
    return task


def write_line(name: str, value: str) -> str:
    return text.clean_line(value)[: LONGEST[name]]
