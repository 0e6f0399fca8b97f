"""Save project sheets, each tracked as a task with an owner and a deadline."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.models import Task
from boucle.together.workshops import rules
from boucle.together.workshops.cards.actions import cards
from boucle.together.workshops.enums import StepType
from boucle.together.workshops.formats.projects import MAX_FIELD_LENGTH, PROJECT_FIELDS
from boucle.together.workshops.models import Card, Step


@dataclass(frozen=True)
class Project:
    """The content of a project sheet. `carrier` names who is responsible, and `owner` is the account to email."""

    title: str
    lines: Mapping[str, str]
    carrier: str
    due_at: datetime | None
    owner: User | None = None


@transaction.atomic
def save_project(
    *,
    step: Step,
    user: User,
    project: Project,
    origin: Card | None,
    card: Card | None = None,
    form_key: UUID | None = None,
) -> Card:
    """Create or update a project sheet. If it names someone responsible, also create or update its task."""
    rules.check_facilitate(step.workshop, user)
    rules.check_accepts_input(step)
    if step.way != StepType.PROJECT:
        raise NotAllowedError(_("This step has no project sheets."))
    if card is None:
        card = cards.create_card(step=step, text=project.title, origins=[origin] if origin else (), form_key=form_key)
    card.text = cards.clean_card_text(project.title)
    card.project = {
        line.name: text.clean(project.lines.get(line.name, ""))[:MAX_FIELD_LENGTH]
        for line in PROJECT_FIELDS
        if project.lines.get(line.name, "").strip()
    }
    if project.carrier.strip():
        card.task = _create_or_update_task(card, step, project)
    card.save(update_fields=["text", "project", "task"])
    cards.broadcast_card(card)
    return card


def _create_or_update_task(card: Card, step: Step, project: Project) -> Task:
    """Create or update the task as the system, because the facilitator need not be a coordinator."""
    workshop = step.workshop.contribution
    draft = tasks_actions.TaskDraft(
        title=card.text[:160],
        role=project.carrier,
        owner=project.owner,
        due_at=project.due_at,
        detail=_format_task_detail(card),
        origin=workshop,
    )
    if card.task is not None:
        return tasks_actions.update_task(task=card.task, draft=draft)
    return tasks_actions.create_task(territory=workshop.territory, draft=draft, by=None, situation=workshop.situation)


def _format_task_detail(card: Card) -> str:
    lines = [f"**{line.label}** {card.project[line.name]}" for line in PROJECT_FIELDS if line.name in card.project]
    return "\n\n".join(lines)[:2000]
