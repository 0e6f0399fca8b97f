"""Decide whether a task is late, and count tasks by status, without database access."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Protocol

from boucle.foundation.tasks.enums import OPEN_STATUSES, TaskStatus

IMMEDIATE_GRACE = timedelta(minutes=10)  # time allowed for a task that is due immediately


class TaskLike(Protocol):
    @property
    def status(self) -> str: ...
    @property
    def created_at(self) -> datetime: ...
    @property
    def due_at(self) -> datetime | None: ...
    @property
    def ended_at(self) -> datetime | None: ...


@dataclass(frozen=True)
class TaskCounts:
    """The number of tasks in each status at a given time.

    `total` is the sum of `done`, `dropped`, `under_way` and `to_do`. `done` is split into `on_time` and `late_done`.
    `late_open` is the number of open tasks that are overdue. A task without a deadline is never late.
    """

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


def count_tasks(tasks: Iterable[TaskLike], now: datetime) -> TaskCounts:
    rows = list(tasks)
    done = [task for task in rows if task.status == TaskStatus.DONE]
    late = [task for task in done if is_past_deadline(task, task.ended_at)]
    return TaskCounts(
        total=len(rows),
        done=len(done),
        on_time=len(done) - len(late),
        late_done=len(late),
        late_open=sum(is_late(task, now) for task in rows),
        under_way=sum(task.status == TaskStatus.UNDER_WAY for task in rows),
        to_do=sum(task.status == TaskStatus.TO_DO for task in rows),
        dropped=sum(task.status == TaskStatus.DROPPED for task in rows),
    )


def is_late(task: TaskLike, now: datetime) -> bool:
    return task.status in OPEN_STATUSES and is_past_deadline(task, now)


def is_past_deadline(task: TaskLike, timestamp: datetime | None) -> bool:
    """Return whether the deadline has passed. A task that is due immediately gets ten minutes from its creation."""
    if task.due_at is None or timestamp is None:
        return False
    return timestamp > (task.created_at + IMMEDIATE_GRACE if is_immediate(task) else task.due_at)


def is_immediate(task: TaskLike) -> bool:
    """Return whether a task was due within ten minutes of its creation. Its deadline is shown as “at once”."""
    return task.due_at is not None and abs(task.due_at - task.created_at) < IMMEDIATE_GRACE


def minutes_to_first_done(tasks: Iterable[TaskLike], start: datetime) -> int | None:
    ended = [task.ended_at for task in tasks if task.status == TaskStatus.DONE and task.ended_at]
    return max(0, int((min(ended) - start).total_seconds() // 60)) if ended else None
