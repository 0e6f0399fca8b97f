"""Planned exercises: creation, display beside the deadlines, calendar, reminder emails, cancellation."""

from datetime import UTC, date, datetime, timedelta
from typing import Any

import pytest
from django.core.exceptions import PermissionDenied
from django.db import IntegrityError, transaction
from django.test import Client
from django.urls import reverse
from icalendar import Calendar

from boucle.before.plans.activation import queries as activation_queries
from boucle.before.plans.activation.actions import exercises
from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.law import actions as law_actions
from boucle.before.plans.law import deadlines
from boucle.before.plans.models import Exercise, Plan, Reminder
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.models import OutgoingEmail
from config.translations import insert_no_break_spaces
from tests import scenes
from tests.factories import accounts, plan_active
from tests.factories import plan_law as plan_law_factories
from tests.factories import plans as plans_factories

pytestmark = pytest.mark.django_db
NOON = datetime(2027, 1, 21, 11, tzinfo=UTC)
TODAY = date(2027, 1, 21)
SPRING = date(2027, 3, 18)


@scenes.scene
def plan() -> Plan:
    return plan_law_factories.plan_with_checklist()


@scenes.scene
def bare_plan() -> Plan:
    return plans_factories.plan()


@pytest.fixture(autouse=True)
def today() -> Any:
    with clock.freeze(NOON):
        yield


def planned(plan: Plan, on: date = SPRING, *, is_open: bool = True, **fields: Any) -> Exercise:
    fields.setdefault("title", "Un soir de froid")
    return exercises.schedule_exercise(plan=plan, user=plans_factories.manager(plan), on=on, is_open=is_open, **fields)


def page(route: str, plan: Plan, client: Client | None = None) -> str:
    answer = (client or Client()).get(reverse(f"plans:{route}", args=[plan.slug]))
    assert answer.status_code == 200
    return answer.content.decode().replace("\xa0", " ")


def manager_client(plan: Plan) -> Client:
    client = Client()
    client.force_login(plans_factories.manager(plan))
    return client


def titles(plan: Plan, client: Client | None = None) -> list[str]:
    answer = (client or Client()).get(reverse("plans:calendar", args=[plan.slug]))
    events = Calendar.from_ical(answer.content).walk("VEVENT")
    return [str(event["summary"]) for event in events if "exercise-" in str(event["uid"])]


def test_an_exercise_is_planned_by_a_form_beside_the_deadline_that_requires_it(plan: Plan) -> None:
    scenario = plan_active.scenario(plan)
    client = manager_client(plan)
    assert "Organiser un exercice chaque année" in page("exercise_new", plan, client)
    data = {"title": "Un soir de froid", "on": "2027-03-18", "scenario": scenario.pk, "is_open": "on"}
    answer = client.post(reverse("plans:exercise_new", args=[plan.slug]), data)
    assert answer["Location"] == reverse("plans:scenarios", args=[plan.slug])
    row = Exercise.objects.get()
    assert (row.title, row.on, row.scenario, row.is_open) == ("Un soir de froid", SPRING, scenario, True)
    text = page("scenarios", plan, client)
    assert ("18 mars 2027" in text, scenario.name in text, "dans le calendrier public" in text) == (True, True, True)


def test_an_invalid_form_shows_errors_and_preserves_the_input(plan: Plan) -> None:
    address = reverse("plans:exercise_new", args=[plan.slug])
    answer = manager_client(plan).post(address, {"title": "Hier", "on": "2027-01-20"})
    text = answer.content.decode().replace("\xa0", " ")
    assert (answer.status_code, "Cette date est passée" in text, 'value="Hier"' in text) == (422, True, True)
    assert Exercise.objects.count() == 0


@pytest.mark.parametrize(("title", "days"), [("", 30), ("Hier", -1), ("Trop loin", 4000)])
def test_an_exercise_has_a_title_and_a_day_to_come(bare_plan: Plan, title: str, days: int) -> None:
    plan = bare_plan
    with pytest.raises(NotAllowedError):
        planned(plan, TODAY + timedelta(days=days), title=title)


def test_a_scenario_of_another_plan_is_refused() -> None:
    with pytest.raises(NotAllowedError):
        planned(plans_factories.plan(), scenario=plan_active.scenario())


def test_a_stranger_can_neither_plan_nor_cancel(plan: Plan) -> None:
    row = planned(plan)
    client = Client()
    client.force_login(accounts.stranger())
    assert client.get(reverse("plans:exercise_new", args=[plan.slug])).status_code == 403
    assert client.post(reverse("plans:exercise_call_off", args=[plan.slug, row.pk])).status_code == 403
    with pytest.raises(PermissionDenied):
        exercises.schedule_exercise(plan=plan, user=accounts.stranger(), title="Non", on=SPRING)
    assert Exercise.objects.count() == 1


def test_the_same_exercise_is_planned_once(bare_plan: Plan) -> None:
    plan = bare_plan
    assert planned(plan) == planned(plan)
    with pytest.raises(IntegrityError), transaction.atomic():
        Exercise.objects.create(plan=plan, title="Un soir de froid", on=SPRING, written_at=NOON)


def test_an_exercise_without_a_title_is_refused_by_the_database() -> None:
    with pytest.raises(IntegrityError), transaction.atomic():
        Exercise.objects.create(plan=plans_factories.plan(), title="", on=SPRING, written_at=NOON)


def test_an_exercise_deadline_shows_the_next_planned_exercise(plan: Plan) -> None:
    plan_law_factories.fact(plan, MilestoneType.EXERCISED, date(2026, 3, 1))
    planned(plan, date(2027, 2, 15))
    planned(plan, date(2027, 6, 1))
    found = {each.code: each.planned_on for each in deadlines.list_legal_deadlines(plan)}
    assert found["exercise"] == date(2027, 2, 15)
    assert {code for code, day in found.items() if day} == {"exercise"}
    assert "exercice prévu le" in page("law", plan)


def test_an_exercise_after_the_deadline_is_flagged(plan: Plan) -> None:
    plan_law_factories.fact(plan, MilestoneType.EXERCISED, date(2026, 3, 1))
    planned(plan, date(2027, 3, 2))
    assert "Cette date dépasse l’échéance." in page("law", plan)


def test_a_surprise_is_known_to_the_staff_alone(plan: Plan) -> None:
    plans_factories.section(plan)
    planned(plan, is_open=False, title="Surprise")
    assert titles(plan) == []
    assert titles(plan, manager_client(plan)) == [insert_no_break_spaces("EXERCICE : Surprise")]
    assert [word in page("law", plan) for word in ("Surprise", "exercice prévu")] == [False, False]
    assert [word in page("law", plan, manager_client(plan)) for word in ("Surprise", "exercice prévu")] == [True, True]
    assert "exercice prévu" not in page("plan", plan)
    answer = manager_client(plan).get(reverse("plans:calendar", args=[plan.slug]))
    assert "no-store" in answer["Cache-Control"]


def test_an_exercise_is_an_event_of_its_day_until_it_is_over(plan: Plan) -> None:
    planned(plan)
    assert titles(plan) == [insert_no_break_spaces("EXERCICE : Un soir de froid")]
    with clock.freeze(NOON + timedelta(days=90)):
        assert titles(plan) == []


def test_coordinators_are_reminded_once_at_two_months_and_once_at_two_weeks(bare_plan: Plan) -> None:
    plan = bare_plan
    planned(plan)
    with clock.freeze(datetime(2027, 1, 16, tzinfo=UTC)):
        assert law_actions.send_reminders() == 0
    assert [law_actions.send_reminders(), law_actions.send_reminders()] == [1, 0]
    with clock.freeze(datetime(2027, 3, 5, 11, tzinfo=UTC)):
        assert [law_actions.send_reminders(), law_actions.send_reminders()] == [1, 0]
    with clock.freeze(datetime(2027, 3, 19, 11, tzinfo=UTC)):
        assert law_actions.send_reminders() == 0
    assert list(Reminder.objects.order_by("id").values_list("stage", flat=True)) == ["ahead", "close"]
    [line] = OutgoingEmail.objects.order_by("id")[0].context["fiches"]
    assert (line["title"], line["path"]) == (
        insert_no_break_spaces("Exercice : Un soir de froid"),
        reverse("plans:scenarios", args=[plan.slug]),
    )


def test_an_exercise_reminder_is_unique_and_has_no_other_subject(bare_plan: Plan) -> None:
    plan = bare_plan
    row = planned(plan)
    known = {"plan": plan, "exercise": row, "due_on": SPRING, "stage": "close", "sent_at": NOON}
    Reminder.objects.create(**known)
    for changes in ({}, {"regime": "pcs", "clock": "exercise"}):
        with pytest.raises(IntegrityError), transaction.atomic():
            Reminder.objects.create(**{**known, **changes})


def test_a_cancelled_exercise_disappears_from_every_page_and_email(plan: Plan) -> None:
    row = planned(plan)
    law_actions.send_reminders()
    answer = manager_client(plan).post(reverse("plans:exercise_call_off", args=[plan.slug, row.pk]))
    assert answer.status_code == 302
    assert (titles(plan), Reminder.objects.filter(exercise__isnull=False).count()) == ([], 0)
    assert "Un soir de froid" not in page("scenarios", plan, manager_client(plan))


def test_a_past_exercise_awaits_its_recorded_date_then_disappears(plan: Plan) -> None:
    row = planned(plan)
    with clock.freeze(datetime(2027, 3, 20, 11, tzinfo=UTC)):
        assert activation_queries.list_overdue_exercises(plan) == [row]
        assert "date dépassée" in page("scenarios", plan, manager_client(plan))
        plan_law_factories.fact(plan, MilestoneType.EXERCISED, SPRING)
        assert activation_queries.list_overdue_exercises(plan) == []
