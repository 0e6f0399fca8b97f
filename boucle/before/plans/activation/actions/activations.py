"""Start, end and resume an activation (the use of a plan in a crisis or exercise), and record who was reached."""

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.before.plans import actions, rules
from boucle.before.plans.activation import queries
from boucle.before.plans.activation import rules as activation_rules
from boucle.before.plans.activation.actions import call_out, stand_down
from boucle.before.plans.activation.actions.alerts import alert_people
from boucle.before.plans.activation.recipients import find_own_plan
from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.models import Activation, Measure, Recipient, Scenario
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, fast_select
from boucle.foundation.core.languages import site_gettext, site_language
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations import rules as situations_rules
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.events import action_recorded
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.tasks.models import Task

MILESTONE_NATURES = (Nature.EXERCISE, Nature.REAL)  # for legal deadlines, a real activation counts as an exercise
MAX_START_OFFSET = timedelta(days=365)  # largest gap between now and the start time


def lock_scenario(scenario: Scenario) -> Scenario:
    return Scenario.objects.select_for_update(of=("self",)).get(pk=scenario.pk)


def lock_activation(activation: Activation) -> Activation:
    activations = Activation.objects.select_related("situation", "scenario__plan__territory")
    return activations.select_for_update(of=("self",)).get(pk=activation.pk)


@transaction.atomic
def activate_cell(
    *, situation: Situation, scenario: Scenario | None, user: User, start: datetime, plays_alone: bool = False
) -> Activation:
    """Create a new situation's activation and tasks, and alert the crisis cell (the team that runs the crisis).

    Without a scenario, the tasks are the steps of the plan's action cards, which hold for any hazard. With
    `plays_alone`, an exercise's injects (fictional events) play automatically.
    """
    _check_activation(situation, scenario, start)
    activation = Activation.objects.create(situation=situation, started_at=start, started_by=user)
    stand_down.cancel_superseded(situation)
    studied = _create_study_tasks(situation, start, user)
    return _apply_plan(activation, scenario, user, plays_alone=plays_alone, studied=studied)


@transaction.atomic
def join_scenario(*, situation: Situation, scenario: Scenario, user: User, plays_alone: bool = False) -> Activation:
    """Apply a scenario to a crisis that began without one. Its tasks count from now, and nobody is called twice."""
    rules.check_manage(scenario.plan, user)
    situations_rules.check_situation_open(situations_actions.lock_situation(situation))
    activation = Activation.objects.filter(situation=situation).first()
    if activation is None:
        return activate_cell(situation=situation, scenario=scenario, user=user, start=clock.now())
    if activation.scenario_id == scenario.pk:  # the form was sent twice
        return activation
    if activation.scenario_id is not None or activation.ended_at is not None:
        raise NotAllowedError(_("This crisis already has its scenario. Add tasks from its board."))
    return _apply_plan(activation, scenario, user, plays_alone=plays_alone)


def _apply_plan(
    activation: Activation, scenario: Scenario | None, user: User, *, plays_alone: bool, studied: Sequence[Task] = ()
) -> Activation:
    """Create the tasks that the situation does not have yet, log them, and alert the people who hold their roles."""
    situation = activation.situation
    measures = list(queries.list_active_measures(scenario)) if scenario else _list_common_measures(situation)
    given = set(situation.tasks.values_list("origin", "title", "role"))
    tasked = [
        each for each in measures if not each.is_standing and (each.section_id, each.title, each.role) not in given
    ]
    start = max(activation.started_at, clock.now()) if activation.recipients.exists() else activation.started_at
    drafts = [_build_task_draft(measure, start) for measure in tasked]
    tasks = tasks_actions.create_tasks(territory=situation.territory, drafts=drafts, by=user, situation=situation)
    activation.scenario = scenario
    activation.revisions = queries.get_section_revisions(scenario.plan) if scenario else {}
    activation.plays_alone = plays_alone and scenario is not None and situation.nature == Nature.EXERCISE
    activation.save(update_fields=["scenario", "revisions", "plays_alone"])
    text = _format_activation(activation, [*tasks, *studied])
    action_recorded.send(sender=None, situation=situation, text=text, user=user)
    alert_people(activation=activation, measures=measures, measure_tasks=list(zip(tasked, tasks, strict=True)), by=user)
    return activation


def _list_common_measures(situation: Situation) -> list[Measure]:
    """A planned event is no reason to open a command post."""
    plan = find_own_plan(situation.territory) if situation.nature != Nature.PLANNED else None
    return list(queries.list_card_steps(plan)) if plan else []


@site_language()
def _create_study_tasks(situation: Situation, start: datetime, user: User) -> list[Task]:
    """Create a task for each site that the town's power cut study says will stop."""
    drafts = [
        tasks_actions.TaskDraft(each.title, role=each.role, due_at=start + timedelta(minutes=each.minutes))
        for each in queries.list_study_actions(situation.territory, situation.hazard)
    ]
    if not drafts:
        return []
    return tasks_actions.create_tasks(territory=situation.territory, drafts=drafts, by=user, situation=situation)


@site_language()
def _format_activation(activation: Activation, tasks: list[Task]) -> str:
    if activation.scenario is None:
        text = _("Crisis team activated, without a scenario.")
    else:
        text = _("%(plan)s activated, scenario “%(scenario)s”. Tasks:")
        text %= {"plan": activation.scenario.plan.name, "scenario": activation.scenario.name}
    return "\n".join([text, *(f"– {task.title} ({task.role})" for task in tasks)])


def _check_activation(situation: Situation, scenario: Scenario | None, start: datetime) -> None:
    if abs(start - clock.now()) > MAX_START_OFFSET:
        raise NotAllowedError(_("The start is more than a year away: check its year."))
    if scenario is None or situation.nature == Nature.REAL:  # a real crisis cannot wait
        return
    if not queries.list_active_measures(scenario).exists():
        raise NotAllowedError(_("This scenario has no tasks: select what needs doing first."))


def _build_task_draft(measure: Measure, start: datetime) -> tasks_actions.TaskDraft:
    due = start + timedelta(minutes=measure.minutes) if measure.minutes is not None else None
    return tasks_actions.TaskDraft(
        title=measure.title,
        detail=measure.detail,
        role=measure.role,
        due_at=due,
        origin=measure.section.contribution,
    )


def read_recipients_and_log_access(*, activation: Activation, reader: User) -> list[Recipient]:
    recipients = list(
        activation.recipients.select_related(
            "user", "contact", "email", "reached_by", "stands_in_for__user"
        ).prefetch_related("sms")
    )
    log_reading(recipients, reader)
    return recipients


def log_reading(recipients: list[Recipient], reader: User) -> None:
    contacts = [each.contact for each in recipients if each.contact]
    lifecycle_actions.log_contact_access(contacts=contacts, reader=reader, is_live=True)


@transaction.atomic
def set_reached(*, recipient: Recipient, user: User, is_reached: bool) -> None:
    """Record whether a recipient was reached by phone.

    If the recipient is already marked as reached, the first caller and time are kept.
    """
    activation_rules.check_staff(recipient.activation, user)
    is_changed = Recipient.objects.filter(pk=recipient.pk, reached_at__isnull=is_reached).update(
        reached_at=clock.now() if is_reached else None,
        reached_by=user if is_reached else None,
        **({} if is_reached else {"answer": "", "arrives_at": None}),
    )
    if is_changed and is_reached:
        text = site_gettext("Call-out: %(person)s reached by phone.") % {"person": recipient}
        action_recorded.send(sender=None, situation=recipient.activation.situation, text=text, user=user)


def mark_present(*, situation_id: int, user: User) -> None:
    """Mark a user who is working in the crisis room as reached, so that nobody is asked to phone them."""
    if ids := [pk for (pk,) in _list_unanswered(situation_id, user.pk)]:  # a read first, to spare the write lock
        Recipient.objects.filter(pk__in=ids).update(reached_at=clock.now(), reached_by=user)


@fast_select.cache_sql
def _list_unanswered(situation_id: int, user_id: int) -> QuerySet[Any, Any]:
    unanswered = Recipient.objects.filter(activation__situation=situation_id, reached_at=None, answer="")
    return unanswered.filter(user=user_id).values_list("pk")


@transaction.atomic
def end_activation(
    *, activation: Activation, user: User, dropped: Collection[int] = (), reason: str = ""
) -> Activation:
    """End an activation, unless it has already ended, and tell the crisis team to stand down.

    The open tasks whose ids are in `dropped` are dropped, and the others stay open. Raises NotAllowedError if tasks are
    dropped without a reason. Ending an exercise records it. A real activation, perhaps a false alarm, counts as one
    once somebody confirms it.
    """
    activation_rules.check_run(activation, user)
    locked = lock_activation(activation)
    if locked.ended_at is not None:
        return locked
    for task in tasks_queries.list_situation_tasks(locked.situation).open().filter(pk__in=list(dropped)):
        tasks_actions.drop_task(task=task, by=user, reason=reason)
    call_out.cancel_unsent_call_out(locked)
    # An activation that is cancelled before it starts gets its start time as its end time.
    locked.ended_at = max(clock.now(), locked.started_at)
    locked.ended_by = user
    locked.save(update_fields=["ended_at", "ended_by"])
    stand_down.send_stand_down(activation=locked, user=user)
    if locked.plan and locked.situation.nature in MILESTONE_NATURES and locked.started_at <= clock.now():
        day = timezone.localdate(locked.started_at)
        actions.add_milestone(
            plan=locked.plan,
            user=user,
            type=MilestoneType.EXERCISED,
            on=day,
            note=locked.situation.name,
            is_confirmed=locked.situation.nature == Nature.EXERCISE,
        )
    return locked


def resume_activation(*, situation: Situation) -> None:
    """Mark a reopened situation's activation as running again, without alerting anybody."""
    for activation in Activation.objects.filter(situation=situation):
        stand_down.cancel_unsent_stand_down(activation)
    Activation.objects.filter(situation=situation).update(ended_at=None, ended_by=None, plays_alone=False)
