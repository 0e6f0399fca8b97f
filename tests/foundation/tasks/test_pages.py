"""A member's tasks, a task page, the one-tap tick; emails about overdue tasks."""

import re
from datetime import datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import pytest
from django.test import Client
from django.urls import reverse

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.messages import jobs
from boucle.foundation.messages.actions import reminders
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.enums import Nature
from boucle.foundation.tasks import actions
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions
from tests.factories import tasks as tasks_factories

pytestmark = pytest.mark.django_db
PARIS = ZoneInfo("Europe/Paris")


@scenes.scene
def place() -> Territory:
    return contributions.commune()


@scenes.scene
def task() -> Task:
    return tasks_factories.task()


def client_for(user: User | None = None) -> Client:
    client = Client(headers={"accept-language": "en"})
    if user is not None:
        client.force_login(user)
    return client


def task_url(task: Task) -> str:
    return reverse("tasks:task", args=[task.uid])


def tap(client: Client, task: Task, do: str, **entered: Any) -> Any:
    return client.post(reverse("tasks:move", args=[task.uid]), {"do": do, **entered})


def test_my_page_shows_mine_and_those_that_wait_for_my_role(place: Territory) -> None:
    user = accounts.referent(place)
    mine, waiting = tasks_factories.late(place, owner=user), tasks_factories.task(place)
    tasks_factories.task(contributions.commune("Oullins"), title="Ailleurs")
    html = client_for(user).get(reverse("tasks:mine")).content.decode()
    assert [title in html for title in (mine.title, waiting.title, "Ailleurs", "late by")] == [True, True, False, True]
    assert "Yours first, then those that nobody has taken yet." in html


def test_a_stranger_has_an_empty_page_and_a_visitor_signs_in() -> None:
    tasks_factories.task()
    assert "No pending tasks." in client_for(accounts.stranger()).get(reverse("tasks:mine")).content.decode()
    assert client_for().get(reverse("tasks:mine")).status_code == 302


def test_the_history_tells_a_note_from_a_reassignment_with_a_note(place: Territory) -> None:
    user, task = accounts.referent(place), tasks_factories.task(place)
    actions.start_task(task=task, by=user)
    actions.start_task(task=task, by=user, note="La clé manque.")
    actions.assign_task(task=task, by=user, to=user, note="Je prends.")
    html = client_for(user).get(task_url(task)).content.decode()
    labels = re.findall(r"<strong>(Assigned|Started|Note added)", html)
    assert labels == ["Assigned", "Started", "Note added", "Assigned"]


def test_a_task_shows_its_history_to_those_involved_only() -> None:
    task = tasks_factories.task(detail="Par la **rampe** nord.", origin=contributions.contribution())
    html = client_for(accounts.referent(task.territory)).get(task_url(task)).content.decode()
    assert "<strong>rampe</strong>" in html
    assert "Assigned: Logistique" in html
    assert task.origin is not None
    assert task.origin.title in html
    assert client_for(accounts.stranger()).get(task_url(task)).status_code == 403
    assert client_for().get(task_url(task)).status_code == 302
    assert client_for(accounts.stranger()).get("/tasks/0190f5a0-0000-7000-8000-000000000000/").status_code == 404


def test_one_tap_ticks_and_leads_back_to_where_the_button_was(task: Task) -> None:
    client = client_for(accounts.referent(task.territory))
    assert tap(client, task, "finish", next="/activations/7/board/?role=Logistique").url == (
        "/activations/7/board/?role=Logistique"
    )
    task.refresh_from_db()
    assert task.status == TaskStatus.DONE


@pytest.mark.parametrize("away", ["https://elsewhere.example/", "//elsewhere.example/", "javascript:alert(1)", ""])
def test_a_button_never_leads_to_another_site(task: Task, away: str) -> None:
    page = tap(client_for(accounts.referent(task.territory)), task, "begin", next=away)
    assert page.url == task_url(task)


@pytest.mark.parametrize("button", ["begin", "take"])
def test_a_note_is_kept_whichever_button_sends_it(task: Task, button: str) -> None:
    client = client_for(accounts.referent(task.territory))
    tap(client, task, button, evidence="Standard occupé")
    assert "Standard occupé" in client.get(task_url(task)).text


def test_a_stranger_ticks_nothing(task: Task) -> None:
    assert tap(client_for(accounts.stranger()), task, "finish").status_code == 403
    assert tap(client_for(), task, "finish").status_code == 302
    task.refresh_from_db()
    assert task.status == TaskStatus.TO_DO


def test_a_member_who_may_not_drop_is_refused_by_page(task: Task) -> None:
    assert tap(client_for(accounts.referent(task.territory)), task, "drop", reason="Trop loin.").status_code == 403


def test_dropping_without_a_reason_names_the_field(task: Task) -> None:
    page = tap(client_for(accounts.coordinator(task.territory)), task, "drop", reason="")
    assert (page.status_code, page.context["reason"].errors.keys()) == (422, {"reason"})


def test_evidence_is_written_from_the_page_and_an_overlong_one_is_refused_whole(task: Task) -> None:
    client = client_for(accounts.referent(task.territory))
    page = tap(client, task, "finish", evidence="v" * 1001)
    assert (page.status_code, "v" * 1001 in page.content.decode()) == (422, True)
    tap(client, task, "finish", evidence="Vu à 15 h 40.")
    task.refresh_from_db()
    assert task.evidence == "Vu à 15 h 40."


def test_whoever_comes_second_is_told_what_became_of_it(task: Task) -> None:
    user = accounts.coordinator(task.territory)
    actions.drop_task(task=task, by=user, reason="La route est coupée.")
    client = client_for(user)
    tap(client, task, "finish")
    assert "This task was dropped meanwhile." in client.get(task_url(task)).content.decode()


def test_a_task_is_given_to_a_member_of_the_place_only(task: Task) -> None:
    client, member = client_for(accounts.coordinator(task.territory)), accounts.referent(task.territory)
    assert tap(client, task, "give", to=accounts.stranger().pk).status_code == 422
    assert tap(client, task, "give", to=member.pk).status_code == 302
    task.refresh_from_db()
    assert task.owner == member


def test_an_unknown_button_changes_nothing(task: Task) -> None:
    assert tap(client_for(accounts.coordinator(task.territory)), task, "explode").status_code == 302
    assert task.steps.count() == 1


def test_control_characters_in_a_button_s_fields_are_dropped(task: Task) -> None:
    client = client_for(accounts.coordinator(task.territory))
    assert tap(client, task, "finish\x00", seen=f"{task.version}\x00").status_code == 302
    task.refresh_from_db()
    assert task.status == TaskStatus.DONE


def test_an_exercise_task_has_a_ribbon(place: Territory) -> None:
    task = tasks_factories.task(place, situation=contributions.situation(place, nature=Nature.EXERCISE))
    html = client_for(accounts.referent(place)).get(task_url(task)).content.decode()
    assert ('class="ribbon"' in html, "[Exercise]" in html) == (True, True)


def test_pages_take_a_fixed_number_of_queries(place: Territory, django_assert_num_queries: Any) -> None:
    user = accounts.referent(place)
    for _ in range(30):
        tasks_factories.task(place, owner=user)
        tasks_factories.task(place)
    client = client_for(user)
    client.get(reverse("tasks:mine"))
    with django_assert_num_queries(11):
        client.get(reverse("tasks:mine"))


def test_an_owner_gets_one_email_a_day_about_all_overdue_tasks(place: Territory) -> None:
    user = accounts.user()
    exercise = contributions.situation(place, nature=Nature.EXERCISE)
    tasks_factories.late(place, owner=user, title="Remplir la citerne")
    tasks_factories.late(place, owner=user, title="Essayer la sirène", situation=exercise)
    tasks_factories.late(place)
    tasks_factories.task(place, owner=accounts.user(), due_at=clock.now() + timedelta(days=30))
    morning = datetime.combine(clock.today(), datetime.min.time(), PARIS) + timedelta(days=1, hours=8)
    with clock.freeze(morning):
        assert (reminders.remind_overdue_tasks(), reminders.remind_overdue_tasks()) == (1, 0)
    email = OutgoingEmail.objects.get(template=Template.LATE_TASKS)
    assert (email.user, email.context["more"]) == (user, 0)
    assert {(task["title"], task["is_trial"]) for task in email.once["tasks"]} == {
        ("Remplir la citerne", False),
        ("Essayer la sirène", True),
    }
    with clock.freeze(morning + timedelta(days=1)):
        assert reminders.remind_overdue_tasks() == 1


def test_no_email_is_sent_at_night() -> None:
    tasks_factories.late(owner=accounts.user())
    night = datetime.combine(clock.today(), datetime.min.time(), PARIS) + timedelta(days=1, hours=3)
    with clock.freeze(night):
        assert reminders.remind_overdue_tasks() == 0
    assert not OutgoingEmail.objects.filter(template=Template.LATE_TASKS).exists()


def test_an_assignee_is_notified_at_once(mailoutbox: list[Any]) -> None:
    place, user = contributions.commune(), accounts.user()
    task = tasks_factories.task(place, owner=user, title="Remplir la citerne")
    jobs.send_due()
    (mail,) = mailoutbox
    assert (mail.to, mail.subject) == ([user.email], "À faire : Remplir la citerne")
    assert f"/tasks/{task.uid}/" in mail.body
    actions.assign_task(task=task, by=user, to=None, role="Travaux")
    actions.assign_task(task=task, by=accounts.coordinator(place), to=user)
    assert jobs.send_due() == 1


def test_the_email_renders_correctly(mailoutbox: list[Any]) -> None:
    tasks_factories.late(owner=accounts.user(), title="Remplir la citerne")
    jobs.send_due()
    mailoutbox.clear()
    morning = datetime.combine(clock.today(), datetime.min.time(), PARIS) + timedelta(days=1, hours=8)
    with clock.freeze(morning):
        reminders.remind_overdue_tasks()
        assert jobs.send_due() == 1
    (mail,) = mailoutbox
    assert mail.subject == "Une de vos actions est en retard"
    assert "Remplir la citerne" in mail.body
    assert "/tasks/" in mail.body
    assert not OutgoingEmail.objects.exclude(once={}).exists()


@pytest.mark.parametrize("action", ["begin", "take", "finish"])
def test_a_note_survives_an_edit_conflict(task: Task, action: str) -> None:
    client, version = client_for(accounts.coordinator(task.territory)), task.version
    actions.start_task(task=task, by=accounts.referent(task.territory))
    response = tap(client, task, action, seen=version, evidence="Pont fermé")
    assert response.status_code == 409
    assert "Pont fermé</textarea>" in response.text and 'name="to"' in response.text
