"""Seed a scenario, a past exercise with its debrief, and a running exercise for visitors."""

from collections.abc import Iterator
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from boucle.before.plans.activation.actions import activations, debriefs, exercises, injects, scenarios
from boucle.before.plans.enums import DebriefFormat
from boucle.before.plans.models import Activation, Inject, Measure, Scenario
from boucle.commons.moderation.actions import close
from boucle.demo.plans.context import SeedContext, SeedStep, days_ago, get_exercise_start, load_data
from boucle.during.crisis.workspace.actions.start import start_scenario
from boucle.foundation.core import clock
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Template
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.models import Task

CREATED_DAYS_AGO, DEBRIEFED_DAYS_AGO = 40, 10
RUNNING_EXERCISE_AGE = timedelta(minutes=45)
NEXT_EXERCISE_DAYS = 45
END_REVIEW_DAYS = 21
TEMPLATE_SLUG = "coupures-electricite"


def list_steps(context: SeedContext) -> Iterator[SeedStep]:
    content = load_data("exercise")
    yield SeedStep(days_ago(CREATED_DAYS_AGO), partial(_seed_scenario, context, content))
    past: list[Activation] = []
    start = get_exercise_start()
    yield from _iter_activation_steps(context, content["past"], start, past)
    yield SeedStep(
        _add_minutes(start, content["past"]["ends"]), partial(_end_activation, context, content["past"]["reason"], past)
    )
    yield SeedStep(days_ago(DEBRIEFED_DAYS_AGO), partial(_seed_debrief, context, content["past"]["debrief"], past))
    yield SeedStep(days_ago(DEBRIEFED_DAYS_AGO - 1), partial(_schedule_exercise, context, content["next"]))
    yield from _iter_activation_steps(context, content["open"], clock.now() - RUNNING_EXERCISE_AGE, [])


def _add_minutes(start: datetime, minutes: int) -> datetime:
    return start + timedelta(minutes=minutes)


def _seed_scenario(context: SeedContext, content: dict[str, Any]) -> None:
    user = context.coordinator
    scenario = scenarios.create_scenario(
        plan=context.plan,
        user=user,
        measures=Measure.objects.filter(section__plan=context.plan, card=None),
        template=Template.objects.filter(slug=TEMPLATE_SLUG).first(),
        **content["scenario"],
    )
    for inject in content["injects"]:
        injects.add_inject(scenario=scenario, user=user, **inject)


def _iter_activation_steps(
    context: SeedContext, content: dict[str, Any], start: datetime, activations: list[Activation]
) -> Iterator[SeedStep]:
    """Yield the steps that seed one run of the exercise.

    `activations` starts empty. The first step appends the new Activation to it, so that the later steps can find it.
    """
    yield SeedStep(start, partial(_start_activation, context, content["name"], activations))
    for tick in content["ticks"]:
        yield SeedStep(_add_minutes(start, tick["minutes"]), partial(_finish_task, context, tick, activations))
    for tick in content.get("begun", ()):
        yield SeedStep(_add_minutes(start, tick["minutes"]), partial(_start_task, context, tick["title"], activations))
    for number, played in enumerate(content["played"]):
        yield SeedStep(
            _add_minutes(start, played["minutes"]), partial(_play_inject, context, number, played["seen"], activations)
        )


def _start_activation(context: SeedContext, name: str, started: list[Activation]) -> None:
    activation = start_scenario(
        scenario=Scenario.objects.select_related("plan__territory", "template").get(plan=context.plan),
        user=context.coordinator,
        nature=Nature.EXERCISE,
        name=name,
        end_review_on=clock.today() + timedelta(days=END_REVIEW_DAYS),
    )
    started.append(activation)


def _schedule_exercise(context: SeedContext, title: str) -> None:
    on = clock.today() + timedelta(days=NEXT_EXERCISE_DAYS)
    scenario = Scenario.objects.get(plan=context.plan)
    exercises.schedule_exercise(
        plan=context.plan, user=context.coordinator, title=title, on=on, scenario=scenario, is_open=True
    )


def _find_task(activations: list[Activation], title: str) -> Task:
    return Task.objects.get(situation=activations[0].situation, title=title)


def _finish_task(context: SeedContext, tick: dict[str, Any], started: list[Activation]) -> None:
    tasks_actions.finish_task(
        task=_find_task(started, tick["title"]), by=context.section_owner, evidence=tick.get("evidence", "")
    )


def _start_task(context: SeedContext, title: str, started: list[Activation]) -> None:
    tasks_actions.start_task(task=_find_task(started, title), by=context.section_owner)


def _play_inject(context: SeedContext, number: int, observation: str, started: list[Activation]) -> None:
    inject = Inject.objects.filter(scenario=started[0].scenario_id).all()[number]
    injects.play_inject(activation=started[0], inject=inject, user=context.coordinator, observation=observation)


def _end_activation(context: SeedContext, reason: str, started: list[Activation]) -> None:
    activation = started[0]
    open_ids = Task.objects.open().filter(situation=activation.situation).values_list("pk", flat=True)
    activations.end_activation(activation=activation, user=context.coordinator, dropped=list(open_ids), reason=reason)
    close.close_situation(situation=activation.situation, by=context.coordinator)


def _seed_debrief(context: SeedContext, content: dict[str, Any], started: list[Activation]) -> None:
    fields = {**content, "format": DebriefFormat(content["format"]), "held_on": clock.today()}
    activation = Activation.objects.select_related("scenario__plan").get(pk=started[0].pk)
    debriefs.save_debrief(activation=activation, user=context.coordinator, **fields)
    debriefs.set_debrief_public(activation=activation, user=context.coordinator, is_open=True)
