"""A decision: what is retained, what is not, and why; then each contributor is notified."""

from datetime import timedelta
from typing import Any

import pytest
from django.db import IntegrityError, transaction

from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.together.consultations.decisions import actions as decisions_actions
from boucle.together.consultations.decisions import queries as decisions_queries
from boucle.together.consultations.decisions.actions import ItemOutcome
from boucle.together.consultations.decisions.views import add_months
from boucle.together.consultations.enums import Access, ItemType, Method, Stage
from boucle.together.consultations.models import Consultation, Decision, Item, Outcome
from boucle.together.consultations.opinions import actions as opinions_actions
from boucle.together.consultations.panel import actions as panel_actions
from tests import scenes
from tests.factories import accounts
from tests.factories import consultations as consultations_factories
from tests.together.consultations.facilitate_helpers import client_for, consultation_url

pytestmark = pytest.mark.django_db


def closed(items: int = 2) -> tuple[Consultation, list[Item]]:
    row = consultations_factories.consultation()
    found = [consultations_factories.item(row) for _ in range(items)]
    consultations_factories.open_round(row, found)
    return consultations_factories.close(row), found


def decided(row: Consultation, outcomes: dict[Item, ItemOutcome], **changes: Any) -> Decision:
    options = {"text": "La commune prévient.", "review_on": clock.today() + timedelta(days=90), **changes}
    return decisions_actions.publish_decision(
        consultation=row, user=consultations_factories.facilitator(row), outcomes=outcomes, **options
    )


def choices(items: list[Item]) -> dict[Item, ItemOutcome]:
    return {item: ItemOutcome(at == 0, f"Parce que {at}.") for at, item in enumerate(items)}


@scenes.scene
def finished() -> tuple[Consultation, list[Item]]:
    return closed()


def test_a_decision_states_what_is_retained_what_is_not_and_why(finished: tuple[Consultation, list[Item]]) -> None:
    row, items = finished
    made_decision = decided(row, choices(items))
    assert Consultation.objects.get().stage == Stage.DECIDED
    assert made_decision.decided_by == consultations_factories.facilitator(row)
    outcomes = [(one.item, one.is_kept, one.reason) for one in decisions_queries.list_outcomes(row)]
    assert outcomes == [(items[0], True, "Parce que 0."), (items[1], False, "Parce que 1.")]


def test_every_participant_is_notified_once() -> None:
    row = consultations_factories.consultation(Method.OPINIONS, access=Access.PANEL, is_open_to_statements=True)
    item = consultations_factories.item(row, ItemType.STATEMENT)
    invited = consultations_factories.invited(row, 3)
    consultations_factories.open_round(row, [item])
    author = opinions_actions.submit_statement(consultation=row, text="Prévenir les écoles d’abord.").contribution
    addresses = [contact.email for one in invited[:2] if (contact := one.panellist.contact) is not None]
    twice = ContactDetails(email=addresses[0].upper())
    for details in (ContactDetails(email="autrice@exemple.fr"),):
        lifecycle_actions.save_contact(contribution=author, purpose=Purpose.AUTHOR, details=details)
    other = opinions_actions.submit_statement(consultation=row, text="Ouvrir les gymnases.").contribution
    lifecycle_actions.save_contact(contribution=other, purpose=Purpose.AUTHOR, details=twice)
    panel_actions.opt_out(panellist=invited[2].panellist)
    row = consultations_factories.close(row)
    decided(row, {item: ItemOutcome(True, "Oui.")})
    emails = OutgoingEmail.objects.filter(template=Template.PANEL_DECISION)
    assert sorted(email.contact.email for email in emails if email.contact) == sorted(
        ["autrice@exemple.fr", *addresses]
    )


def test_an_open_question_has_no_outcome() -> None:
    row = consultations_factories.consultation()
    items = [consultations_factories.item(row, ItemType.OPEN), consultations_factories.item(row)]
    never = consultations_factories.item(row)
    consultations_factories.open_round(row, items)
    row = consultations_factories.close(row)
    assert list(decisions_queries.list_decidable_items(row)) == [items[1]]
    decided(row, {items[1]: ItemOutcome(True, "Oui."), never: ItemOutcome(False, "Jamais demandé.")})
    assert Outcome.objects.count() == 1


@pytest.mark.parametrize(
    ("changes", "sentence"),
    [
        ({"text": " "}, "Enter the decision."),
        ({"text": "x" * 8001}, "Shorten the decision: it has more than 8,000 characters."),
        ({"review_on": clock.today()}, "The review date must be in the future."),
    ],
)
def test_an_incomplete_decision_is_rejected(changes: dict[str, Any], sentence: str, in_english: None) -> None:
    row, items = closed()
    with pytest.raises(NotAllowedError) as error:
        decided(row, choices(items), **changes)
    assert str(error.value) == sentence
    assert not Decision.objects.exists()


@pytest.mark.parametrize(
    ("choice", "sentence"),
    [
        (None, "Specify whether “"),
        (ItemOutcome(True, " "), "Enter a reason for “"),
        (ItemOutcome(True, "x" * 1001), "Shorten the reason for “"),
    ],
)
def test_each_item_has_its_outcome_and_its_reason(choice: ItemOutcome | None, sentence: str, in_english: None) -> None:
    row, items = closed()
    outcomes = {items[0]: ItemOutcome(True, "Oui.")} | ({items[1]: choice} if choice else {})
    with pytest.raises(NotAllowedError, match=sentence):
        decided(row, outcomes)
    assert not Decision.objects.exists() and not OutgoingEmail.objects.exists()


def test_one_decides_after_the_close_once_and_not_as_a_stranger(in_english: None) -> None:
    row = consultations_factories.consultation()
    item = consultations_factories.item(row)
    consultations_factories.open_round(row, [item])
    with pytest.raises(NotAllowedError, match="Close the consultation first"):
        decided(row, {item: ItemOutcome(True, "Oui.")})
    row = consultations_factories.close(row)
    with pytest.raises(ForbiddenError):
        decisions_actions.publish_decision(
            consultation=row, user=accounts.stranger(), text="Oui.", review_on=clock.today(), outcomes={}
        )
    decided(row, {item: ItemOutcome(True, "Oui.")})
    with pytest.raises(NotAllowedError, match="The decision is published already"):
        decided(row, {item: ItemOutcome(True, "Oui.")})


def test_the_database_refuses_an_outcome_without_a_reason(finished: tuple[Consultation, list[Item]]) -> None:
    row, items = finished
    decision = decided(row, choices(items))
    with pytest.raises(IntegrityError), transaction.atomic():
        Outcome.objects.filter(decision=decision).update(reason="")


def test_the_page_decides_and_one_reason_serves_every_line_not_retained() -> None:
    row, items = closed(3)
    client = client_for(consultations_factories.facilitator(row))
    data = {
        "text": "**Oui**, la commune prévient.",
        "review_on": str(clock.today() + timedelta(days=30)),
        f"kept_{items[0].number}": "yes",
        f"reason_{items[0].number}": "Le groupe est d’accord.",
        f"kept_{items[1].number}": "no",
        f"kept_{items[2].number}": "no",
        f"reason_{items[2].number}": "Trop cher.",
    }
    refused = client.post(consultation_url(row, "decision"), data)
    assert refused.status_code == 422
    assert refused.context["form"].errors[f"reason_{items[1].number}"] == [
        "Enter a reason, both for what is selected and for what is not."
    ]
    assert "Trop cher." in refused.content.decode()
    page = client.post(consultation_url(row, "decision"), data | {"others": "Hors de portée."}, follow=True)
    assert "The decision is published." in page.content.decode()
    assert [one.reason for one in decisions_queries.list_outcomes(row)] == [
        "Le groupe est d’accord.",
        "Hors de portée.",
        "Trop cher.",
    ]
    shown = client.get(consultation_url(row, "decision")).content.decode()
    assert "<strong>Oui</strong>, la commune prévient." in shown and "Hors de portée." in shown
    assert client.post(consultation_url(row, "decision"), data).status_code == 409


def test_the_page_proposes_what_the_rule_settled(finished: tuple[Consultation, list[Item]]) -> None:
    row, items = finished
    Item.objects.filter(pk=items[0].pk).update(verdict="agreed")
    Item.objects.filter(pk=items[1].pk).update(verdict="rejected")
    form = client_for(consultations_factories.facilitator(row)).get(consultation_url(row, "decision")).context["form"]
    assert [form[f"kept_{item.number}"].value() for item in items] == ["yes", "no"]


def test_a_review_is_some_months_later_even_at_the_end_of_a_month() -> None:
    day = clock.today().replace(year=2027, month=1, day=31)
    assert (str(add_months(day, 1)), str(add_months(day, 12))) == ("2027-02-28", "2028-01-31")
