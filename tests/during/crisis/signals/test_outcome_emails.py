"""Reporters are emailed the outcome of their report."""

import re

from django.core import mail
from django.test import Client
from django.urls import reverse

from boucle.during.crisis.enums import FirstHand
from boucle.during.crisis.models import Message, Signal
from boucle.during.crisis.signals import routing
from boucle.during.crisis.signals.actions import verification
from boucle.during.crisis.signals.actions.verification import Evidence
from boucle.during.crisis.signals.notices import actions as notices_actions
from boucle.during.crisis.signals.reporting import actions as reporting_actions
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.messages import jobs as messages_jobs
from boucle.foundation.messages.models import OutgoingEmail
from tests import scenes
from tests.factories import rooms
from tests.factories.rooms import Crew

SEEN = Evidence(first_hand=FirstHand.TEAM, note="patrouille 2, chez Mme Dupont")


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


def report(crew: Crew, email: str = "awa@boucle.example") -> Signal:
    place = crew.room.situation.territory
    made = reporting_actions.submit_observation(
        route=routing.find_route(place, {}, []),
        content={"title": "Pont", "text": "Le pont bouge", "territory": place.code},
        photo=None,
        contact=ContactDetails(email=email),
        author="",
        follow=lambda secret: reverse("crisis:follow", args=[secret]),
    )
    return made.contribution.messages.get().signal


def read_emails() -> list[str]:
    """Return the emails sent since the last call, without receipts."""
    mail.outbox.clear()
    messages_jobs.send_all_due()
    return [f"{email.subject}\n{email.body}" for email in mail.outbox]


def test_a_reporter_is_notified_once_and_again_when_the_verdict_changes(crew: Crew) -> None:
    signal = report(crew)
    read_emails()
    verification.confirm_signal(signal=signal, user=crew.checker, evidence=SEEN, answer="Le pont est fermé.")
    (email,) = read_emails()
    assert email.startswith("Vous aviez raison") and "Le pont est fermé." in email and "/reported/" in email
    assert "Dupont" not in email
    verification.retract_decision(signal=signal, user=crew.checker, reason="C’était le vent")
    verification.confirm_signal(signal=signal, user=crew.checker, evidence=SEEN)
    assert read_emails() == []
    verification.retract_decision(signal=signal, user=crew.checker, reason="C’était le vent")
    verification.deny_signal(signal=signal, user=crew.checker, evidence=SEEN)
    words = {"title": "Le pont tient", "said": "Le pont bouge"}
    notices_actions.publish_notice(signal=signal, user=crew.press, content=words)
    (corrected,) = read_emails()
    assert "ce n’est pas le cas" in corrected
    private = re.findall(r"/reported/\S+", corrected)[0]
    assert "Le pont tient" in Client().get(private).content.decode()


def test_in_an_exercise_nobody_outside_is_emailed(crew: Crew) -> None:
    signal = report(crew)
    read_emails()
    players = rooms.crew(is_exercise=True)
    played = rooms.signal(players.room, "Le pont bouge")
    Message.objects.filter(signal=signal).update(signal=played)
    verification.confirm_signal(signal=played, user=players.checker, evidence=SEEN)
    assert read_emails() == []


def test_no_subject_quotes_a_report(crew: Crew) -> None:
    reference = report(crew).messages.get().contribution.reference
    messages_jobs.send_all_due()
    [receipt] = [each for each in mail.outbox if each.to == ["awa@boucle.example"]]
    assert receipt.subject == f"Bien reçu : {reference}"
    OutgoingEmail.objects.filter(template="receipt").update(template="returned", sent_at=None, next_at=clock.now())
    messages_jobs.send_all_due()
    assert "message privé" in mail.outbox[-1].subject
