"""The timed programme of a workshop."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from django.utils import timezone

from boucle.together.workshops.enums import StepType
from boucle.together.workshops.models import Step, Table
from boucle.together.workshops.steps.board import Board


@dataclass(frozen=True)
class Slot:
    """A step and its planned start, which is None until the workshop has a date."""

    step: Step
    starts_at: datetime | None
    is_new_day: bool
    tables: list[Table]

    @property
    def ends_at(self) -> datetime | None:
        return self.starts_at + timedelta(minutes=self.step.minutes) if self.starts_at else None


def list_slots(board: Board, table: Table | None = None) -> list[Slot]:
    start = board.workshop.held_at
    if table is not None:
        start = next(slot.starts_at for slot in list_slots(board) if slot.step.pk == table.breakout_id)
    slots: list[Slot] = []
    for step in board.list_steps(table.pk if table else None):
        if start and slots and step.settings.get("next_day"):
            morning = next((slot.starts_at for slot in reversed(slots) if slot.is_new_day), start)
            start = max(start, timezone.localtime(morning) + timedelta(days=1))
        start = step.starts_at or start
        previous = slots[-1].starts_at if slots else None
        is_new_day = bool(start and (previous is None or timezone.localdate(previous) != timezone.localdate(start)))
        slots.append(Slot(step, start, is_new_day, board.list_tables(step) if step.type == StepType.BREAKOUT else []))
        start = slots[-1].ends_at
    return slots
