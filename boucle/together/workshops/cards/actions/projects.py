"""Save project sheets, which several people may edit at once. A confirmed project gets a task."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, time
from uuid import UUID

from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import formatting, text
from boucle.foundation.core.columns import fit
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.models import Task
from boucle.together.workshops import rules
from boucle.together.workshops.cards import projects
from boucle.together.workshops.cards.actions import cards, wording
from boucle.together.workshops.engine import merge
from boucle.together.workshops.enums import StepType
from boucle.together.workshops.formats.projects import PROJECT_FIELDS
from boucle.together.workshops.models import Card, Participant, Step
from boucle.together.workshops.steps.actions import base, verdicts
from boucle.together.workshops.steps.board import load_board

DUE_TIME = time(18)


@dataclass(frozen=True)
class SheetEdit:
    """One person's edit of a project sheet (a card with a project's details).

    `fields` has the submitted values, and `seen` the values that the form showed before the edit. `card` is the sheet
    to edit, an earlier card to start a sheet from, or None for a blank sheet.
    """

    fields: Mapping[str, str]  # title, carrier, due_on (ISO 8601) and the PROJECT_FIELDS
    seen: Mapping[str, str] = field(default_factory=dict)
    card: Card | None = None
    form_key: UUID | None = None


@transaction.atomic
def draft_project(*, step: Step, participant: Participant, edit: SheetEdit) -> Card:
    """Save a participant's edit of a project sheet. Only `confirm_project` creates a task."""
    locked = base.lock_step(step)
    rules.check_accepts_input(locked)
    return _save_project_sheet(locked, edit, participant)


@transaction.atomic
def confirm_project(*, step: Step, user: User, edit: SheetEdit, owner: User | None = None) -> Card:
    """Save a facilitator's edit, and create or update the project's task. `owner` is the account to remind."""
    locked = base.lock_step(step)
    rules.check_facilitate(locked.workshop, user)
    card = _save_project_sheet(locked, edit, None)
    workshop = locked.workshop.contribution
    due_on = card.project.get("due_on")
    lines = [f"**{line.label}** {card.project[line.name]}" for line in PROJECT_FIELDS if line.name in card.project]
    draft = tasks_actions.TaskDraft(
        title=fit(Task, "title", card.text),
        role=fit(Task, "role", card.project.get("carrier", "")),
        owner=owner,
        due_at=timezone.make_aware(datetime.combine(datetime.fromisoformat(due_on), DUE_TIME)) if due_on else None,
        detail=verdicts.prepend_verdict("\n\n".join(lines), load_board(locked.workshop).verdicts.get(card.pk)),
        origin=workshop,
    )
    if card.task is not None:
        tasks_actions.update_task(task=card.task, draft=draft)
    else:  # as the system, because a facilitator need not be a coordinator
        card.task = tasks_actions.create_task(
            territory=workshop.territory, draft=draft, by=None, situation=workshop.situation
        )
        card.save(update_fields=["task"])
    return card


def _save_project_sheet(step: Step, edit: SheetEdit, author: Participant | None) -> Card:
    rules.check_step_type(step, StepType.PROJECT)
    card = _find_sheet(step, edit.card)
    if card is None:
        about = edit.card or (step.table.topic if step.table else None)
        card = cards.insert_card(step, edit.fields["title"], cards.Place(about=about), author, edit.form_key)
    fields = projects.get_fields(card)
    replaced = ""
    for name, value in edit.fields.items():
        current = fields.get(name, "")
        edited = text.clean(value)
        seen = text.clean(edit.seen.get(name, current))
        if name == "due_on":
            fields[name] = current if edited == seen else edited
            replaced = current if current not in (seen, fields[name]) else ""
        else:
            fields[name] = merge.merge_text(seen, current, edited, " / " if name in ("title", "carrier") else "\n")
    if replaced:  # somebody else saved another deadline meanwhile: keep it as a note
        note = _("Other deadline proposed: %(day)s.") % {
            "day": formatting.format_date(datetime.fromisoformat(replaced))
        }
        fields["timed"] = f"{fields.get('timed', '')}\n{note}".strip()
    title = cards.clean_card_text(fields.pop("title"))
    wording.reword(card, title, {name: value for name, value in fields.items() if value})
    cards.broadcast_card(card)
    return card


def _find_sheet(step: Step, card: Card | None) -> Card | None:
    """Return `card` if it is a sheet of this step, or else the sheet that was started from `card`, or None."""
    if card is None:
        return None
    sheets = step.cards.select_related("task")
    return (
        sheets.filter(pk=card.pk) if card.step_id == step.pk else sheets.filter(origins=card, is_aside=False)
    ).first()
