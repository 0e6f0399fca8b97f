"""Propose a task, and write an accepted one into the plan's measures, action cards and scenarios."""

from collections.abc import Callable
from dataclasses import asdict, replace
from typing import Any
from uuid import UUID

from django.db import transaction
from django.db.models import F
from django.utils.translation import gettext as _

from boucle.before.plans import rules
from boucle.before.plans.activation.actions.scenarios import lock_plan
from boucle.before.plans.cards import engine as cards_engine
from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.enums import NoteResolution
from boucle.before.plans.models import Card, Measure, Note, Plan, Section
from boucle.before.plans.notes import actions as notes_actions
from boucle.before.plans.notes.tasks import queries
from boucle.before.plans.notes.tasks.queries import PlannedTask
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.town.records.actions import editing as entries_editing
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError


class StaleTaskError(NotAllowedError):
    status = 409


@transaction.atomic
def propose_task(
    *,
    plan: Plan,
    user: User,
    source: Contribution,
    task: PlannedTask,
    measure: Measure | None = None,
    seen: str | None = None,
    accept: bool = False,
    form_key: UUID | None = None,
    on_created: Callable[[Contribution], object] | None = None,
) -> Note:
    """Propose a new task, or `task` in place of `measure`. Idempotent on `form_key`.

    With `accept`, a coordinator applies it at once; `seen` is then as in `accept_task`.
    """
    if not rules.is_staff(plan, user, Right.OPERATE):
        raise ForbiddenError(_("This part of the plan is for its crisis staff."))
    section = measure.section if measure else queries.choose_section(plan, task)
    if section is None:
        raise NotAllowedError(_("This plan’s sections have no tasks yet: add some first."))
    former = asdict(queries.read_task(measure)) if measure else None
    note = notes_actions.propose_to_staff(
        section=section,
        user=user,
        source=source,
        proposed=task.title,
        form_key=form_key,
        on_created=on_created,
        fields={"task": asdict(task), "former_task": former, "measure": measure},
    )
    if note.resolution == NoteResolution.WAITING and note.task == former:
        raise NotAllowedError(_("The task is unchanged: make your change in it."))
    return accept_task(note=note, user=user, task=task, seen=seen) if accept else note


@transaction.atomic
def accept_task(*, note: Note, user: User, task: PlannedTask, seen: str | None = None) -> Note:
    """Write `task`, the coordinator's final wording, into the plan. Running crises keep their tasks.

    `seen` is the `get_version` that the form showed. If the task to change has left the plan, `task` is added.
    """
    plan = note.section.plan
    rules.check_manage(plan, user)  # scenarios are the coordinators' own
    lock_plan(plan)
    locked = notes_actions.lock_note(note, user, None)
    if locked.resolution == NoteResolution.TAKEN:  # duplicate submission
        return locked
    old = queries.find_changed_measure(locked)
    if seen not in (None, queries.get_version(old)):
        raise StaleTaskError(_("This task has changed since you opened this page. Check it, then apply again."))
    locked.former_task = asdict(queries.read_task(old)) if old else None
    measure = _save_measure(old, task, user, queries.choose_section(plan, task) or locked.section)
    _set_scenarios(measure, task.scenarios)
    locked.measure = measure
    locked.task = asdict(queries.read_task(measure))
    return notes_actions.mark_taken(locked, user, measure.section)


def _save_measure(old: Measure | None, task: PlannedTask, user: User, home: Section) -> Measure:
    """`home` is the section of a task that is new, or that leaves the action card of its former role."""
    # The plan's spelling of the role, and its discipline, decide who is called and whose pack prints the task.
    peer = queries.find_role_measure(home.plan, task.role)
    task = replace(task, role=peer.role if peer else task.role)
    discipline = peer.discipline if peer else ""
    if old and old.role == task.role:
        discipline = old.discipline
    fields: dict[str, Any] = {"title": task.title, "role": task.role, "minutes": task.minutes, "moment": task.moment}
    if old and old.card is None:
        return sections_actions.update_measure(measure=old, user=user, discipline=discipline, **fields)
    if old and old.card:
        if old.role == task.role:
            _replace_step(old.card, old.position, [_format_step(old, task)], user)
            return old.card.measures.get(position=old.position)
        _replace_step(old.card, old.position, [], user)
    return sections_actions.add_measure(section=home, user=user, discipline=discipline, **fields)


def _format_step(old: Measure, task: PlannedTask) -> str:
    # A long step's title is cut short; its detail has the whole text.
    text = old.detail if old.detail and task.title == old.title else task.title
    return cards_engine.format_step(text, task.minutes, task.moment)


def _replace_step(card: Card, position: int, lines: list[str], user: User) -> None:
    steps = [*card.steps[: position - 1], *lines, *card.steps[position:]]
    entries_editing.update_entry(
        entry_set=SectionEntries(card.section), entry=card, user=user, fields={"steps": steps}, seen=card.version
    )


def _set_scenarios(measure: Measure, chosen: list[int]) -> None:
    scenarios = measure.section.plan.scenarios
    changed = set(chosen) ^ set(measure.scenarios.values_list("pk", flat=True))
    measure.scenarios.set(scenarios.filter(pk__in=chosen))
    # A scenario's form that was opened earlier must not untick the task in silence.
    scenarios.filter(pk__in=changed).update(version=F("version") + 1)
