"""The iCalendar feed of a plan, checked by parsing it back."""

from datetime import UTC, date, datetime, timedelta
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse
from icalendar import Calendar
from pytest_django.fixtures import Settings

from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.models import Plan
from boucle.foundation.core import clock
from config.translations import insert_no_break_spaces
from tests.factories import accounts
from tests.factories import plan_law as plan_law_factories
from tests.factories import plans as plans_factories

pytestmark = pytest.mark.django_db
NOON = datetime(2027, 1, 21, 11, tzinfo=UTC)


@pytest.fixture(autouse=True)
def today() -> Any:
    with clock.freeze(NOON):
        yield


def calendar_url(plan: Plan) -> str:
    return reverse("plans:calendar", args=[plan.slug])


def read(plan: Plan, language: str = "fr") -> Any:
    answer = Client().get(calendar_url(plan), headers={"accept-language": language})
    assert answer.status_code == 200 and answer.headers["Content-Type"] == "text/calendar; charset=utf-8"
    return Calendar.from_ical(answer.content)


def events(plan: Plan, language: str = "fr") -> dict[str, Any]:
    return {str(event["uid"]): event for event in read(plan, language).walk("VEVENT")}


def due(**fields: Any) -> Plan:
    plan = plan_law_factories.plan_with_checklist(**fields)
    plan_law_factories.fact(plan, MilestoneType.CONTACTS, date(2026, 7, 30))
    return plan


def test_a_deadline_is_an_event_of_the_whole_day_with_its_alarm(settings: Settings) -> None:
    settings.ORIGIN = "https://boucle.example"
    plan = due()
    event = events(plan)[f"clock-{plan.pk}-pgui-contacts@boucle.example"]
    assert (event["dtstart"].dt, event["dtend"].dt) == (date(2027, 1, 30), date(2027, 1, 31))
    assert event["dtstart"].params["VALUE"] == "DATE"
    assert event["summary"] == insert_no_break_spaces("PGUI : Vérifier les contacts deux fois par an")
    assert event["url"] == f"https://boucle.example/plans/{plan.slug}/law/"
    (alarm,) = event.walk("VALARM")
    assert (alarm["action"], alarm["trigger"].dt) == ("DISPLAY", -timedelta(days=14))
    assert plan.name in event["description"]


def test_the_calendar_uses_the_request_language() -> None:
    plan = due()
    (event,) = events(plan, "en").values()
    assert event["summary"] == "PGUI: Check the contacts twice a year"
    assert read(plan, "en")["x-wr-calname"] == plan.name


def test_an_event_keeps_its_uid_when_its_date_changes() -> None:
    plan = due()
    before = events(plan)
    plan_law_factories.fact(plan, MilestoneType.CONTACTS, date(2027, 1, 20))
    after = events(plan)
    assert list(before) == list(after)
    assert [event["dtstart"].dt for event in after.values()] == [date(2027, 7, 20)]


def test_a_permanently_met_deadline_is_not_an_event() -> None:
    plan = plan_law_factories.plan_with_checklist(code="pics", version=date(2022, 12, 10))
    assert [event["dtstart"].dt for event in events(plan).values()] == [date(2026, 11, 26)]
    plan_law_factories.fact(plan, MilestoneType.ADOPTED, date(2026, 10, 1))
    assert "adopted" not in "".join(events(plan))


def test_the_calendar_is_deterministic_and_supports_conditional_get() -> None:
    plan = due()
    plans_factories.section(plan)
    first = Client().get(calendar_url(plan))
    with clock.freeze(NOON + timedelta(hours=3)):
        assert Client().get(calendar_url(plan)).content == first.content
    assert first.headers["Cache-Control"] == "public, max-age=0, must-revalidate"
    assert first.headers["ETag"]


def test_nobody_is_named_in_the_calendar() -> None:
    plan = due()
    keeper = accounts.user("tient@bron.example", name="Nom Personnel")
    plans_factories.section(plan, keeper=keeper)
    text = Client().get(calendar_url(plan)).content.decode()
    coordinator = plans_factories.manager(plan)
    assert [word for word in (keeper.email, keeper.name, coordinator.email, coordinator.name) if word in text] == []


def test_a_plan_without_a_list_or_with_an_unknown_one_has_no_deadline() -> None:
    plan = plans_factories.plan()
    plans_factories.section(plan)
    plan_law_factories.stored(plan, "psc", date(2020, 1, 1))
    assert list(events(plan)) == []


def test_the_calendar_of_a_private_plan_is_for_its_staff() -> None:
    plan = due(plan=plans_factories.plan(is_open=False))
    assert Client().get(calendar_url(plan)).status_code == 404
    client = Client()
    client.force_login(plans_factories.manager(plan))
    answer = client.get(calendar_url(plan))
    assert answer.status_code == 200 and "no-store" in answer.headers["Cache-Control"]
