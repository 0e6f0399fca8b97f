"""Actions that create, activate and end a scenario."""

import uuid
from datetime import date, datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import pytest
from django.core.exceptions import PermissionDenied, ValidationError
from django.db import IntegrityError, connection, transaction
from django.test.utils import CaptureQueriesContext

from boucle.before.plans.activation import queries as activation_queries
from boucle.before.plans.activation.actions import activations, debriefs, injects, scenarios
from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.models import Activation, Debrief, Played, Scenario
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.plans.sections import engine as sections_engine
from boucle.during.crisis.workspace.actions.start import start_scenario
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task
from tests import scenes
from tests.factories import accounts, contributions, plans
from tests.factories import plan_active as plan_active_factories
from tests.foundation.lifecycle.races_helpers import run_concurrently

pytestmark = pytest.mark.django_db
EVENING = datetime(2027, 1, 19, 18, 0, tzinfo=ZoneInfo("Europe/Paris"))


@scenes.scene
def scenario() -> Scenario:
    return plan_active_factories.scenario()


def test_one_action_opens_a_situation_with_a_task_for_each_measure(scenario: Scenario) -> None:
    with clock.freeze(EVENING):
        row = plan_active_factories.activation(scenario, nature=Nature.REAL, name="Coupure du 19 janvier")
    assert (row.situation.name, row.situation.nature, row.situation.territory) == (
        "Coupure du 19 janvier",
        Nature.REAL,
        scenario.plan.territory,
    )
    assert [(task.title, task.role, task.due_at) for task in plan_active_factories.tasks(row)] == [
        (title, role, EVENING + timedelta(minutes=minutes) if minutes is not None else None)
        for title, role, minutes in plan_active_factories.MEASURES
    ]
    sections = {task.origin for task in plan_active_factories.tasks(row)}
    assert sections == {section.contribution for section in scenario.plan.sections.select_related("contribution")}


def test_deadlines_count_from_the_start_that_was_given() -> None:
    with clock.freeze(EVENING):
        row = plan_active_factories.activation(starts_at=EVENING - timedelta(hours=2))
    assert row.started_at == EVENING - timedelta(hours=2)
    assert plan_active_factories.tasks(row)[0].due_at == EVENING - timedelta(hours=1)


def test_an_activation_records_the_revision_of_every_section(scenario: Scenario) -> None:
    section = plans.section(scenario.plan)
    sections_actions.revise_section(
        section=section, user=plans.manager(scenario.plan), content={"text": "Autre texte."}
    )
    row = plan_active_factories.activation(scenario)
    assert row.revisions == {
        one.contribution.reference: one.contribution.number
        for one in scenario.plan.sections.select_related("contribution")
    }
    assert row.revisions[section.contribution.reference] == 2


def test_measures_that_were_retired_or_whose_section_is_archived_are_left_out() -> None:
    plan = plans.plan()
    first, *others = plan_active_factories.measured(plan)
    gone = plan_active_factories.measured(plan)
    scenario = plan_active_factories.scenario(plan, measures=[first, *others, *gone])
    first.is_retired = True
    first.save()
    by = lifecycle_rules.Principal(user=plans.manager(plan))
    lifecycle_actions.archive(contribution=gone[0].section.contribution, by=by, reason="outdated")  # type: ignore[arg-type]  # a value of its list
    assert [task.title for task in plan_active_factories.tasks(plan_active_factories.activation(scenario))] == [
        one.title for one in others
    ]


def test_a_form_sent_twice_activates_once() -> None:
    scenario, key = plan_active_factories.scenario(), uuid.uuid4()
    assert plan_active_factories.activation(scenario, form_key=key) == plan_active_factories.activation(
        scenario, form_key=key
    )
    assert (Activation.objects.count(), Situation.objects.count(), Task.objects.count()) == (1, 1, 4)


def test_a_double_click_activates_once(transactional_db: None) -> None:
    scenario, key = plan_active_factories.scenario(), uuid.uuid4()
    results = run_concurrently(
        *[lambda: plan_active_factories.activation(scenario, form_key=key, name="Nuit noire")] * 3
    )
    assert {result.pk for result in results} == {Activation.objects.get().pk}
    assert (Situation.objects.count(), Task.objects.count()) == (1, 4)


@pytest.mark.parametrize("name", ["", "n" * 121])
def test_an_invalid_name_rolls_everything_back(name: str) -> None:
    with pytest.raises((ValidationError, NotAllowedError)), transaction.atomic():
        plan_active_factories.activation(name=name)
    assert (Activation.objects.count(), Situation.objects.count(), Task.objects.count()) == (0, 0, 0)


def test_a_refused_activation_gives_its_reason(scenario: Scenario) -> None:
    with pytest.raises(NotAllowedError):
        plan_active_factories.activation(scenario, starts_at=clock.now() + timedelta(days=400))
    with pytest.raises(NotAllowedError):
        plan_active_factories.activation(plan_active_factories.scenario(measures=[]))


def test_only_a_plan_manager_can_activate_it(scenario: Scenario) -> None:
    for user in (accounts.stranger(), accounts.referent(scenario.plan.territory)):
        with pytest.raises(PermissionDenied):
            start_scenario(
                scenario=scenario, user=user, nature=Nature.REAL, name="Faux départ", end_review_on=clock.today()
            )
    assert not Situation.objects.exists()


def test_an_exercise_never_reaches_the_public_pages(scenario: Scenario) -> None:
    plan_active_factories.activation(scenario)
    place = scenario.plan.territory
    assert situations_queries.get_current_situation(place) is None
    real = plan_active_factories.activation(scenario, nature=Nature.REAL)
    assert situations_queries.get_current_situation(place) == real.situation


@scenes.scene
def row() -> Activation:
    return plan_active_factories.activation()


def test_the_end_drops_what_was_chosen_and_keeps_the_rest_open(row: Activation) -> None:
    first, second, *_ = plan_active_factories.tasks(row)
    user = plans.manager(row.scenario.plan)
    tasks_actions.finish_task(task=first, by=user)
    ended = plan_active_factories.ended(row, dropped=[first.pk, second.pk], reason="L’exercice est terminé.")
    standings = [(task.status, task.reason) for task in plan_active_factories.tasks(row)]
    assert standings == [
        (TaskStatus.DONE, ""),
        (TaskStatus.DROPPED, "L’exercice est terminé."),
        (TaskStatus.TO_DO, ""),
        (TaskStatus.TO_DO, ""),
    ]
    assert (ended.ended_at is not None, ended.ended_by) == (True, user)
    assert plan_active_factories.ended(row).ended_at == ended.ended_at


def test_an_end_without_a_reason_leaves_everything_as_it_was(row: Activation) -> None:
    with pytest.raises(NotAllowedError), transaction.atomic():
        plan_active_factories.ended(row, dropped=[plan_active_factories.tasks(row)[0].pk])
    row.refresh_from_db()
    assert row.ended_at is None


@pytest.mark.parametrize(("nature", "count"), [(Nature.EXERCISE, 1), (Nature.REAL, 1), (Nature.PLANNED, 0)])
def test_an_exercise_and_a_real_use_are_dated_facts_of_the_plan(nature: Nature, count: int) -> None:
    with clock.freeze(EVENING):
        row = plan_active_factories.activation(nature=nature)
    with clock.freeze(EVENING + timedelta(days=1)):
        plan_active_factories.ended(row)
        plan_active_factories.ended(row)
    facts = list(row.scenario.plan.milestones.values_list("type", "on", "note"))
    assert facts == [(MilestoneType.EXERCISED, date(2027, 1, 19), row.situation.name)] * count


def test_an_activation_cancelled_before_its_start_is_not_an_exercise() -> None:
    row = plan_active_factories.ended(plan_active_factories.activation(starts_at=clock.now() + timedelta(days=2)))
    assert (row.ended_at, row.scenario.plan.milestones.count()) == (row.started_at, 0)


def test_only_a_plan_manager_can_end_it(row: Activation) -> None:
    with pytest.raises(PermissionDenied):
        activations.end_activation(activation=row, user=accounts.referent(row.scenario.plan.territory))


def test_a_scenario_is_written_once_however_often_its_form_is_sent() -> None:
    plan, key = plans.plan(), uuid.uuid4()
    assert plan_active_factories.scenario(plan, name="Crue", form_key=key) == plan_active_factories.scenario(
        plan, name="Crue", form_key=key
    )
    with pytest.raises(NotAllowedError):
        plan_active_factories.scenario(plan, name="Crue")
    with pytest.raises(NotAllowedError):
        plan_active_factories.scenario(plan, name=" ")


def test_a_measure_of_another_plan_is_refused() -> None:
    with pytest.raises(NotAllowedError):
        plan_active_factories.scenario(measures=plan_active_factories.measured(plans.plan()))


def test_a_stale_form_is_rejected_but_a_resubmitted_one_is_not(scenario: Scenario) -> None:
    row = scenario
    user = plans.manager(row.plan)

    def save(name: str, seen: int) -> Scenario:
        return scenarios.update_scenario(scenario=row, user=user, name=name, measures=row.measures.all(), seen=seen)

    assert save("Crue de la Vesdre", 1).version == 2
    assert save("Crue de la Vesdre", 1).version == 2
    with pytest.raises(NotAllowedError):
        save("Autre crue", 1)
    assert Scenario.objects.get().name == "Crue de la Vesdre"


def test_strangers_write_no_scenario(scenario: Scenario) -> None:
    row = scenario
    for user in (accounts.stranger(), accounts.referent(row.plan.territory)):
        with pytest.raises(PermissionDenied):
            scenarios.create_scenario(plan=row.plan, user=user, name="Faux")
        with pytest.raises(PermissionDenied):
            scenarios.update_scenario(scenario=row, user=user, name="Faux", measures=[])


def test_plan_changes_since_the_last_use_are_detected() -> None:
    before, now = {"A": 1, "B": 2, "Z": 1, "C": 1}, {"B": 3, "A": 1, "D": 1}
    assert sections_engine.compare_revisions(before, now) == sections_engine.SectionChanges(
        revised=("B",), new=("D",), gone=("C", "Z")
    )


def test_the_next_use_inherits_what_the_last_one_left(scenario: Scenario) -> None:
    user = plans.manager(scenario.plan)
    section = plans.section(scenario.plan)
    first = plan_active_factories.ended(plan_active_factories.activation(scenario))
    debriefs.save_debrief(
        activation=first, user=user, held_on=clock.today(), expected="Une heure.", happened="Deux.", next="Un essai."
    )
    sections_actions.revise_section(section=section, user=user, content={"text": "Le groupe est essayé chaque mois."})
    new = plans.section(scenario.plan)
    found = activation_queries.list_changed_sections(scenario.plan, activation_queries.find_last_activation(scenario))
    assert [(one.reference, one.old_revision) for one in found] == [
        (section.contribution.reference, 1),
        (new.contribution.reference, None),
    ]
    assert [task.situation for task in activation_queries.list_leftover_tasks(scenario)] == [first.situation] * 4
    assert [one.next for one in activation_queries.list_recent_debriefs(scenario)] == ["Un essai."]
    second = plan_active_factories.activation(scenario)
    assert activation_queries.find_last_activation(scenario, second) == first
    assert len(activation_queries.list_leftover_tasks(scenario, second)) == 4


def test_activation_facts_are_provided_to_lessons() -> None:
    with clock.freeze(EVENING):
        row = plan_active_factories.activation()
        made_inject = plan_active_factories.inject(row.scenario)
        user = plans.manager(row.scenario.plan)
        injects.play_inject(activation=row, inject=made_inject, user=user)
    first, second, _third, _fourth = plan_active_factories.tasks(row)
    with clock.freeze(EVENING + timedelta(minutes=12)):
        tasks_actions.finish_task(task=first, by=user)
    with clock.freeze(EVENING + timedelta(minutes=95)):
        tasks_actions.finish_task(task=second, by=user)
        plan_active_factories.ended(row)
    read = registry.FACT_PROVIDERS["plans"]
    assert [(str(fact.what), fact.figure) for fact in read(row.situation)] == [
        ("Actions de l’activation", 4),
        ("Faites à temps", 1),
        ("Faites en retard, ou en retard à la clôture", 2),
        ("Abandonnées", 0),
        ("Délai entre l’activation et la première action terminée", 12),
        ("Événements joués", 1),
        ("Faites à temps\u00a0: Logistique", 1),
        ("Faites à temps\u00a0: Mairie", 0),
        ("Faites à temps\u00a0: Réserve citoyenne", 0),
    ]
    assert read(contributions.situation(row.scenario.plan.territory)) == []


def test_the_database_refuses_a_use_that_ends_before_it_begins(row: Activation) -> None:
    with pytest.raises(IntegrityError, match="activation_ends_after_start"), transaction.atomic():
        Activation.objects.filter(pk=row.pk).update(ended_at=row.started_at - timedelta(minutes=1))


def test_the_database_rejects_duplicates(row: Activation) -> None:
    one = plan_active_factories.inject(row.scenario)
    played = {"activation": row, "inject": one, "at": clock.now()}
    Played.objects.create(**played)
    doubles: list[Any] = [
        lambda: Played.objects.create(**played),
        lambda: Scenario.objects.create(plan=row.scenario.plan, name=row.scenario.name),
        lambda: Activation.objects.create(scenario=row.scenario, situation=row.situation, started_at=clock.now()),
    ]
    for double in doubles:
        with pytest.raises(IntegrityError), transaction.atomic():
            double()


def test_the_database_refuses_an_empty_debrief() -> None:
    row = plan_active_factories.ended()
    with pytest.raises(IntegrityError, match="debrief_said"), transaction.atomic():
        Debrief.objects.create(
            activation=row, held_on=clock.today(), expected="", happened="Rien.", written_at=clock.now()
        )


def test_activation_query_count_does_not_grow_with_measures() -> None:
    def asked(scenario: Scenario) -> int:
        with CaptureQueriesContext(connection) as captured:
            plan_active_factories.activation(scenario)
        return len(captured)

    plan = plans.plan()
    few = plan_active_factories.scenario(plan)
    many = plan_active_factories.scenario(
        plan, measures=[one for _ in range(4) for one in plan_active_factories.measured(plan)]
    )
    assert asked(many) - asked(few) == 0
