"""The board of an activation: every role on one page, its injects, and what was counted."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext_lazy, npgettext_lazy, pgettext_lazy

from boucle.before.plans.activation import scenarios
from boucle.before.plans.models import Activation, Inject, Played, Recipient
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle.registry import Fact
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import Letter
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import engine
from boucle.foundation.tasks import queries as tasks
from boucle.foundation.tasks.enums import Standing
from boucle.foundation.tasks.models import Task


@dataclass(frozen=True)
class BoardLine:
    task: Task
    may_tick: bool
    unsent_email: Letter | None  # to its owner, until they start it


@dataclass(frozen=True)
class Lane:
    """A role and its tasks: late ones first, then those due first; ended ones last."""

    role: str
    lines: list[BoardLine]
    tally: engine.Tally


@dataclass(frozen=True)
class Board:
    lanes: list[Lane]  # of the role that was asked for; all of them without
    roles: list[str]
    tally: engine.Tally  # of all roles
    by_role: list[tuple[str, engine.Tally]]  # of all roles
    played: list[Played]  # what these roles were told, last first
    now: datetime


def find_activation(number: int) -> Activation | None:
    activations = Activation.objects.select_related("situation__territory", "scenario__plan__territory", "debrief")
    return activations.filter(pk=number).first()


def build_board(activation: Activation, user: User, *, is_staff: bool, role: str = "") -> Board:
    """Three queries at most. A role that is not there shows nothing: the address says what was asked."""
    now = clock.now()
    groups = tasks.grouped(tasks.of_situation(activation.situation), now)
    wanted = text.fold(role)
    shown = [group for group in groups if not role or text.fold(group.role) == wanted]
    unsent = _find_unsent_emails(task for group in shown for task in group.tasks) if is_staff else {}
    return Board(
        lanes=[Lane(group.role, make_lines(group.tasks, user, is_staff, unsent), group.tally) for group in shown],
        roles=[group.role for group in groups if group.role],
        tally=engine.tally((task for group in groups for task in group.tasks), now),
        by_role=[(group.role, group.tally) for group in groups],
        played=list_played(activation, role),
        now=now,
    )


def make_lines(rows: Iterable[Task], user: User, is_staff: bool, unsent: dict[int, Letter]) -> list[BoardLine]:
    ordered = sorted(rows, key=lambda task: not task.is_open)
    return [
        BoardLine(task, task.owner_id == user.pk or (is_staff and task.role != ""), unsent.get(task.pk))
        for task in ordered
    ]


def _find_unsent_emails(rows: Iterable[Task]) -> dict[int, Letter]:
    waiting = {(str(task.uid), task.owner_id): task.pk for task in rows if task.standing == Standing.TO_DO}
    emails = Letter.objects.filter(template=Template.TASK_GIVEN, sent_at=None, user__in={key[1] for key in waiting})
    return {waiting[key]: email for email in emails if (key := (email.dedupe.split(":")[1], email.user_id)) in waiting}


def list_unreached_roles(board: Board, recipients: list[Recipient]) -> set[str]:
    """Roles with a task that nobody has taken or started, and of which nobody is known to be notified."""
    rows = (line.task for lane in board.lanes for line in lane.lines)
    waiting = {task.role for task in rows if task.standing == Standing.TO_DO and task.owner_id is None}
    return waiting - {role for each in recipients if each.is_notified for role in each.roles}


def list_played(activation: Activation, role: str = "") -> list[Played]:
    """Only what was played; for a role, what was told to it and to everybody."""
    played_injects = Played.objects.filter(activation=activation).select_related("inject")
    if role:
        played_injects = played_injects.filter(Q(inject__role="") | Q(inject__role__iexact=role))
    return list(played_injects.order_by("-at", "-id"))


@dataclass(frozen=True)
class InjectCue:
    """An inject for whoever runs the exercise: when it is expected, and what became of it."""

    inject: Inject
    expected_at: datetime
    played: Played | None
    is_due: bool


def list_cues(activation: Activation, now: datetime) -> list[InjectCue]:
    """Those that can be played and those that were, in order; two queries."""
    played = {
        played_inject.inject_id: played_inject for played_inject in activation.played.select_related("inject", "by")
    }
    injects = {inject.pk: inject for inject in scenarios.list_injects(activation.scenario)}
    injects |= {played_inject.inject_id: played_inject.inject for played_inject in played.values()}
    inject_cues = []
    for inject in sorted(injects.values(), key=lambda each: (each.minutes, each.pk)):
        moment = activation.started_at + timedelta(minutes=inject.minutes)
        inject_cues.append(InjectCue(inject, moment, played.get(inject.pk), inject.pk not in played and moment <= now))
    return inject_cues


@dataclass(frozen=True)
class ActivationFigures:
    """An activation in figures; `first_minutes`: from its start to the first tick."""

    tally: engine.Tally
    first_minutes: int | None
    by_role: list[tuple[str, engine.Tally]]
    played: int


def count_activation(activation: Activation) -> ActivationFigures:
    """Two queries. Late is counted at the end, or now while it runs."""
    rows = list(tasks.of_situation(activation.situation))
    moment = activation.ended_at or clock.now()
    groups = tasks.grouped(rows, moment)
    return ActivationFigures(
        tally=engine.tally(rows, moment),
        first_minutes=engine.minutes_to_first(rows, activation.started_at),
        by_role=[(group.role, group.tally) for group in groups],
        played=activation.played.count(),
    )


def list_facts(situation: Situation) -> list[Fact]:
    """Registered with the lifecycle; none where no plan was activated."""
    activation = Activation.objects.filter(situation=situation).select_related("situation").first()
    if activation is None:
        return []
    activation_figures, page = count_activation(activation), reverse("plans:debrief", args=[activation.pk])
    tally = activation_figures.tally
    minutes = npgettext_lazy("facts", "minute", "minutes", activation_figures.first_minutes or 0)
    played = Fact(
        _("Injects played"),
        activation_figures.played,
        ngettext_lazy("inject", "injects", activation_figures.played),
        page,
    )
    return [
        make_task_fact(_("Tasks of the activation"), tally.total, page),
        make_task_fact(_("Done on time"), tally.on_time, page),
        make_task_fact(_("Done late, or late at the end"), tally.late, page),
        make_task_fact(pgettext_lazy("tasks", "Dropped"), tally.dropped, page),
        Fact(_("From the activation to the first tick"), activation_figures.first_minutes, minutes, page),
        *([played] if activation_figures.played else []),  # in an exercise alone
        *(
            make_task_fact(_("Done on time: %(role)s") % {"role": role}, each.on_time, page)
            for role, each in activation_figures.by_role
            if role
        ),
    ]


def make_task_fact(what: Any, count: int, page: str) -> Fact:
    """So many tasks."""
    return Fact(what, count, npgettext_lazy("facts", "task", "tasks", count), page)
