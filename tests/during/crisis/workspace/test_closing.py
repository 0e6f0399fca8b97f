"""Closing a situation hides no request, ends nothing by itself, and can be undone."""

from datetime import timedelta
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from boucle.commons.moderation.actions import close, reopen
from boucle.commons.moderation.queries import situation as moderation_situation
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.alerts.actions import publication, reminders
from boucle.during.crisis.enums import CapMessageType
from boucle.during.crisis.models import Notice, Signal
from boucle.during.crisis.open_items.queries import list_open_items
from boucle.during.crisis.signals import routing
from boucle.during.crisis.signals.actions import verification
from boucle.during.crisis.signals.notices import actions as notices_actions
from boucle.during.crisis.signals.reporting import actions as reporting_actions
from boucle.during.crisis.workspace import queries as workspace_queries
from boucle.during.crisis.workspace.actions import closure, retention
from boucle.during.mutual_aid.matching.actions import workflow
from boucle.during.mutual_aid.matching.actions.periodic import process_matches
from boucle.during.mutual_aid.models import Match
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import jobs, rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import ArchiveRow, Situation
from boucle.foundation.tasks.enums import TaskStatus
from tests import scenes
from tests.during.crisis.alerts import alerts_helpers
from tests.factories import accounts, contributions, mutual_aid, plan_active, rooms, tasks
from tests.factories.rooms import Crew

ROAD = "Le pont de la Gare est fermé"


@scenes.scene
def crew() -> Crew:
    contributions.theme()
    return rooms.crew()


@pytest.fixture
def mayor(crew: Crew, client: Client) -> Client:
    client.force_login(crew.mayor)
    return client


def url(situation: Situation, name: str = "close") -> str:
    return reverse(f"moderation:situation_{name}", args=[situation.territory.slug, situation.slug])


def close_by_page(client: Client, situation: Situation, **data: Any) -> None:
    """Through the preview, whose hidden fields carry the choices."""
    answers: dict[str, list[str]] = {}
    for name, value in client.post(url(situation), {"step": "preview", **data}).context["form"].list_hidden_fields():
        answers.setdefault(name, []).append(value)
    client.post(url(situation), {"step": "close", **answers})
    jobs.process_outbox(500)
    assert Situation.objects.get(pk=situation.pk).is_closed


def publish_road(crew: Crew) -> Notice:
    signal = rooms.signal(crew.room, "Le pont est sous l’eau", "On ne passe plus au pont")
    evidence = verification.Evidence(list(signal.messages.values_list("pk", flat=True)))
    signal = verification.confirm_signal(signal=signal, user=crew.mayor, evidence=evidence)
    return notices_actions.publish_notice(signal=signal, user=crew.mayor, content={"title": ROAD, "topic": "road"})


def report(crew: Crew) -> lifecycle_actions.ProposalResult:
    place = crew.room.situation.territory
    return reporting_actions.submit_observation(
        route=routing.find_route(place, {}, []),
        content={"title": "Eau", "text": "Il faut évacuer ma mère, l’eau monte", "territory": place.code},
        photo=None,
        contact=lifecycle_actions.ContactDetails(phone="06 39 98 00 03"),
        author="",
        follow=str,
    )


def test_requests_are_listed_then_stay_open_with_their_contacts(crew: Crew, mayor: Client) -> None:
    situation = crew.room.situation
    need, made = mutual_aid.need(situation.territory)[0], report(crew)
    page = mayor.get(url(situation))
    assert {group.kind for group in page.context["inventory"].staying} == {"signal", "need"}
    assert "évacuer ma mère" in page.text
    close_by_page(mayor, situation)
    assert {group.kind for group in list_open_items(user=crew.mayor)} == {"signal", "need"}
    for row in (need.contribution, made.contribution):
        revised = lifecycle_actions.revise(
            contribution=row, content={"text": "Elle est blessée"}, by=rules.Principal(author_of=row.uid)
        )
        assert revised.state == State.PROPOSED
    process_matches()
    retention.update_retention_holds()
    with clock.freeze(clock.now() + timedelta(days=120)):
        lifecycle_actions.purge_contacts()
    assert made.contribution.contacts.exists()
    assert need.contribution.contacts.exists()


def test_the_contact_of_a_report_is_released_once_it_is_resolved(crew: Crew) -> None:
    made = report(crew)
    closure.close_situation(situation=crew.room.situation, user=crew.mayor)
    Signal.objects.update(ended_at=clock.now())
    assert retention.update_retention_holds() == 1
    assert made.contribution.contacts.get().keep_until == clock.today() + timedelta(days=90)


def test_a_helper_is_not_taken_from_an_open_request(crew: Crew, mayor: Client) -> None:
    place = crew.room.situation.territory
    match = workflow.propose_match(need=mutual_aid.need(place)[0], offer=mutual_aid.offer(place)[0], user=None)
    close_by_page(mayor, crew.room.situation)
    assert Match.objects.get().status == match.status
    assert Contribution.objects.get(pk=match.offer_id).state != State.ARCHIVED


def test_by_default_an_alert_a_closed_road_and_a_task_stay(crew: Crew, mayor: Client) -> None:
    situation = crew.room.situation
    alert, notice, task = (
        alerts_helpers.send(crew),
        publish_road(crew),
        tasks.task(situation.territory, situation=situation),
    )
    close_by_page(mayor, situation)
    home = Client().get("/t/bron/").text
    assert alerts_helpers.LOUD in home and ROAD in home
    assert "J’ai besoin d’aide" in home and 'href="tel:112"' in home
    assert alerts_helpers.LOUD in Client().get(url(situation, "public")).text
    listing = Client().get(reverse("crisis:notices", args=["bron"]))
    assert [row.title for _number, row, _own in listing.context["rows"]] == [ROAD] and not listing.context["changes"]
    task.refresh_from_db()
    assert task.ended_at is None
    assert "Reste ouvert" in crew.room.entries.latest("number").text
    assert ROAD in mayor.get(url(situation, "reopen")).text
    # Both can be ended later, without reopening.
    mayor.post(reverse("crisis:end_notice", args=[crew.room.pk, notice.signal_id]))
    assert ROAD not in Client().get("/t/bron/").text
    end = publication.create_alert(
        room=crew.room, user=crew.press, draft=alerts_helpers.draft(), follows=alert, is_end=True
    )
    assert alerts_queries.list_current(situation.territory) == [alert]
    publication.approve_alert(alert=end, user=crew.mayor)
    assert alerts_queries.list_current(situation.territory) == [end]


def test_what_is_ticked_is_ended_and_nothing_else(crew: Crew, mayor: Client) -> None:
    situation = crew.room.situation
    ended, kept, notice = (
        alerts_helpers.send(crew),
        alerts_helpers.send(crew, headline="Eau non potable"),
        publish_road(crew),
    )
    cancelled, left = (tasks.task(situation.territory, situation=situation) for _ in range(2))
    close_by_page(mayor, situation, end_alerts=[ended.pk], end_notices=[notice.pk], cancel_tasks=[cancelled.pk, "x"])
    cancel, still = alerts_queries.list_current(situation.territory)
    assert (cancel.type, cancel.follows, still) == (CapMessageType.CANCEL, ended, kept)
    page = Client().get(reverse("crisis:public_alerts", args=["bron"])).text
    assert "Fin de l’alerte" in page and "reprendre vos activités" not in page  # another alert is still in force
    cap = Client().get(reverse("crisis:cap", args=[cancel.uid])).text
    assert "<msgType>Cancel</msgType>" in cap and str(ended.uid) in cap and "AllClear" in cap
    assert Client().get(reverse("crisis:notice", args=[notice.contribution.reference])).context["is_over"]
    assert list(situation.tasks.filter(status=TaskStatus.DROPPED)) == [cancelled]
    assert list(situation.tasks.filter(ended_at=None)) == [left]


def test_an_archived_notice_is_not_announced_as_over(crew: Crew, client: Client) -> None:
    row = publish_road(crew).contribution
    lifecycle_actions.archive(contribution=row, by=rules.SYSTEM)
    for page in (reverse("crisis:notice", args=[row.reference]), reverse("crisis:notices", args=["bron"])):
        assert "peut être encore valable" in client.get(page).text


@pytest.mark.django_db
def test_closing_ends_the_activation_but_no_task(client: Client) -> None:
    activation = plan_active.activation()
    open_tasks = activation.situation.tasks.filter(ended_at=None).count()
    client.force_login(accounts.coordinator(activation.situation.territory))
    close_by_page(client, activation.situation)
    activation.refresh_from_db()
    assert activation.ended_at is not None
    assert activation.situation.tasks.filter(ended_at=None).count() == open_tasks


def test_reopening_restores_fiches_the_log_and_retention(crew: Crew, mayor: Client) -> None:
    situation, contact = crew.room.situation, lifecycle_actions.ContactDetails(email="ines@bron.example")
    states = [State.PUBLISHED, State.PROPOSED, State.RETURNED, State.ARCHIVED, State.REJECTED]
    rows = [contributions.contribution(state, situation=situation, contact=contact) for state in states]
    contributions.with_revision(rows[0], rules.Principal(author_of=rows[0].uid), title="Autre titre")
    kept_until = rows[0].contacts.get().keep_until
    close_by_page(mayor, situation)
    mayor.post(url(situation, "reopen"))
    mayor.post(url(situation, "reopen"))
    restored = [Contribution.objects.get(pk=row.pk) for row in rows]
    assert [row.state for row in restored] == states
    assert restored[0].has_waiting_revision and restored[1].due_at is not None
    assert rows[0].contacts.get().keep_until >= kept_until > clock.today() + timedelta(days=90)
    reopened = Situation.objects.get(pk=situation.pk)
    assert (reopened.is_closed, reopened.phase, ArchiveRow.objects.count()) == (False, situation.phase, 0)
    assert crew.room.entries.count() == 2
    assert situation.name in Client().get("/t/bron/").text
    close_by_page(mayor, situation)
    assert ArchiveRow.objects.count() == 1


def test_the_worker_finishes_a_reopening_and_stops_archiving(crew: Crew) -> None:
    situation = crew.room.situation
    for _ in range(4):
        contributions.contribution(State.PUBLISHED, situation=situation)
    closed = closure.close_situation(situation=situation, user=crew.mayor)
    close.process_closing(situation=closed, limit=3)
    reopened = closure.reopen_situation(situation=situation, user=crew.mayor)
    assert close.process_closing(situation=closed) == 0  # a worker that read it before it reopened
    assert reopen.restore_fiches(situation=reopened, limit=1) == 1
    assert (close.resume_closings_and_reopenings(), close.resume_closings_and_reopenings()) == (2, 0)
    assert set(Contribution.objects.filter(situation=situation).values_list("state", flat=True)) == {State.PUBLISHED}


def test_only_a_coordinator_reopens(crew: Crew, client: Client) -> None:
    page = url(closure.close_situation(situation=crew.room.situation, user=crew.mayor), "reopen")
    client.force_login(crew.press)
    assert (client.get(page).status_code, client.post(page).status_code) == (200, 403)
    client.force_login(crew.outsider)
    assert client.get(page).status_code == 403


def test_the_preview_omits_a_question_that_ending_its_alert_settles(crew: Crew) -> None:
    alert = alerts_helpers.send(crew)
    with clock.freeze(alert.expires_at - timedelta(minutes=5)):
        reminders.log_expiring_alerts()
        inventory = workspace_queries.load_open_inventory(crew.room)
    choices = closure.ClosingChoices(alert_ids=frozenset([alert.pk]))
    assert [group.kind for group in inventory.frozen] == ["log_entry"]
    assert closure.without_settled_questions(inventory, choices).frozen == []


def test_a_volunteer_is_not_a_listing_that_waits_at_the_closing(crew):
    situation = crew.room.situation
    mutual_aid.offer(situation.territory)
    assert moderation_situation.select_affected_by_closing(situation).count() == 1
    assert moderation_situation.group_by_theme(situation) == []
