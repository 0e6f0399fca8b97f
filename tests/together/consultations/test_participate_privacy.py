"""Identities are stored apart from answers: the rows of the two sides share no value."""

import uuid
from collections.abc import Iterable
from typing import Any

import pytest
from django.db import models
from django.test import Client

from boucle.foundation.lifecycle.models import Contact
from boucle.together.consultations.ballots import codes, receipts
from boucle.together.consultations.enums import Access, ItemType, Method
from boucle.together.consultations.models import (
    Answer,
    Attendance,
    Ballot,
    Consultation,
    Panellist,
    Participant,
    ShownFeedback,
    Vote,
)
from tests.factories import consultations as consultations_factories

pytestmark = pytest.mark.django_db
PANEL: tuple[type[models.Model], ...] = (Panellist, Attendance, Contact)
ANSWER_MODELS: tuple[type[models.Model], ...] = (Participant, Ballot, Answer, ShownFeedback, Vote)
SHARED = {"consultation_id", "group_id", "round_id"}  # thousands have the same: they tell nobody apart


def collect_identifying_values(kinds: Iterable[type[models.Model]]) -> set[str]:
    """Collect every stored value that could identify a person: texts, hashes, identifiers, timestamps."""
    return {
        text
        for kind in kinds
        for row in kind._default_manager.values()
        for name, value in row.items()
        if name not in SHARED
        for text in list_representations(value)
    }


def list_representations(value: Any) -> Iterable[str]:
    """Numbers and booleans are too common to link anything; a UUID has two spellings."""
    if isinstance(value, uuid.UUID):
        return (value.hex, str(value))
    if value is None or isinstance(value, bool | int | float) or value == "":
        return ()
    return (str(value),)


def taken_part(client: Client, **settings: Any) -> tuple[Consultation, list[str]]:
    """A panel of three, each of whom answers and sends in their own way; one opens the link only."""
    row = consultations_factories.consultation(access=Access.PANEL, **settings)
    invitations = consultations_factories.invited(row, 3)
    items = [consultations_factories.item(row), consultations_factories.item(row, ItemType.OPEN)]
    consultations_factories.open_round(row, items)
    for place, invitation in enumerate(invitations):
        page = f"/take-part/{invitation.code}/"
        client.get(page)
        if place < 2:
            client.post(f"{page}{items[0].number}/", {"value": str(place + 3), "reason": f"Raison {place}."})
            client.post(f"{page}{items[1].number}/", {"value": f"Texte {place}.", "may_quote": "on"})
            client.post(f"{page}send/")
    return row, [invitation.code for invitation in invitations]


def test_where_anonymity_is_set_no_value_is_on_both_sides(client: Client) -> None:
    taken_part(client, is_anonymous=True)
    assert (Participant.objects.count(), Ballot.objects.filter(is_sent=True).count(), Attendance.objects.count()) == (
        3,
        2,
        2,
    )
    assert collect_identifying_values(PANEL) & collect_identifying_values(ANSWER_MODELS) == set()
    assert set(Panellist.objects.values_list("key", flat=True)) == {None}


def test_the_same_search_finds_the_linking_key_when_one_is_stored(client: Client) -> None:
    taken_part(client, is_anonymous=False)
    shared = collect_identifying_values(PANEL) & collect_identifying_values(ANSWER_MODELS)
    assert {participant.pk.hex for participant in Participant.objects.all()} <= shared


def test_no_code_is_stored_on_either_side(client: Client) -> None:
    _row, drawn = taken_part(client)
    everything = collect_identifying_values(PANEL) | collect_identifying_values(ANSWER_MODELS)
    for code in drawn:
        assert not {code, codes.normalize_code(code)} & everything


def test_no_answer_column_holds_a_timestamp() -> None:
    moments = (models.DateField, models.TimeField)
    found = [field for kind in ANSWER_MODELS for field in kind._meta.get_fields() if isinstance(field, moments)]
    assert found == []


def test_no_ordering_of_answers_reveals_who_came_first(client: Client) -> None:
    """Keys of participants, ballots and answers are random, not sequential."""
    taken_part(client)
    assert {row.pk.version for kind in (Participant, Ballot, Answer) for row in kind._default_manager.all()} == {4}


def test_an_opinion_map_stores_votes_without_a_name(client: Client) -> None:
    row = consultations_factories.consultation(Method.OPINIONS, access=Access.PANEL)
    invitations = consultations_factories.invited(row)
    item = consultations_factories.item(row, ItemType.STATEMENT)
    consultations_factories.open_round(row, [item])
    for invitation in invitations:
        page = f"/take-part/{invitation.code}/"
        client.post(f"{page}vote/", {"item": item.number, "value": "1"})
        client.post(f"{page}finish/")
    assert (Vote.objects.count(), Attendance.objects.count()) == (2, 2)
    assert collect_identifying_values(PANEL) & collect_identifying_values(ANSWER_MODELS) == set()


def test_each_receipt_is_opened_by_its_owner_and_by_nobody_else(client: Client) -> None:
    taken_part(client)
    sent = list(Ballot.objects.filter(is_sent=True))
    ballots = [
        {answer.item.number: answer.value for answer in ballot.answers.select_related("item")} for ballot in sent
    ]
    opened = [
        [receipts.compute_receipt(ballot.salt, answers) == other.receipt for other in sent]
        for ballot, answers in zip(sent, ballots, strict=True)
    ]
    assert opened == [[True, False], [False, True]]


def test_a_page_of_a_participant_never_names_them(client: Client) -> None:
    _row, drawn = taken_part(client, is_anonymous=False)
    for code in drawn:
        html = client.get(f"/take-part/{code}/").content.decode()
        assert "@exemple.fr" not in html
