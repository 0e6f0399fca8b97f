"""Alerts: written by one person, approved by another, then public; exercises are never published."""

from datetime import timedelta

import pytest
from django.core.exceptions import PermissionDenied
from django.db import IntegrityError, transaction
from django.test import Client
from django.urls import reverse

from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.alerts.actions import publication, reminders
from boucle.during.crisis.alerts.actions.publication import StaleAlertError
from boucle.during.crisis.enums import CapMessageType, CapStatus, EntryKind
from boucle.during.crisis.models import PublicAlert
from boucle.during.crisis.open_items.actions import escalation
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations import actions as situations_actions
from tests import scenes
from tests.during.crisis.alerts.alerts_helpers import LOUD, draft, send, write
from tests.factories import contributions, rooms
from tests.factories.rooms import Crew

pytestmark = pytest.mark.essential


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


@scenes.scene
def players() -> Crew:
    return rooms.crew(is_exercise=True)


def test_somebody_else_approves_and_the_log_has_it(crew: Crew) -> None:
    alert = write(crew)
    for user in (crew.phone, crew.outsider):
        with pytest.raises(PermissionDenied):
            publication.approve_alert(alert=alert, user=user)
    with pytest.raises(NotAllowedError, match="par une autre personne"):
        publication.approve_alert(alert=alert, user=crew.press)
    sent = publication.approve_alert(alert=alert, user=crew.mayor, role="Mayor")
    assert publication.approve_alert(alert=alert, user=crew.mayor) == sent  # pressed twice
    entry = crew.room.entries.get()
    assert (entry.role, LOUD in entry.text) == ("Mayor", True)
    assert alerts_queries.list_current(crew.room.situation.territory) == [sent]


def test_the_database_forbids_approving_ones_own_alert(crew: Crew) -> None:
    alert = write(crew)
    with pytest.raises(IntegrityError), transaction.atomic():
        PublicAlert.objects.filter(pk=alert.pk).update(approved_by=crew.press, sent_at=clock.now())
    with pytest.raises(IntegrityError), transaction.atomic():
        PublicAlert.objects.filter(pk=alert.pk).update(expires_at=alert.begins_at)


def test_what_is_approved_is_what_was_read(crew: Crew) -> None:
    alert = write(crew)
    seen = alert.written_at
    publication.update_alert(alert=alert, user=crew.phone, draft=draft(headline="Autre chose"), seen=seen)
    with pytest.raises(StaleAlertError):
        publication.approve_alert(alert=alert, user=crew.mayor, seen=seen)
    sent = publication.approve_alert(alert=alert, user=crew.mayor)
    with pytest.raises(NotAllowedError, match="n’est plus modifiable"):
        publication.update_alert(alert=sent, user=crew.press, draft=draft(), seen=None)
    publication.discard_alert(alert=sent, user=crew.press)
    assert alerts_queries.find_public(sent.uid) == sent


def test_an_update_replaces_an_alert_once_and_an_end_ends_it(crew: Crew) -> None:
    place, first = crew.room.situation.territory, send(crew)
    update, rival = (
        publication.create_alert(room=crew.room, user=crew.press, draft=draft(headline=words), follows=first)
        for words in ("L’eau monte encore", "L’eau baisse")
    )
    assert alerts_queries.list_current(place) == [first]
    update = publication.approve_alert(alert=update, user=crew.mayor)
    with pytest.raises(NotAllowedError):
        publication.approve_alert(alert=rival, user=crew.mayor)
    assert alerts_queries.list_current(place) == [update]
    end = publication.create_alert(room=crew.room, user=crew.press, draft=draft(), follows=update, is_end=True)
    end = publication.approve_alert(alert=end, user=crew.mayor)
    assert (end.type, [each.type for each in alerts_queries.list_current(place)]) == (CapMessageType.CANCEL, ["Cancel"])
    with pytest.raises(NotAllowedError):
        publication.create_alert(room=crew.room, user=crew.press, draft=draft(), follows=end)


def test_an_alert_has_an_end_and_the_log_asks_who_renews_it(crew: Crew) -> None:
    for hours in (-1, 24 * 8):
        with pytest.raises(NotAllowedError):
            write(crew, hours=hours)
    alert, place = send(crew), crew.room.situation.territory
    assert reminders.log_expiring_alerts() == 0
    with clock.freeze(alert.expires_at - timedelta(minutes=20)):
        assert (reminders.log_expiring_alerts(), reminders.log_expiring_alerts()) == (1, 0)
        question = crew.room.entries.get(kind=EntryKind.QUESTION)
    revision = type(place).objects.get(pk=place.pk).revision
    with clock.freeze(alert.expires_at + timedelta(minutes=1)):
        assert alerts_queries.list_current(place) == []
        assert (reminders.log_expiring_alerts(), reminders.log_expiring_alerts()) == (1, 0)
    assert not question.settled_by.exists()
    assert type(place).objects.get(pk=place.pk).revision > revision


def test_whoever_renews_an_alert_answers_the_question(crew: Crew) -> None:
    alert = send(crew)
    with clock.freeze(alert.expires_at - timedelta(minutes=20)):
        reminders.log_expiring_alerts()
        update = publication.create_alert(room=crew.room, user=crew.press, draft=draft(), follows=alert)
        publication.approve_alert(alert=update, user=crew.mayor)
        assert alerts_queries.find_reminder(alert) is None


def test_nothing_of_an_exercise_is_public(players: Crew, client: Client) -> None:
    alert = send(players)
    place = players.room.situation.territory
    assert alert.status == CapStatus.EXERCISE
    for address in (
        reverse("crisis:public_alerts", args=[place.slug]),
        reverse("crisis:alerts_feed", args=[place.slug]),
    ):
        assert LOUD not in client.get(address).content.decode()
    assert client.get(reverse("crisis:cap", args=[alert.uid])).status_code == 404
    client.force_login(players.phone)
    file = client.get(reverse("crisis:download_alert", args=[players.room.pk, alert.pk]))
    assert "exercise-" in file["Content-Disposition"] and file.content.decode().count("EXERCICE") == 5


def test_the_public_of_a_commune_reads_what_concerns_it(crew: Crew) -> None:
    bron, around = crew.room.situation.territory, contributions.metropole()
    oullins = contributions.commune("Oullins")
    everywhere = send(crew)
    only_bron = send(crew, communes=[bron])
    assert alerts_queries.list_current(bron) == [only_bron, everywhere]
    assert alerts_queries.list_current(around) == [only_bron, everywhere]
    assert alerts_queries.list_current(oullins) == []


@pytest.mark.parametrize("delay", [timedelta(minutes=-25), timedelta(days=3)])
def test_staff_are_emailed_about_an_expiry_until_a_person_decides(crew: Crew, delay: timedelta) -> None:
    alert = send(crew)
    with clock.freeze(alert.expires_at + delay):
        reminders.log_expiring_alerts()
        assert escalation.escalate_items() == 1
    assert "alerte" in OutgoingEmail.objects.latest("pk").context["items"][0]["status"]
    with clock.freeze(alert.expires_at + timedelta(days=4)):
        reminders.log_expiring_alerts()
        assert escalation.escalate_items() == 1


def test_staff_are_emailed_before_and_after_an_alert_kept_at_closing_expires(crew: Crew) -> None:
    alert = send(crew)
    situations_actions.close(situation=crew.room.situation, by=crew.mayor, report={})
    assert escalation.escalate_items() == 0
    with clock.freeze(alert.expires_at - timedelta(minutes=20)):
        assert escalation.escalate_items() == 1
    with clock.freeze(alert.expires_at + timedelta(minutes=41)):  # digests are an hour apart
        assert escalation.escalate_items() == 1
