"""Deadline reminder emails: recipients, timing, no duplicates; with a real mail server and concurrent workers."""

import threading
from collections.abc import Callable
from datetime import UTC, date, datetime, timedelta
from typing import Any

import pytest
from django.db import IntegrityError, connection, transaction
from pytest_django.fixtures import Settings

from boucle.before.plans.enums import MilestoneType, Stage
from boucle.before.plans.law import actions as law_actions
from boucle.before.plans.models import Plan, Reminder, Section
from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages import jobs
from boucle.foundation.messages.models import OutgoingEmail
from config.translations import insert_no_break_spaces
from tests.factories import accounts, contributions
from tests.factories import plan_law as plan_law_factories
from tests.factories import plans as plans_factories
from tests.foundation.messages.conftest import SmtpHandler, post

__all__ = ["post"]  # a fixture: the mail server of the email tests

NOON = datetime(2027, 1, 21, 11, tzinfo=UTC)
VERIFIED = date(2026, 9, 1)  # contacts: due six months later, on 1 March 2027
DUE = date(2027, 3, 1)


def on(day: date) -> Any:
    return clock.freeze(datetime(day.year, day.month, day.day, 11, tzinfo=UTC))


def plan_due(**fields: Any) -> Plan:
    plan = plan_law_factories.plan_with_checklist(**fields)
    plan_law_factories.fact(plan, MilestoneType.CONTACTS, VERIFIED)
    return plan


@pytest.fixture
def moment() -> Any:
    with clock.freeze(NOON):
        yield NOON


@pytest.mark.parametrize(
    ("days", "stage"),
    [(61, None), (60, Stage.AHEAD), (15, Stage.AHEAD), (14, Stage.CLOSE), (0, Stage.CLOSE), (-1, Stage.LATE)],
)
def test_reminders_are_sent_two_months_before_two_weeks_before_and_once_late(days: int, stage: Stage | None) -> None:
    assert law_actions.get_reminder_stage(days) == stage


@pytest.mark.django_db
def test_each_stage_is_notified_once(moment: datetime) -> None:
    plan = plan_due()
    result = []
    for day in (date(2026, 12, 30), date(2026, 12, 31), date(2027, 1, 15), date(2027, 2, 15), date(2027, 2, 20)):
        with on(day):
            result.append(law_actions.send_reminders())
    for day in (date(2027, 3, 1), date(2027, 3, 2), date(2027, 3, 3), date(2027, 6, 1)):
        with on(day):
            result.append(law_actions.send_reminders())
    assert result == [0, 1, 0, 1, 0, 0, 1, 0, 0]
    rows = Reminder.objects.order_by("sent_at").values_list("plan", "regime", "clock", "due_on", "stage")
    assert list(rows) == [(plan.pk, "pgui", "contacts", DUE, stage) for stage in ("ahead", "close", "late")]


@pytest.mark.django_db
def test_the_next_deadline_is_notified_again(moment: datetime) -> None:
    plan = plan_due()
    with on(date(2027, 3, 2)):
        assert law_actions.send_reminders() == 1
        plan_law_factories.fact(plan, MilestoneType.CONTACTS, date(2027, 3, 2))
        assert law_actions.send_reminders() == 0
    with on(date(2027, 8, 1)):
        assert law_actions.send_reminders() == 1


@pytest.mark.django_db
def test_coordinators_get_one_french_email_for_everything(moment: datetime, post: SmtpHandler) -> None:
    plan = plan_due()
    plan_law_factories.fact(plan, MilestoneType.EXERCISED, date(2026, 9, 1))
    other = plans_factories.plan(plan.territory, user=plans_factories.manager(plan))
    plan_law_factories.plan_with_checklist(other)
    plan_law_factories.fact(other, MilestoneType.CONTACTS, date(2026, 7, 30))
    colleague = accounts.coordinator(plan.territory, email="colleague@bron.example")
    accounts.referent(plan.territory)
    accounts.stranger()
    assert law_actions.send_reminders() == 2
    assert jobs.send_due() == 2
    assert sorted(mail["To"] for mail in post.mails) == sorted([plans_factories.manager(plan).email, colleague.email])
    mail = post.mails[0]
    assert mail["Subject"] == "3 échéances de vos plans"
    text = mail.get_body(("plain",)).get_content()  # type: ignore[union-attr]  # an email has a text
    assert insert_no_break_spaces(f"Vérifier les contacts deux fois par an ({plan.name}) : dans 39 jours.") in text
    assert insert_no_break_spaces(f"Vérifier les contacts deux fois par an ({other.name}) : dans 9 jours.") in text
    assert (
        insert_no_break_spaces(
            f"Intégrer au plan le retour d’expérience de l’exercice ({plan.name}) : en retard de 51 jours."
        )
        in text
    )
    assert f"http://testserver/plans/{plan.slug}/law/" in text


@pytest.mark.django_db
def test_an_installation_in_english_writes_in_english(moment: datetime, post: SmtpHandler, settings: Settings) -> None:
    settings.LANGUAGE_CODE = "en"
    plan = plan_due()
    law_actions.send_reminders()
    jobs.send_due()
    (mail,) = post.mails
    assert mail["Subject"] == "One deadline in your plans"
    text = mail.get_body(("plain",)).get_content()  # type: ignore[union-attr]  # an email has a text
    assert f"Check the contacts twice a year ({plan.name}): in 39 days." in text
    assert "You coordinate these plans." in text


def past(section: Section, days: int = 3) -> Section:
    review_on = clock.today() - timedelta(days=days)
    Contribution.objects.filter(pk=section.pk).update(review_on=review_on)
    return section


@pytest.mark.django_db
def test_deputies_and_the_level_above_are_notified_when_nobody_else_is_there(moment: datetime) -> None:
    plan = plan_due()
    above = accounts.coordinator(contributions.metropole(), email="metropole@lyon.example")
    assert accounts_queries.list_nearest_coordinators(plan.territory_id) == [plans_factories.manager(plan)]
    accounts_actions.set_absence(user=plans_factories.manager(plan), until=date(2027, 12, 31))
    assert accounts_queries.list_nearest_coordinators(plan.territory_id) == [above]


@pytest.mark.django_db
def test_a_reminder_is_deferred_until_there_is_a_recipient(moment: datetime) -> None:
    plan = plan_due()
    accounts_actions.set_absence(user=plans_factories.manager(plan), until=date(2027, 1, 25))
    assert law_actions.send_reminders() == 0 and not Reminder.objects.exists()
    with on(date(2027, 1, 26)):
        assert law_actions.send_reminders() == 1


@pytest.mark.django_db
def test_posting_periods_and_unknown_deadlines_trigger_no_reminder(moment: datetime) -> None:
    plan = plan_law_factories.plan_with_checklist(code="dicrim", version=date(2005, 8, 6))
    plan_law_factories.fact(plan, MilestoneType.POSTED, date(2026, 12, 1))
    plan_law_factories.stored(plan, "psc", date(2020, 1, 1))
    assert law_actions.send_reminders() == 0


@pytest.mark.django_db
def test_emails_are_deleted_with_the_plan_and_with_the_person(moment: datetime) -> None:
    plan = plan_due()
    law_actions.send_reminders()
    email = OutgoingEmail.objects.get()
    assert plans_factories.manager(plan).email not in str(email.context) and plans_factories.manager(
        plan
    ).name not in str(email.context)
    accounts_actions.erase_account(user=plans_factories.manager(plan))
    jobs.send_due()
    email.refresh_from_db()
    assert (email.sent_at, email.error) == (None, "no address")


@pytest.mark.django_db
def test_a_run_is_bounded_and_the_next_one_continues(moment: datetime, monkeypatch: pytest.MonkeyPatch) -> None:
    plan = plan_due()
    for _ in range(2):
        plan_law_factories.fact(
            plan_law_factories.plan_with_checklist(plans_factories.plan(plan.territory, user=plan.created_by)),
            MilestoneType.CONTACTS,
            VERIFIED,
        )
    monkeypatch.setattr(law_actions, "BATCH_SIZE", 2)
    assert [law_actions.send_reminders(), law_actions.send_reminders(), law_actions.send_reminders()] == [1, 1, 0]
    assert [len(email.context["fiches"]) for email in OutgoingEmail.objects.order_by("id")] == [2, 1]


@pytest.mark.django_db(transaction=True)
def test_two_concurrent_workers_queue_one_email() -> None:
    with clock.freeze(NOON):
        plan = plan_due()
        past(plans_factories.section(plan))
    ready = threading.Barrier(2)
    written: list[int] = []

    def turn() -> None:
        try:
            with clock.freeze(NOON):
                ready.wait()
                written.append(law_actions.send_reminders())
        finally:
            connection.close()

    workers = [threading.Thread(target=turn) for _ in range(2)]
    for worker in workers:
        worker.start()
    for worker in workers:
        worker.join()
    assert len(written) == 2
    lines = [line["title"] for email in OutgoingEmail.objects.all() for line in email.context["fiches"]]
    assert len(lines) == len(set(lines)) == 1 == Reminder.objects.count()


def test_the_periodic_task_is_registered() -> None:
    assert registry.PERIODIC_TASKS["plan reminders"].run is law_actions.send_reminders


CLOCK = {"regime": "pgui", "clock": "contacts", "due_on": DUE, "stage": "ahead", "sent_at": NOON}


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("name", "wrong"),
    [
        ("plan_reminder_once", lambda section: CLOCK),
        ("plan_reminder_stage_known", lambda section: {**CLOCK, "stage": "never"}),
        ("plan_reminder_one_subject", lambda section: {**CLOCK, "clock": ""}),
        ("plan_reminder_one_subject", lambda section: {**CLOCK, "section": section}),
        ("section_reminder_once", lambda section: {**CLOCK, "regime": "", "clock": "", "section": section}),
    ],
)
def test_the_database_refuses_a_reminder_that_is_wrong(name: str, wrong: Callable[[Section], dict[str, Any]]) -> None:
    section = plans_factories.section()
    Reminder.objects.create(plan=section.plan, **CLOCK)
    Reminder.objects.create(plan=section.plan, section=section, due_on=DUE, stage="ahead", sent_at=NOON)
    with pytest.raises(IntegrityError) as refused, transaction.atomic():
        Reminder.objects.create(plan=section.plan, **wrong(section))
    assert name in str(refused.value) or connection.vendor == "sqlite"


@pytest.mark.django_db
def test_reminders_are_deleted_with_their_plan(moment: datetime) -> None:
    plan = plan_due()
    law_actions.send_reminders()
    plan.delete()
    assert not Reminder.objects.exists()
