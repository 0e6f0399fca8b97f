"""The dashboard shows the next step; rounds are planned, opened, extended and closed from one page."""

from datetime import timedelta
from typing import Any

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from boucle.foundation.core import clock
from boucle.together.consultations.enums import Access, ItemType, Method, Stage
from boucle.together.consultations.models import Consultation, Item
from boucle.together.consultations.rounds import next_step
from tests import scenes
from tests.factories import accounts
from tests.factories import consultations as consultations_factories
from tests.together.consultations.facilitate_helpers import client_for, consultation_url

pytestmark = pytest.mark.django_db


@scenes.scene
def row() -> Consultation:
    return consultations_factories.consultation(access=Access.PANEL)


@scenes.scene
def public_consultation() -> Consultation:
    return consultations_factories.consultation()


def format_future_datetime(**ahead: float) -> str:
    return timezone.localtime(clock.now() + timedelta(**ahead)).strftime("%Y-%m-%dT%H:%M")


def title(row: Consultation) -> str:
    return str(
        client_for(consultations_factories.facilitator(row))
        .get(consultation_url(row, "facilitate"))
        .context["step"]
        .title
    )


def test_the_dashboard_leads_from_the_first_draft_to_the_decision(row: Consultation) -> None:
    client = client_for(consultations_factories.facilitator(row))
    assert title(row) == "Write the questions"
    item = consultations_factories.item(row)
    assert title(row) == "Invite people"
    consultations_factories.invited(row, 2)
    assert title(row) == "Plan the first round"
    client.post(consultation_url(row, "rounds"), {"items": [item.pk]})
    assert title(row) == "Open the first round"
    client.post(consultation_url(row, "round_open", 1))
    assert title(row) == "Round 1 is open"
    client.post(consultation_url(row, "round_close", 1))
    assert title(row) == "Prepare round 2, or close"
    client.post(consultation_url(row, "rounds"), {"items": [item.pk]})
    assert title(row) == "Open round 2"
    client.post(consultation_url(row, "close"))
    assert title(row) == "Decide"
    client.post(
        consultation_url(row, "decision"),
        {
            "text": "Oui.",
            "review_on": str(clock.today() + timedelta(days=9)),
            f"kept_{item.number}": "yes",
            f"reason_{item.number}": "Tous.",
        },
    )
    assert title(row) == "It is decided"


def test_one_round_methods_lead_to_their_close_and_consent_to_its_own_dashboard() -> None:
    row = consultations_factories.consultation(Method.VOTE)
    consultations_factories.close_round(
        consultations_factories.open_round(row, [consultations_factories.item(row, ItemType.PROPOSAL)])
    )
    assert title(row) == "Close the consultation"
    assert title(consultations_factories.consultation(Method.CONSENT)) == "Lead the proposal"


def test_a_round_is_planned_changed_opened_and_extended(public_consultation: Consultation) -> None:
    row = public_consultation
    client = client_for(consultations_factories.facilitator(row))
    first, second = consultations_factories.item(row), consultations_factories.item(row)
    form = client.get(consultation_url(row, "rounds")).context["form"]
    assert form["items"].value() == [str(first.pk), str(second.pk)]
    assert form["closes_at"].value() is not None
    data: dict[str, Any] = {
        "items": [first.pk],
        "introduction": "Bonjour",
        "closes_at": format_future_datetime(days=2),
    }
    client.post(consultation_url(row, "rounds"), data)
    client.post(consultation_url(row, "rounds"), data | {"items": [first.pk, second.pk]})
    round_ = row.rounds.get()
    assert ([asked.item for asked in round_.asked.all()], round_.introduction) == ([first, second], "Bonjour")
    assert "Round 1 is open." in client.post(consultation_url(row, "round_open", 1), follow=True).content.decode()
    later = format_future_datetime(days=5)
    client.post(consultation_url(row, "round_extend", 1), {"closes_at": later})
    round_.refresh_from_db()
    assert timezone.localtime(round_.closes_at).strftime("%Y-%m-%dT%H:%M") == later
    client.post(consultation_url(row, "round_extend", 1), {"closes_at": ""})
    round_.refresh_from_db()
    assert round_.closes_at is None


@pytest.mark.parametrize(
    ("form_data", "field", "sentence"),
    [
        ({"items": []}, "items", "A round must have at least one question."),
        ({"closes_at": "2020-01-01T10:00"}, "closes_at", "This end date has passed: choose a later one."),
        (
            {"opens_at": "2040-01-02T10:00", "closes_at": "2040-01-01T10:00"},
            "closes_at",
            "A round ends after it begins.",
        ),
        ({"closes_at": "demain"}, "closes_at", "Enter a valid date/time."),
    ],
)
def test_an_invalid_schedule_is_reported_and_the_input_preserved(
    public_consultation: Consultation, form_data: dict[str, Any], field: str, sentence: str
) -> None:
    row = public_consultation
    sent = {"items": [consultations_factories.item(row).pk], "introduction": "Mes mots à moi"} | form_data
    answer = client_for(consultations_factories.facilitator(row)).post(consultation_url(row, "rounds"), sent)
    assert answer.status_code == 422
    assert answer.context["form"].errors[field] == [sentence]
    assert "Mes mots à moi" in answer.content.decode()
    assert not row.rounds.exists()


def test_a_round_that_cannot_be_opened_or_closed_is_reported(row: Consultation) -> None:
    client = client_for(consultations_factories.facilitator(row))
    client.post(consultation_url(row, "rounds"), {"items": [consultations_factories.item(row).pk]})
    page = client.post(consultation_url(row, "round_open", 1), follow=True)
    assert "Invite at least two people" in page.content.decode()
    assert (
        "This round is not open." in client.post(consultation_url(row, "round_close", 1), follow=True).content.decode()
    )
    assert "there is nothing to close" in client.post(consultation_url(row, "close"), follow=True).content.decode()
    refused = client.post(consultation_url(row, "round_extend", 1), {"closes_at": "2020-01-01T10:00"})
    assert refused.status_code == 422
    assert client.post(consultation_url(row, "round_open", 9)).status_code == 404
    assert Consultation.objects.get().stage == Stage.DRAFT


def test_the_second_round_proposes_what_is_not_settled_and_what_the_coding_made(
    public_consultation: Consultation,
) -> None:
    row = public_consultation
    question = consultations_factories.item(row, ItemType.OPEN)
    settled, moving = consultations_factories.item(row), consultations_factories.item(row)
    consultations_factories.close_round(consultations_factories.open_round(row, [question, settled, moving]))
    Item.objects.filter(pk=settled.pk).update(verdict="agreed")
    Item.objects.exclude(pk=settled.pk).update(verdict="", settled_in=None)
    coded = consultations_factories.item(row, text="Venue d’un code")
    assert next_step.list_items_for_next_round(row, list(row.rounds.all())) == [moving, coded]


def test_a_stranger_cannot_open_or_close_a_round(public_consultation: Consultation) -> None:
    row = public_consultation
    consultations_factories.open_round(row)
    client = client_for(accounts.stranger())
    for route, rest in (
        ("rounds", ()),
        ("round_open", (1,)),
        ("round_close", (1,)),
        ("round_extend", (1,)),
        ("close", ()),
        ("paper", ()),
        ("decision", ()),
    ):
        assert client.post(consultation_url(row, route, *rest)).status_code == 403
    assert Consultation.objects.get().stage == Stage.OPEN


def test_a_crisis_proposes_a_day_and_calm_two_weeks() -> None:
    ends = []
    for is_fast in (True, False):
        row = consultations_factories.consultation(is_fast=is_fast)
        consultations_factories.item(row)
        form = client_for(consultations_factories.facilitator(row)).get(consultation_url(row, "rounds")).context["form"]
        ends.append((form.initial["closes_at"].date() - clock.today()).days)
    assert ends == [1, 14]


@pytest.mark.parametrize("route", ["facilitate", "rounds"])
def test_query_count_does_not_grow_with_participants(row: Consultation, route: str) -> None:
    client = client_for(consultations_factories.facilitator(row))
    consultations_factories.invited(row, 2)
    consultations_factories.open_round(row)
    counts = []
    for _ in range(2):
        with CaptureQueriesContext(connection) as queries:
            client.get(consultation_url(row, route))
        counts.append(len(queries))
        consultations_factories.invited(row, 10)
    assert counts[1] <= counts[0]
