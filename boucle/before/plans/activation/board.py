"""An activation's board (tasks by role, and the fictional events of an exercise) and its statistics."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext_lazy, npgettext_lazy, pgettext_lazy

from boucle.before.plans.activation import queries
from boucle.before.plans.models import Activation, Inject, Played, Recipient
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle.registry import Fact
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import engine
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task

UNDO_PERIOD = timedelta(minutes=10)  # how long a finished task stays among the open ones


@dataclass(frozen=True)
class BoardRow:
    task: Task
    may_tick: bool
    unsent_email: OutgoingEmail | None  # an unsent email to the task's owner; set only until the task starts


@dataclass(frozen=True)
class Lane:
    role: str
    lines: list[BoardRow]
    tally: engine.TaskCounts


@dataclass(frozen=True)
class Board:
    lanes: list[Lane]  # the requested role, or all
    roles: list[str]
    tally: engine.TaskCounts  # counts for all roles together
    played: list[Played]  # injects played to these roles, newest first
    now: datetime


def find_activation(number: int) -> Activation | None:
    activations = Activation.objects.select_related("situation__territory", "scenario__plan__territory", "debrief")
    return activations.filter(pk=number).first()


def build_board(situation: Situation, user: User, *, is_staff: bool, is_partner: bool = False, role: str = "") -> Board:
    """Group an activation's tasks by role, in at most three queries. An unknown `role` gives an empty board."""
    now = clock.now()
    tasks = tasks_queries.list_situation_tasks(situation)
    groups = tasks_queries.group_by_role(
        tasks.filter(Q(origin__kind="section") | Q(owner=user)) if is_partner else tasks, now
    )
    wanted = text.fold(role)
    shown = [group for group in groups if not role or text.fold(group.role) == wanted]
    unsent = _find_unsent_emails(task for group in shown for task in group.tasks) if is_staff else {}
    return Board(
        lanes=[
            Lane(group.role, _build_rows(group.tasks, user, is_staff or is_partner, unsent), group.tally)
            for group in shown
        ],
        roles=[group.role for group in groups if group.role],
        tally=engine.count_tasks((task for group in groups for task in group.tasks), now),
        played=list_played(situation, role),
        now=now,
    )


def select_lanes(board: Board, own_roles: set[str], *, show: str = "") -> list[Lane]:
    """Keep the open, "finished" or "late" tasks. Order the lanes: open rescues, then `own_roles`, then late ones."""

    def is_shown(task: Task) -> bool:
        if show == "finished":
            return not task.is_open
        if show == "late":
            return engine.is_late(task, board.now)
        return task.is_open or task.ended_at is None or board.now - task.ended_at < UNDO_PERIOD

    def rank(lane: Lane) -> tuple[bool, bool, bool]:
        has_rescue = any(line.task.is_rescue and line.task.is_open for line in lane.lines)
        return not has_rescue, lane.role not in own_roles, not lane.tally.late_open

    lanes = (replace(lane, lines=[line for line in lane.lines if is_shown(line.task)]) for lane in board.lanes)
    return sorted((lane for lane in lanes if lane.lines), key=rank)


def _build_rows(rows: Iterable[Task], user: User, can_tick: bool, unsent: dict[int, OutgoingEmail]) -> list[BoardRow]:
    ordered = sorted(rows, key=lambda task: not task.is_open)
    return [
        BoardRow(task, task.owner_id == user.pk or (can_tick and task.role != ""), unsent.get(task.pk))
        for task in ordered
    ]


def _find_unsent_emails(rows: Iterable[Task]) -> dict[int, OutgoingEmail]:
    waiting = {(str(task.uid), task.owner_id): task.pk for task in rows if task.status == TaskStatus.TO_DO}
    emails = OutgoingEmail.objects.filter(
        template=Template.TASK_GIVEN, sent_at=None, user__in={key[1] for key in waiting}
    )
    return {waiting[key]: email for email in emails if (key := (email.dedupe.split(":")[1], email.user_id)) in waiting}


def find_unreached_roles(board: Board, recipients: list[Recipient]) -> set[str]:
    """Return the roles whose work is waiting for somebody who has not been reached.

    Such a role has a task that nobody owns or has started. Each of its holders is either not yet notified or needs a
    replacement.
    """
    rows = (line.task for lane in board.lanes for line in lane.lines)
    waiting = {task.role for task in rows if task.status == TaskStatus.TO_DO and task.owner_id is None}
    return waiting - {
        role for each in recipients if each.is_notified and not each.needs_replacement for role in each.roles
    }


@dataclass(frozen=True)
class RollCall:
    total: int
    available: int
    unavailable: int
    vacant: list[Recipient]  # unavailable people who have no available deputy

    @property
    def silent(self) -> int:
        return self.total - self.available - self.unavailable


def count_roll_call(recipients: list[Recipient]) -> RollCall:
    called = [each for each in recipients if each.call_at or each.reached_at]
    unavailable = [each for each in called if each.has_responded and not each.is_available]

    def is_vacant(recipient: Recipient) -> bool:
        deputies = [each for each in recipients if each.stands_in_for_id == recipient.pk and each.took_over_at]
        return recipient in unavailable and all(map(is_vacant, deputies))

    vacant = [each for each in unavailable if not each.took_over_at and is_vacant(each)]
    return RollCall(len(called), sum(each.is_available for each in called), len(unavailable), vacant)


def list_played(situation: Situation, role: str = "") -> list[Played]:
    played_injects = Played.objects.filter(activation__situation=situation).select_related("inject")
    if role:
        played_injects = played_injects.filter(Q(inject__role="") | Q(inject__role__iexact=role))
    return list(played_injects.order_by("-at", "-id"))


@dataclass(frozen=True)
class InjectCue:
    """An inject (a fictional event of an exercise) with its planned time, and its record once it has been played."""

    inject: Inject
    expected_at: datetime
    played: Played | None
    is_due: bool


def list_cues(activation: Activation, now: datetime) -> list[InjectCue]:
    played = {
        played_inject.inject_id: played_inject for played_inject in activation.played.select_related("inject", "by")
    }
    injects = {inject.pk: inject for inject in queries.list_injects(activation.scenario)} if activation.scenario else {}
    injects |= {played_inject.inject_id: played_inject.inject for played_inject in played.values()}
    cues = []
    for inject in sorted(injects.values(), key=lambda each: (each.minutes, each.pk)):
        timestamp = activation.started_at + timedelta(minutes=inject.minutes)
        cues.append(InjectCue(inject, timestamp, played.get(inject.pk), inject.pk not in played and timestamp <= now))
    return cues


@dataclass(frozen=True)
class ActivationStats:
    """Statistics of an activation. `first_minutes` is the time from its start to the first completed task."""

    tally: engine.TaskCounts
    first_minutes: int | None
    by_role: list[tuple[str, engine.TaskCounts]]
    played: int


def compute_stats(activation: Activation) -> ActivationStats:
    """Count an activation's tasks and injects in two queries.

    A task's lateness is judged at the end of the activation, or now if the activation is running.
    """
    rows = list(tasks_queries.list_situation_tasks(activation.situation))
    timestamp = activation.ended_at or clock.now()
    groups = tasks_queries.group_by_role(rows, timestamp)
    return ActivationStats(
        tally=engine.count_tasks(rows, timestamp),
        first_minutes=engine.minutes_to_first_done(rows, activation.started_at),
        by_role=[(group.role, group.tally) for group in groups],
        played=activation.played.count(),
    )


def list_facts(situation: Situation) -> list[Fact]:
    """Return the statistics of a situation's activation, each with a label, a unit and a link to the debrief."""
    activation = Activation.objects.filter(situation=situation).select_related("situation").first()
    if activation is None:
        return []
    stats = compute_stats(activation)
    page = reverse("plans:debrief", args=[activation.pk])
    tally = stats.tally
    minutes = npgettext_lazy("facts", "minute", "minutes", stats.first_minutes or 0)
    played = Fact(
        _("Injects played"),
        stats.played,
        ngettext_lazy("inject", "injects", stats.played),
        page,
    )
    return [
        _build_task_fact(_("Tasks of the activation"), tally.total, page),
        _build_task_fact(_("Done on time"), tally.on_time, page),
        _build_task_fact(_("Done late, or overdue at closing"), tally.late, page),
        _build_task_fact(pgettext_lazy("tasks", "Dropped"), tally.dropped, page),
        Fact(_("Time from activation to first completed task"), stats.first_minutes, minutes, page),
        *([played] if stats.played else []),  # exercises only
        *(
            _build_task_fact(_("Done on time: %(role)s") % {"role": role}, each.on_time, page)
            for role, each in stats.by_role
            if role
        ),
    ]


def _build_task_fact(label: Any, count: int, page: str) -> Fact:
    return Fact(label, count, npgettext_lazy("facts", "task", "tasks", count), page)
