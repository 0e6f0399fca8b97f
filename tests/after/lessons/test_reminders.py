"""Weekly reminders about stalled lessons, then escalation to the parent territory."""

from datetime import timedelta

import pytest

from boucle.after.lessons.enums import Stage
from boucle.after.lessons.loop import reminders
from boucle.foundation.accounts.models import Scope
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import registry
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.territories.actions import set_group_access
from boucle.foundation.territories.enums import GroupAccess
from tests.factories import accounts, contributions, lessons

pytestmark = pytest.mark.django_db


def test_a_decision_without_an_action_triggers_weekly_reminders_after_a_month() -> None:
    row = lessons.lesson(Stage.DECIDED)
    assert reminders.send_reminders() == 0
    with clock.freeze(clock.now() + timedelta(days=31)):
        assert [one.lesson.pk for one in reminders.list_stalled_lessons()] == [row.pk]
        assert reminders.send_reminders() == 1
        assert reminders.send_reminders() == 0
    email = OutgoingEmail.objects.get(template="lessons_waiting")
    assert email.user == lessons.manager(row)
    assert [line["title"] for line in email.context["fiches"]] == [row.contribution.title]
    with clock.freeze(clock.now() + timedelta(days=38)):
        assert reminders.send_reminders() == 1


def test_a_lesson_never_reaches_a_group_that_sees_only_figures() -> None:
    row = lessons.lesson(Stage.DECIDED)
    accounts.coordinator(contributions.metropole())
    set_group_access(commune=row.contribution.territory, access=GroupAccess.FIGURES)
    with clock.freeze(clock.now() + timedelta(days=410)):
        (one,) = reminders.list_stalled_lessons()
        assert reminders.list_recipients(one) == [lessons.manager(row)]
        Scope.objects.filter(territory=row.contribution.territory).delete()
        assert reminders.list_recipients(one) == []


def test_without_a_local_coordinator_the_nearest_parent_is_notified_at_once() -> None:
    row = lessons.lesson(Stage.DECIDED)
    around = accounts.coordinator(contributions.metropole())
    Scope.objects.filter(territory=row.contribution.territory).delete()
    with clock.freeze(clock.now() + timedelta(days=31)):
        (one,) = reminders.list_stalled_lessons()
        assert reminders.list_recipients(one) == [around]


def test_done_closed_or_rejected_lessons_trigger_no_reminder() -> None:
    lessons.lesson(Stage.DONE)
    lessons.lesson(Stage.VERIFIED)
    lessons.lesson(Stage.REFUSED)
    with clock.freeze(clock.now() + timedelta(days=400)):
        assert list(reminders.list_stalled_lessons()) == []
        assert reminders.send_reminders() == 0


def test_the_worker_sends_the_reminders() -> None:
    assert registry.PERIODIC_TASKS["lesson reminders"].run is reminders.send_reminders
