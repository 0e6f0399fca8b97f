"""One flow per method, driven by emails alone: six people who only click on their emails reach the end.

One of them loses every email and answers from another device each time; one has no email, and a code on paper.
"""

from collections.abc import Mapping
from contextlib import AbstractContextManager
from datetime import timedelta

import pytest

from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.coding.actions import codebook as codebook_actions
from boucle.together.consultations.consent import actions as consent_actions
from boucle.together.consultations.consent import process
from boucle.together.consultations.decisions import actions as decisions_actions
from boucle.together.consultations.enums import Access, ConsentStep, ItemType, Method
from boucle.together.consultations.models import Answer, Ballot, Consultation, Item, Panellist
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.rounds import actions as rounds_actions
from boucle.together.consultations.rounds import next_step
from boucle.together.consultations.vote import results as vote_results
from tests import scenes
from tests.factories import consultations as consultations_factories
from tests.together.consultations.facilitate_helpers import client_for, consultation_url
from tests.together.consultations.participants import Person, link

pytestmark = pytest.mark.django_db
FORGETFUL = 4  # of the five who have an address


class Group:
    """The people of one consultation, and what its facilitator does between their emails."""

    def __init__(self, method: Method) -> None:
        self.row = consultations_factories.consultation(method, access=Access.PANEL)
        self.user = consultations_factories.facilitator(self.row)
        self.people = [Person(f"p{number}@exemple.fr", keeps_device=number != FORGETFUL) for number in range(5)]
        for person in self.people:
            self.invite(ContactDetails(email=person.address))
        self.invite(ContactDetails(name="Voisine du 4e"))
        self.people.append(Person())
        self.code = self.printed()

    def invite(self, details: ContactDetails) -> None:
        panel_actions.invite_person(consultation=self.row, user=self.user, details=details)

    def printed(self) -> str:
        """The code of a letter on paper, as the facilitator prints it."""
        somebody = Panellist.objects.get(contact__email="", consultation=self.row)
        page = client_for(self.user).post(consultation_url(self.row, "letters"), {"who": [somebody.pk]})
        return str(page.context["letters"][0]["code"])

    def everybody(self, *values: Mapping[str, object]) -> None:
        """Each does what their letter says: the same, or each their own."""
        for place, person in enumerate(self.people):
            value = values[place % len(values)]
            if not person.address:
                person.visit(f"/take-part/{self.code}/", **value)
                continue
            if place == FORGETFUL:
                person.ask_again()
            person.answer(**value)

    def sent(self) -> int:
        self.row.refresh_from_db()
        return Ballot.objects.filter(round__consultation=self.row, round__closed_at=None, is_sent=True).count()

    def decide(self) -> None:
        """The end: everybody with an address is led to what was decided."""
        self.row = consultations_factories.close(self.row)
        items = self.row.items.exclude(type=ItemType.OPEN)
        decisions_actions.publish_decision(
            consultation=self.row,
            user=self.user,
            text="La commune commence lundi.",
            review_on=(clock.now() + timedelta(days=90)).date(),
            outcomes={item: decisions_actions.ItemOutcome(True, "Le groupe le demande.") for item in items},
        )
        for person in self.people[:5]:
            page = person.client.get(link(person.letter()))
            assert "La commune commence lundi." in page.content.decode()


def days(number: int) -> AbstractContextManager[None]:
    return clock.freeze(clock.now() + timedelta(days=number))


@scenes.scene
def asked_group() -> Group:
    """A Delphi whose first round, an open question, six people answered from their emails."""
    group = Group(Method.DELPHI)
    consultations_factories.open_round(
        group.row, [consultations_factories.item(group.row, ItemType.OPEN, "Que manque-t-il le soir ?")]
    )
    group.everybody({"value": "Une lampe dans l’escalier.", "may_quote": "on"})
    return group


def test_a_three_round_delphi_is_completed_from_its_emails(asked_group: Group) -> None:
    group = asked_group
    assert group.sent() == 6
    consultations_factories.close_round(group.row.rounds.get(number=1))
    group.row.refresh_from_db()
    assert next_step.get_next_step(group.row, list(group.row.rounds.all())).route == "coding"
    item = create_item_from_answers(group.row, group.row.items.get())
    with days(7):
        consultations_factories.open_round(group.row, [item])
        group.everybody(*({"value": str(mark)} for mark in (1, 9, 2, 8, 1, 9)))
        seen = group.people[0].seen
        assert "Née de 6 réponses libres d’un tour précédent" in seen and "Une lampe, dit quelqu’un." in seen
        assert "Vos réponses précédentes" in seen or "Une lampe dans l’escalier." in seen
        assert group.sent() == 6
        consultations_factories.close_round(group.row.rounds.get(number=2))
    with days(14):
        consultations_factories.open_round(group.row, [item])
        group.everybody({"value": "8"})
        assert "Trait sous le 1" in group.people[0].seen  # their own mark, found again by the new link
        assert "Trait sous" in group.people[FORGETFUL].seen  # the latest email is enough
        assert group.sent() == 6
        consultations_factories.close_round(group.row.rounds.get(number=3))
        with pytest.raises(NotAllowedError, match="3"):
            rounds_actions.plan_round(consultation=group.row, user=group.user, items=[item])
        group.decide()
        results = client_for().get(consultation_url(group.row, "results")).content.decode()
        assert "6 people answered" in results  # not eight: one of them spoke as three participants


def create_item_from_answers(row: Consultation, question: Item) -> Item:
    """Turn the open answers into a code, an item and its quotations, as the facilitator would."""
    user = consultations_factories.facilitator(row)
    code = codebook_actions.add_code(consultation=row, user=user, label="lampes")
    answers = list(Answer.objects.filter(item=question))
    codebook_actions.save_codings(consultation=row, user=user, ticks={answer.pk: [code.pk] for answer in answers})
    item = codebook_actions.create_item_from_codes(
        consultation=row, user=user, text="La commune prête des lampes.", codes=[code]
    )
    codebook_actions.set_quotes(
        item=item, user=user, passages=[codebook_actions.QuotedPassage(answers[0].pk, "Une lampe, dit quelqu’un.")]
    )
    return item


@scenes.scene
def reacted_group() -> Group:
    """A proposal that six people asked about and reacted to from their emails."""
    group = Group(Method.CONSENT)
    consent_actions.save_proposal(
        consultation=group.row, user=group.user, text="La salle ouvre chaque soir de coupure."
    )
    consent_actions.start_consent(consultation=group.row, user=group.user)
    group.everybody({"text": "Qui ouvre ?"})
    for question in group.row.remarks.all():
        consent_actions.answer_question(remark=question, user=group.user, text="La mairie.")
    consent_actions.go_to_next_step(consultation=group.row, user=group.user)
    group.everybody({"text": "Cela me rassure."})
    return group


def test_a_consent_process_emails_at_each_step_and_counts_no_silence(reacted_group: Group) -> None:
    group = reacted_group
    with days(4):
        consent_actions.go_to_next_step(consultation=group.row, user=group.user)
        with pytest.raises(NotAllowedError, match="0"):
            consent_actions.go_to_next_step(consultation=group.row, user=group.user)
        group.everybody({})  # each presses “I see no harm”
        assert consent_actions.go_to_next_step(consultation=group.row, user=group.user).step == ConsentStep.DECIDE
    with days(6):
        group.everybody({"value": "1"})
        assert process.count_final_votes(group.row) == consultations_queries.count_respondents(group.row) == 6
        group.decide()
    assert process.compute_result(group.row).is_adopted


def test_a_budget_is_completed_from_its_emails() -> None:
    group = Group(Method.BUDGET)
    options = [
        consultations_factories.item(group.row, ItemType.OPTION, text)
        for text in ("Des lampes", "Des radios", "Des bancs")
    ]
    consultations_factories.open_round(group.row, options)
    group.everybody({f"option_{options[0].number}": "2"})
    assert group.sent() == 6
    with days(7):
        group.decide()


def test_a_vote_is_completed_from_its_emails_and_its_last_reminder() -> None:
    group = Group(Method.VOTE)
    consultations_factories.open_round(
        group.row, [consultations_factories.item(group.row, ItemType.PROPOSAL, "Ouvrir la salle le dimanche ?")]
    )
    late = group.people.pop(0)
    group.everybody({"value": "1", "reason": "Il fait froid."})
    with days(3):
        panel_actions.remind_nonrespondents(round=group.row.rounds.get(), user=group.user)
        late.answer(value="-1")
    group.people.insert(0, late)
    assert group.sent() == 6
    with days(7):
        group.decide()
    assert len(vote_results.list_cast_votes(group.row)) == 6
