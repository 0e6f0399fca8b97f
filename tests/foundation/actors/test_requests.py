"""Requests between two actors: sent by email, answered once; nothing is disclosed unless both agree."""

import json
import uuid
from datetime import timedelta
from typing import Any

import pytest
from django.core import mail
from django.db import IntegrityError, transaction

from boucle.foundation.actors import rules as actors_rules
from boucle.foundation.actors.actions import consent, meetings, retention
from boucle.foundation.actors.actions import ties as actors_ties
from boucle.foundation.actors.enums import RequestStatus
from boucle.foundation.actors.models import Actor, Meeting, Tie
from boucle.foundation.actors.queries import ties
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.models import Link
from boucle.foundation.messages import jobs as messages_jobs
from boucle.foundation.messages.models import OutgoingEmail
from tests import scenes
from tests.factories import actors

pytestmark = pytest.mark.django_db
LEA, REGIE = "lea@acteurs.example", "regie@acteurs.example"
Made = tuple[Actor, str]


@scenes.scene
def lea() -> Made:
    return actors.researcher("Léa Pré", is_person=True, email=LEA)


@scenes.scene
def regie() -> Made:
    return actors.practitioner("Régie des eaux", email=REGIE)


def delivered() -> list[tuple[str, str]]:
    """Return the recipient and full text of each sent email."""
    mail.outbox.clear()
    messages_jobs.send_due()
    return [(email.to[0], f"{email.subject}\n{email.body}") for email in mail.outbox]


def dump_stored_data() -> str:
    """Return everything stored in the meeting and email tables."""
    return json.dumps([*Meeting.objects.values(), *OutgoingEmail.objects.values("context", "once")], default=str)


def test_a_message_arrives_without_the_address_of_its_sender(lea: Made, regie: Made) -> None:
    delivered()
    actors.asked_meeting(lea, regie[0], "Je cherche un réservoir.")
    [(to, text)] = delivered()
    assert to == REGIE
    assert "Je cherche un réservoir." in text and "Léa Pré" in text and "/meeting/" in text
    assert LEA not in text


def test_when_both_agree_each_gets_the_other_one_s_address(lea: Made, regie: Made) -> None:
    meeting = actors.asked_meeting(lea, regie[0])
    delivered()
    meetings.accept_meeting(meeting=meeting)
    result = dict(delivered())
    assert set(result) == {LEA, REGIE}
    assert REGIE in result[LEA] and LEA in result[REGIE]
    assert LEA not in dump_stored_data() and REGIE not in dump_stored_data() and "Bonjour." not in dump_stored_data()


def test_declining_discloses_nothing_and_deletes_the_message(lea: Made, regie: Made) -> None:
    meeting = actors.asked_meeting(lea, regie[0], "Je cherche un réservoir.")
    delivered()
    meetings.decline_meeting(meeting=meeting)
    assert delivered() == []
    meeting.refresh_from_db()
    assert (meeting.answer, meeting.words) == (RequestStatus.DECLINED, "")
    assert "réservoir" not in dump_stored_data()


def test_an_unanswered_request_discloses_nothing_and_is_purged(lea: Made, regie: Made) -> None:
    meeting = actors.asked_meeting(lea, regie[0])
    delivered()
    with clock.freeze(clock.now() + timedelta(days=31)):
        with pytest.raises(rules.NotAllowedError):
            meetings.accept_meeting(meeting=meeting)
        retention.expire_and_purge_requests()
        assert Meeting.objects.get().answer == RequestStatus.EXPIRED
    assert delivered() == []
    with clock.freeze(clock.now() + timedelta(days=122)):
        retention.expire_and_purge_requests()
    assert Meeting.objects.count() == 0


def test_a_request_is_answered_once(lea: Made, regie: Made) -> None:
    meeting = actors.asked_meeting(lea, regie[0])
    meetings.accept_meeting(meeting=meeting)
    for again in (
        meetings.accept_meeting,
        meetings.decline_meeting,
    ):
        with pytest.raises(rules.NotAllowedError):
            again(meeting=meeting)
    assert OutgoingEmail.objects.filter(template="meeting_made").count() == 2


def test_the_same_form_twice_asks_once(lea: Made, regie: Made) -> None:
    key = uuid.uuid4()
    first = actors.asked_meeting(lea, regie[0], form_key=key)
    assert actors.asked_meeting(lea, regie[0], form_key=key) == first
    assert OutgoingEmail.objects.filter(template="meeting_asked").count() == 1


def test_an_actor_cannot_contact_the_same_actor_twice(lea: Made, regie: Made) -> None:
    meetings.decline_meeting(meeting=actors.asked_meeting(lea, regie[0]))
    with pytest.raises(rules.NotAllowedError, match="déjà écrit"):
        actors.asked_meeting(lea, regie[0])
    actors.asked_meeting(regie, lea[0])


def test_two_actors_who_contact_each_other_at_once_are_told_so(lea: Made, regie: Made) -> None:
    actors.asked_meeting(lea, regie[0])
    with pytest.raises(rules.NotAllowedError, match="Entre-temps"):
        actors.asked_meeting(regie, lea[0])


def test_nobody_writes_to_a_whole_directory(lea: Made) -> None:
    for number in range(actors_rules.MAX_PENDING_REQUESTS):
        actors.asked_meeting(lea, actors.actor(f"Fontaine {number}"))
    with pytest.raises(rules.NotAllowedError, match="attendent une réponse"):
        actors.asked_meeting(lea, actors.actor("La fontaine de trop"))


@pytest.mark.parametrize("who", ["stranger", "other"])
def test_nobody_writes_in_the_name_of_another(lea: Made, regie: Made, who: str) -> None:
    secret = regie[1] if who == "other" else "un-secret-faux"
    with pytest.raises(rules.ForbiddenError):
        actors.asked_meeting((lea[0], secret), regie[0])


def test_whoever_left_the_directory_neither_asks_nor_is_asked(lea: Made, regie: Made) -> None:
    meeting = actors.asked_meeting(lea, regie[0])
    consent.withdraw_consent(contribution=lea[0].contribution, by=rules.Principal(secret=lea[1]))
    with pytest.raises(rules.NotAllowedError, match="close"):
        meetings.accept_meeting(meeting=meeting)
    assert Meeting.objects.get().words == ""
    gone = actors.find(lea[0].pk)
    with pytest.raises(rules.NotAllowedError, match="n’est plus dans l’annuaire"):
        actors.asked_meeting(regie, gone)
    with pytest.raises(rules.NotAllowedError, match="Dès que vous serez"):
        actors.asked_meeting((gone, lea[1]), regie[0])


def test_a_tie_is_shown_once_the_other_has_confirmed(lea: Made, regie: Made) -> None:
    delivered()
    tie = actors.asked_tie(lea, regie[0], actors.theme("eau"))
    assert ties.list_actor_ties(lea[0]) == []
    [(to, text)] = delivered()
    assert to == REGIE and "Travaillez-vous avec Léa Pré" in text and LEA not in text
    actors_ties.accept_tie(tie=tie)
    assert ties.list_actor_ties(regie[0]) == [tie]


def test_a_tie_that_is_declined_is_never_shown(lea: Made, regie: Made) -> None:
    actors_ties.decline_tie(tie=actors.asked_tie(lea, regie[0]))
    assert ties.list_actor_ties(lea[0]) == []


def test_after_a_no_the_same_one_is_not_asked_again_but_may_ask(lea: Made, regie: Made) -> None:
    actors_ties.decline_tie(tie=actors.asked_tie(lea, regie[0]))
    with pytest.raises(rules.NotAllowedError, match="une fois suffit"):
        actors.asked_tie(lea, regie[0])
    assert actors.asked_tie(regie, lea[0]).answer == RequestStatus.ASKED


def test_either_of_the_two_ends_a_tie_and_a_stranger_does_not(lea: Made, regie: Made) -> None:
    tie = actors.tied(lea, regie[0])
    stranger, secret = actors.practitioner("Puits du Bourg")
    with pytest.raises(rules.NotAllowedError):
        actors_ties.end_tie(tie=tie, actor=stranger, by=rules.Principal(secret=secret))
    actors_ties.end_tie(tie=tie, actor=regie[0], by=rules.Principal(secret=regie[1]))
    assert ties.list_actor_ties(lea[0]) == [] and Link.objects.count() == 0
    assert actors.tied(regie, lea[0]).answer == RequestStatus.ACCEPTED


def test_two_are_joined_once_whoever_asks(lea: Made, regie: Made) -> None:
    actors.asked_tie(lea, regie[0])
    with pytest.raises(rules.NotAllowedError, match="existe déjà"):
        actors.asked_tie(regie, lea[0])


def test_the_ties_of_somebody_who_left_are_shown_no_more(lea: Made, regie: Made) -> None:
    actors.tied(lea, regie[0])
    consent.withdraw_consent(contribution=lea[0].contribution, by=rules.Principal(secret=lea[1]))
    assert ties.list_actor_ties(regie[0]) == []
    assert ties.list_territory_ties(actors.place()) == []


@pytest.mark.parametrize(
    "change",
    [
        {"answer": "perhaps"},
        {"answer": RequestStatus.ACCEPTED, "words": ""},
        {"answered_at": "2026-01-01T00:00Z"},
        {"answer": RequestStatus.DECLINED, "answered_at": "2026-01-01T00:00Z"},
    ],
)
def test_the_database_rejects_an_invalid_meeting(lea: Made, regie: Made, change: dict[str, Any]) -> None:
    meeting = actors.asked_meeting(lea, regie[0], "Des mots.")
    with pytest.raises(IntegrityError), transaction.atomic():
        Meeting.objects.filter(pk=meeting.pk).update(**change)


@pytest.mark.parametrize("model", [Tie, Meeting])
def test_the_database_rejects_a_request_to_oneself(lea: Made, regie: Made, model: type[Tie] | type[Meeting]) -> None:
    row = actors.asked_tie(lea, regie[0]) if model is Tie else actors.asked_meeting(lea, regie[0])
    with pytest.raises(IntegrityError), transaction.atomic():
        model._default_manager.filter(pk=row.pk).update(asked=lea[0].pk)


def test_the_database_refuses_a_tie_without_a_known_answer_or_a_date(lea: Made, regie: Made) -> None:
    tie = actors.asked_tie(lea, regie[0])
    for change in ({"answer": "perhaps"}, {"answer": RequestStatus.ACCEPTED}):
        with pytest.raises(IntegrityError), transaction.atomic():
            Tie.objects.filter(pk=tie.pk).update(**change)
