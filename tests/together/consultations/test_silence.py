"""Silence and unsubmitted ballots are reported as what they are."""

import pytest
from django.test import Client
from django.urls import reverse

from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.enums import Access, ItemType, Method
from boucle.together.consultations.models import Answer, Quote
from tests.factories import consultations

pytestmark = pytest.mark.django_db


def test_both_sides_are_warned_of_an_unsubmitted_ballot_before_and_after_the_close(client: Client) -> None:
    row = consultations.consultation()
    round_ = consultations.open_round(row, [consultations.item(row) for _ in range(3)])
    consultations.answered(round_, 5)
    home, other = (f"/take-part/{consultations.participant(row)[1]}/" for _ in range(2))
    for number in (1, 2):
        assert "ne compteront" in client.post(f"{home}{number}/", {"value": 7}, follow=True).text
    client.force_login(consultations.facilitator(row))
    pages = [
        reverse(f"consultations:{name}", args=[row.contribution.reference])
        for name in ("facilitate", "rounds", "close")
    ]
    assert all("1 feuille est commencée" in client.get(page).text for page in pages)
    consultations.close_round(round_)
    assert "1 feuille n’a jamais été envoyée" in client.get(pages[1]).text
    assert "ne sont pas comptées" in Client().get(home).text
    assert "ne sont pas comptées" not in Client().get(other).text


def test_consensus_needs_the_whole_panel_and_a_published_verdict_does_not_move() -> None:
    row = consultations.consultation(Method.VOTE, access=Access.PANEL)
    consultations.invited(row, 3)
    consultations.open_round(row, [consultations.item(row, ItemType.PROPOSAL)])
    row = consultations.close(row)
    row.panel.update(invited_on=None)
    assert consultations_queries.count_electorate(row) == 3
    assert [consultations_queries.judge(row, ["yes"] * count, 3).outcome for count in (2, 3)] == [
        "consent",
        "consensus",
    ]
    assert not consultations_queries.judge(row, ["yes"] * 3, 3, is_blocked=True).compared.consensus.met
    row.electorate = None  # closed by an earlier release
    assert consultations_queries.judge(row, ["yes"] * 2, 3).outcome == "consensus"


def test_the_reasons_lead_to_the_choice_of_quotes_and_back(client: Client) -> None:
    row = consultations.consultation()
    round_ = consultations.open_round(row)
    consultations.answered(round_, 7, reason="Qui paie")
    consultations.close_round(round_)
    client.force_login(consultations.facilitator(row))
    reasons, key = reverse("consultations:reasons", args=[row.contribution.reference]), Answer.objects.get().pk.hex
    choice = reverse("consultations:quotes", args=[row.contribution.reference, 1]) + "?reasons"
    assert choice in client.get(reasons).text
    assert client.post(choice, {f"shown-{key}": 1, f"text-{key}": "Qui paie"})["Location"] == reasons
    assert Quote.objects.get().text == "Qui paie"
