"""Creating an exercise in one click from open lessons: a scenario, one inject per lesson, and a date."""

from datetime import UTC, date, datetime, timedelta
from typing import Any

import pytest
from django.contrib.auth.models import AnonymousUser
from django.test import Client
from pytest_django import DjangoAssertNumQueries

from boucle.after.lessons.enums import Stage
from boucle.after.lessons.models import Lesson
from boucle.before.plans import actions
from boucle.before.plans import registry as plans_registry
from boucle.before.plans.activation import queries as activation_queries
from boucle.before.plans.activation.actions import exercises
from boucle.before.plans.activation.rehearsals import list_rehearsals
from boucle.before.plans.models import Exercise, Plan, Scenario
from boucle.before.plans.sections import actions as sections_actions
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.foundation.territories.models import Territory
from config.translations import insert_no_break_spaces
from tests import scenes
from tests.factories import accounts, contributions, lesson_pages, lessons, plan_active
from tests.factories import plans as plans_factories

pytestmark = pytest.mark.django_db
NOON = datetime(2027, 1, 21, 11, tzinfo=UTC)
DAY = date(2027, 3, 25)


@pytest.fixture(autouse=True)
def today() -> Any:
    with clock.freeze(NOON):
        yield


@scenes.scene
def place() -> Territory:
    return lesson_pages.opened()


@scenes.scene
def plan(place: Territory) -> Plan:
    return plans_factories.plan(place)


def path(plan: Plan) -> str:
    return f"/plans/{plan.slug}/exercises/from-lessons/"


def rehearsed(plan: Plan, **fields: Any) -> Exercise:
    known = {
        "title": "À tester",
        "on": DAY,
        "lessons": activation_queries.list_offered_lessons(plan),
        **fields,
    }
    return exercises.create_exercise_from_lessons(plan=plan, **{"user": plans_factories.manager(plan), **known})


def lesson_url(row: Lesson) -> str:
    return f"/l/{row.contribution.reference}/"


def test_one_click_on_the_defaults_creates_the_scenario_injects_and_date(plan: Plan, place: Territory) -> None:
    first, second = lessons.lesson(territory=place), lessons.lesson(Stage.DONE, place)
    client = lesson_pages.client_for(plans_factories.manager(plan))
    form = client.get(path(plan)).context["form"]
    sent = {**form.initial, "on": form.initial["on"].isoformat(), "form_key": form["form_key"].value()}
    answer = client.post(path(plan), sent)
    row = Exercise.objects.get()
    assert answer.headers["Location"] == f"/plans/{plan.slug}/scenarios/{row.scenario_id}/#injects"
    assert (row.on, row.title) == (DAY, "À tester : Ce que nous avons appris")
    assert set(row.lessons.all()) == {first.contribution, second.contribution}
    assert row.scenario is not None
    result = list(row.scenario.injects.values_list("minutes", "text", "expected"))
    assert result == [(minutes, lessons.ANALYSIS["happened"], lessons.ANALYSIS["next"]) for minutes in (15, 35)]
    assert first.contribution.title in row.scenario.introduction
    assert client.post(path(plan), sent).status_code == 302
    assert (Exercise.objects.count(), Scenario.objects.count()) == (1, 1)


def test_only_the_lesson_given_in_the_url_is_preselected(plan: Plan, place: Territory) -> None:
    row, _other = lessons.lesson(territory=place), lessons.lesson(territory=place)
    client = lesson_pages.client_for(plans_factories.manager(plan))
    found = client.get(f"{path(plan)}?lesson={row.contribution.reference}").context["form"].initial
    assert found["lessons"] == [str(row.pk)]
    assert found["title"] == insert_no_break_spaces("À tester :") + f" {row.contribution.title}"


def test_lessons_of_the_place_of_sections_and_of_earlier_uses_are_offered_while_open(place: Territory) -> None:
    first = plan_active.activation()
    plan = first.scenario.plan
    keeper = plans_factories.manager(plan)
    here = lessons.lesson(territory=place, title="D’ici")
    used = lessons.lesson(territory=contributions.metropole(), event=first.situation, title="D’un exercice")
    section = lessons.changed_section(place, keeper)
    touched = lessons.lesson(Stage.DONE, place, section=section, user=keeper, title="D’une section")
    for stage in (Stage.VERIFIED, Stage.REFUSED):
        lessons.lesson(stage, place)
    lessons.lesson(territory=place, is_public=False)
    lessons.lesson(territory=contributions.commune("Oullins"))
    assert {one.contribution for one in activation_queries.list_offered_lessons(plan)} == {
        here.pk,
        used.pk,
        touched.pk,
    }


def test_the_scenario_holds_the_measures_of_the_sections_touched_else_of_the_whole_plan(place: Territory) -> None:
    keeper = accounts.coordinator(place)
    section = lessons.changed_section(place, keeper)
    plan = section.plan
    own = sections_actions.add_measure(section=section, user=keeper, title="Citerne", role="Travaux")
    every = [own, *plan_active.measured(plan)]
    loose = lessons.lesson(territory=place)
    row = rehearsed(plan)
    assert row.scenario is not None
    assert set(row.scenario.measures.all()) == set(every)
    lessons.lesson(Stage.DONE, place, section=section, user=keeper)
    touching = [one for one in activation_queries.list_offered_lessons(plan) if one.contribution != loose.pk]
    row = rehearsed(plan, title="Autre", lessons=touching)
    assert row.scenario is not None
    assert set(row.scenario.measures.all()) == {own}


def test_a_lesson_shows_the_exercise_that_tests_it_unless_it_is_a_surprise(plan: Plan, place: Territory) -> None:
    row = lessons.lesson(territory=place)
    rehearsed(plan, title="Surprise")
    staff = lesson_pages.client_for(lessons.manager(row))
    assert "Surprise" not in lesson_pages.page(Client(), lesson_url(row))
    page = lesson_pages.page(staff, lesson_url(row))
    assert "Testé lors d’un exercice : Surprise" in page
    opened = rehearsed(plan, title="Annoncé", is_open=True)
    public = lesson_pages.page(Client(), lesson_url(row))
    assert "Testé lors d’un exercice : Annoncé" in public
    assert f"scenarios/{opened.scenario_id}/" not in public
    assert f"scenarios/{opened.scenario_id}/" in lesson_pages.page(staff, lesson_url(row))
    scenarios = lesson_pages.page(
        lesson_pages.client_for(plans_factories.manager(plan)), f"/plans/{plan.slug}/scenarios/"
    )
    assert scenarios.count(lesson_url(row)) == 2
    exercises.cancel_exercise(plan=plan, user=plans_factories.manager(plan), number=opened.pk)
    assert "Annoncé" not in lesson_pages.page(Client(), lesson_url(row))
    assert [one.title for one in list_rehearsals([row.pk], plans_factories.manager(plan))] == ["Surprise"]


def test_surprise_exercises_and_those_of_a_private_plan_are_for_staff_only(place: Territory) -> None:
    row = lessons.lesson(territory=place)
    around = contributions.metropole()
    for is_open in (True, False):
        plan = plans_factories.plan(around, is_open=is_open)
        rehearsed(plan, title=f"Surprise {is_open}")
        rehearsed(plan, title=f"Annoncé {is_open}", is_open=True)
    staff = accounts.coordinator(around)
    every = ["Annoncé False", "Annoncé True", "Surprise False", "Surprise True"]
    assert [one.title for one in list_rehearsals([row.pk], staff)] == every
    # The lesson's manager does not manage the parent territory's plan.
    for known in (AnonymousUser(), lessons.manager(row)):
        found = [(one.title, one.url) for one in list_rehearsals([row.pk], known)]
        assert found == [("Annoncé True", "")]
    page = lesson_pages.page(lesson_pages.client_for(lessons.manager(row)), lesson_url(row))
    assert [title in page for title in every] == [False, True, False, False]
    assert "/scenarios/" not in page


def test_an_invalid_exercise_is_rejected_and_rolled_back(plan: Plan, place: Territory) -> None:
    lessons.lesson(territory=place)
    offered = activation_queries.list_offered_lessons(plan)
    rehearsed(plan)
    refused: tuple[dict[str, Any], ...] = (
        {"lessons": []},
        {"lessons": offered * 13},
        {"title": "À tester"},
        {"title": "Hier", "on": NOON.date() - timedelta(days=1)},
        {"title": " "},
    )
    for fields in refused:
        with pytest.raises(NotAllowedError):
            rehearsed(plan, **fields)
    lessons.check(lessons.lesson(Stage.DONE, place))
    closed = plans_registry.list_past_lessons(plans_registry.LessonQuery(places=[place.pk]))[-1]
    assert not closed.is_open
    with pytest.raises(NotAllowedError, match="plus ouvert"):
        rehearsed(plan, title="Clos", lessons=[closed])
    assert (Exercise.objects.count(), Scenario.objects.count()) == (1, 1)


def test_an_exercise_that_is_planned_already_keeps_its_scenario_and_its_lessons(plan: Plan, place: Territory) -> None:
    row, user = lessons.lesson(territory=place), plans_factories.manager(plan)
    title = "À tester " * 16  # longer than the stored length
    there = exercises.schedule_exercise(plan=plan, user=user, title=title, on=DAY)
    with pytest.raises(NotAllowedError, match="déjà prévu"):
        rehearsed(plan, title=f" {title}")
    sent = {"title": there.title, "on": DAY.isoformat(), "lessons": [row.pk]}
    answer = lesson_pages.client_for(user).post(path(plan), sent)
    assert (answer.status_code, "déjà prévu" in answer.content.decode()) == (422, True)
    assert (Exercise.objects.get(), there.lessons.count(), Scenario.objects.count()) == (there, 0, 0)
    assert rehearsed(plan, title=title, on=DAY + timedelta(days=7)).scenario is not None


def test_a_form_without_a_lesson_or_with_a_past_date_shows_an_error(plan: Plan, place: Territory) -> None:
    row = lessons.lesson(territory=place)
    client = lesson_pages.client_for(plans_factories.manager(plan))
    answer = client.post(path(plan), {"title": "Épreuve", "on": DAY.isoformat()})
    assert (answer.status_code, "Choisissez au moins un enseignement" in answer.content.decode()) == (422, True)
    answer = client.post(path(plan), {"title": "Épreuve", "on": "2027-01-01", "lessons": [row.pk]})
    assert answer.status_code == 422
    assert "Cette date est passée" in answer.content.decode()


def test_only_a_plan_manager_can_create_an_exercise_from_lessons(plan: Plan, place: Territory) -> None:
    lessons.lesson(territory=place)
    stranger = accounts.coordinator(contributions.commune("Oullins"))
    assert lesson_pages.client_for(stranger).get(path(plan)).status_code == 403
    with pytest.raises(ForbiddenError):
        rehearsed(plan, user=stranger)


def test_without_an_open_lesson_the_page_shows_an_empty_state(plan: Plan) -> None:
    page = lesson_pages.page(lesson_pages.client_for(plans_factories.manager(plan)), path(plan))
    assert "il n’y a rien à tester" in page


def test_the_link_from_a_lesson_leads_to_the_only_plan_or_asks_which(plan: Plan, place: Territory) -> None:
    row = lessons.lesson(territory=place, user=plans_factories.manager(plan))
    client = lesson_pages.client_for(plans_factories.manager(plan))
    door = f"/t/{place.slug}/plans/rehearse/?lesson={row.contribution.reference}"
    assert door in lesson_pages.page(client, lesson_url(row))
    assert client.get(door).headers["Location"] == f"{path(plan)}?lesson={row.contribution.reference}"
    other = plans_factories.plan(place, user=plans_factories.manager(plan))
    page = lesson_pages.page(client, door)
    for each in (plan, other):
        assert f"{path(each)}?lesson={row.contribution.reference}" in page
    stranger = lesson_pages.client_for(accounts.coordinator(contributions.commune("Oullins")))
    assert "vous n’en gérez aucun ici" in lesson_pages.page(stranger, door)
    assert client.get("/t/nulle-part/plans/rehearse/").status_code == 404


def test_a_title_that_is_taken_gets_a_number(plan: Plan, place: Territory) -> None:
    lessons.lesson(territory=place)
    rehearsed(plan)
    assert activation_queries.build_unique_title(plan, "À tester") == "À tester (2)"
    rehearsed(plan, title="À tester (2)")
    assert activation_queries.build_unique_title(plan, "À tester") == "À tester (3)"
    assert activation_queries.build_unique_title(plan, "Autre") == "Autre"


def test_query_count_does_not_grow_with_offered_lessons(
    plan: Plan, place: Territory, django_assert_max_num_queries: DjangoAssertNumQueries
) -> None:
    for _number in range(5):
        lessons.lesson(territory=place)
    with django_assert_max_num_queries(1):
        assert len(activation_queries.list_offered_lessons(plan)) == 5


def test_the_newest_are_offered_and_an_older_one_from_its_own_page(
    plan: Plan, place: Territory, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(activation_queries, "MAX_OFFERED_LESSONS", 2)
    with clock.freeze(NOON - timedelta(days=30)):
        older = lessons.lesson(territory=place, title="L’ancien")
    newer = [lessons.lesson(territory=place, title=title) for title in ("Neuf 1", "Neuf 2")]
    client = lesson_pages.client_for(plans_factories.manager(plan))
    page = client.get(path(plan))
    assert [one.contribution for one in page.context["offered"]] == [row.pk for row in newer]
    assert "depuis sa propre page" in page.content.decode()
    named = f"{path(plan)}?lesson={older.contribution.reference}"
    page = client.get(named)
    assert [one.contribution for one in page.context["offered"]] == [older.pk, *(row.pk for row in newer)]
    form = page.context["form"].initial
    assert client.post(named, {**form, "on": form["on"].isoformat()}).status_code == 302
    assert list(Exercise.objects.get().lessons.all()) == [older.contribution]


def test_the_lesson_list_is_truncated_with_open_lessons_first(place: Territory) -> None:
    with clock.freeze(NOON - timedelta(days=30)):
        opened = lessons.lesson(territory=place)
    closed = lessons.lesson(Stage.VERIFIED, place)
    here = [place.pk]
    every, first, still = (
        [
            one.contribution
            for one in plans_registry.list_past_lessons(plans_registry.LessonQuery(places=here, **wanted))
        ]
        for wanted in ({}, {"limit": 1}, {"only_open": True})
    )
    assert (every, first, still) == ([opened.pk, closed.pk], [opened.pk], [opened.pk])
    assert plans_registry.list_past_lessons(plans_registry.LessonQuery(places=here, among=[])) == []


def test_managed_plans_are_filtered_before_the_list_is_truncated(
    plan: Plan, place: Territory, monkeypatch: pytest.MonkeyPatch, django_assert_max_num_queries: DjangoAssertNumQueries
) -> None:
    monkeypatch.setattr(activation_queries, "MAX_PLANS", 2)
    around = contributions.metropole()
    wide = accounts.coordinator(around)
    for number in range(3):
        actions.create_plan(territory=around, user=wide, name=f"Avant {number}")
    with django_assert_max_num_queries(2):
        assert activation_queries.list_managed_plans(place, plans_factories.manager(plan)) == [plan]
    assert [row.name for row in activation_queries.list_managed_plans(place, wide)] == ["Avant 0", "Avant 1"]
    assert activation_queries.list_managed_plans(place, AnonymousUser()) == []
