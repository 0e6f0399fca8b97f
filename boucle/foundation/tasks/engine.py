"""Counts over tasks: pure, on plain values."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Protocol

from boucle.foundation.tasks.enums import OPEN, Standing

AT_ONCE = timedelta(minutes=10)  # to do what is due at the moment when it is asked


class Counted(Protocol):
    """What is read of a task; moments are aware."""

    @property
    def standing(self) -> str: ...
    @property
    def created_at(self) -> datetime: ...
    @property
    def due_at(self) -> datetime | None: ...
    @property
    def ended_at(self) -> datetime | None: ...


@dataclass(frozen=True)
class Tally:
    """How tasks stand at a moment. `total` is done + dropped + under_way + to_do.

    `on_time`: done by the moment when they were due. `late_done`: done after it. `late_open`: neither done nor dropped,
    and past it. A task without a deadline is never late."""

    total: int = 0
    done: int = 0
    on_time: int = 0
    late_done: int = 0
    late_open: int = 0
    under_way: int = 0
    to_do: int = 0
    dropped: int = 0

    @property
    def open(self) -> int:
        return self.to_do + self.under_way

    @property
    def late(self) -> int:
        return self.late_done + self.late_open

    def share(self, count: int) -> float:
        """From 0 to 1; 0 where there is nothing."""
        return count / self.total if self.total else 0.0


def tally(tasks: Iterable[Counted], now: datetime) -> Tally:
    rows = list(tasks)
    done = [task for task in rows if task.standing == Standing.DONE]
    late = [task for task in done if is_after(task, task.ended_at)]
    return Tally(
        total=len(rows),
        done=len(done),
        on_time=len(done) - len(late),
        late_done=len(late),
        late_open=sum(is_late(task, now) for task in rows),
        under_way=sum(task.standing == Standing.UNDER_WAY for task in rows),
        to_do=sum(task.standing == Standing.TO_DO for task in rows),
        dropped=sum(task.standing == Standing.DROPPED for task in rows),
    )


def is_late(task: Counted, now: datetime) -> bool:
    """Still open past the moment when it was due."""
    return task.standing in OPEN and is_after(task, now)


def is_after(task: Counted, moment: datetime | None) -> bool:
    """Whether a moment is past its deadline. “At once” is no deadline that somebody could keep: it leaves ten minutes
    from when the task was made."""
    if task.due_at is None or moment is None:
        return False
    return moment > (task.created_at + AT_ONCE if is_at_once(task) else task.due_at)


def is_at_once(task: Counted) -> bool:
    """Due about when it was asked: people are told “at once”, no hour."""
    return task.due_at is not None and abs(task.due_at - task.created_at) < AT_ONCE


def minutes_to_first(tasks: Iterable[Counted], start: datetime) -> int | None:
    """Whole minutes from a start to the first task that was done; None where none was."""
    moments = [task.ended_at for task in tasks if task.standing == Standing.DONE and task.ended_at]
    return max(0, int((min(moments) - start).total_seconds() // 60)) if moments else None
