"""A proposal on its way to consent: its steps, its objections, its end by three rules."""

from collections.abc import Iterator

import pytest
from django.utils import translation
from hypothesis import given, settings
from hypothesis import strategies as st

from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.consent import actions as consent_actions
from boucle.together.consultations.consent import process
from boucle.together.consultations.engine import pseudonyms, word_diff
from boucle.together.consultations.enums import ConsentStep, Method, ObjectionOutcome
from boucle.together.consultations.models import Objection, Remark
from tests import scenes
from tests.factories import accounts
from tests.factories import consultations as consultations_factories
from tests.together.consultations import consent_factory

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def in_english() -> Iterator[None]:
    """Sentences are compared with message ids."""
    with translation.override("en"):
        yield


def test_the_group_goes_from_step_to_step_and_skips_integration_without_objection() -> None:
    row = consent_factory.begun()
    seen = [row.step]
    while row.step != ConsentStep.DECIDE:
        row = consent_actions.go_to_next_step(consultation=row, user=consultations_factories.facilitator(row))
        seen.append(row.step)
    assert seen == ["clarify", "react", "object", "decide"]
    with pytest.raises(NotAllowedError, match="last step"):
        consent_actions.go_to_next_step(consultation=row, user=consultations_factories.facilitator(row))


def test_a_proposal_that_is_not_written_does_not_open() -> None:
    row = consultations_factories.consultation(Method.CONSENT)
    with pytest.raises(NotAllowedError, match="Write the proposal first"):
        consent_actions.start_consent(consultation=row, user=consultations_factories.facilitator(row))


def test_another_method_has_no_proposal() -> None:
    row = consultations_factories.consultation(Method.VOTE)
    with pytest.raises(NotAllowedError, match="is not decided by consent"):
        consent_actions.save_proposal(
            consultation=row, user=consultations_factories.facilitator(row), text=consent_factory.TEXT
        )


def test_the_first_text_can_be_rewritten_until_people_read_it() -> None:
    row = consultations_factories.consultation(Method.CONSENT)
    user = consultations_factories.facilitator(row)
    for text in ("Un premier jet.", consent_factory.TEXT):
        consent_actions.save_proposal(consultation=row, user=user, text=text)
    assert [version.text for version in row.versions.all()] == [consent_factory.TEXT]
    consent_actions.start_consent(consultation=row, user=user)
    with pytest.raises(NotAllowedError, match="This text has already been read"):
        consent_actions.save_proposal(consultation=row, user=user, text="Autre chose.")


def test_an_action_of_another_step_is_rejected_naming_the_current_step() -> None:
    participant, code = consultations_factories.participant(consent_factory.begun())
    acts = (
        lambda: consent_actions.react_to_proposal(participant=participant, text="Cela me rassure."),
        lambda: consent_actions.raise_objection(participant=participant, reason="Cela ferait du tort."),
        lambda: consent_actions.cast_final_vote(participant=participant, code=code, value=1),
    )
    for act in acts:
        with pytest.raises(NotAllowedError, match="now at this step: clarification"):
            act()


def test_the_proposal_accepts_no_ordinary_ballot_before_the_last_step() -> None:
    row = consent_factory.begun()
    participant, _code = consultations_factories.participant(row)
    with pytest.raises(NotAllowedError, match="now at this step"):
        answers.save_answer(participant=participant, item=row.items.get(), value=1)


def test_nothing_is_accepted_after_the_close() -> None:
    row = consent_factory.begun()
    participant, _code = consultations_factories.participant(row)
    consultations_factories.close(row)
    with pytest.raises(NotAllowedError, match="closed"):
        consent_actions.ask_question(participant=participant, text="Qui ouvre ?")


@pytest.mark.parametrize(("text", "why"), [("   ", "Enter your question"), ("a" * 1001, "more than 1000 characters")])
def test_an_empty_or_endless_question_is_refused(text: str, why: str) -> None:
    participant, _code = consultations_factories.participant(consent_factory.begun())
    with pytest.raises(NotAllowedError, match=why):
        consent_actions.ask_question(participant=participant, text=text)


def test_an_objection_needs_a_reason() -> None:
    participant, _code = consultations_factories.participant(consent_factory.advance_to(ConsentStep.OBJECT))
    with pytest.raises(NotAllowedError, match="Say what harm"):
        consent_actions.raise_objection(participant=participant, reason=" ", amendment="Autrement.")


def test_the_same_text_sent_twice_is_stored_once() -> None:
    row = consent_factory.begun()
    participant, _code = consultations_factories.participant(row)
    for _time in range(2):
        consent_actions.ask_question(participant=participant, text="Qui ouvre la salle ?")
    assert Remark.objects.count() == 1
    consent_actions.answer_question(
        remark=Remark.objects.get(), user=consultations_factories.facilitator(row), text="La mairie."
    )
    row = consent_factory.advance_to(ConsentStep.OBJECT, participant.consultation)
    for _time in range(2):
        consent_actions.raise_objection(participant=participant, reason="Personne ne surveille.")
    assert Objection.objects.count() == 1


def test_a_question_without_answer_holds_the_group_back() -> None:
    row = consent_factory.begun()
    participant, _code = consultations_factories.participant(row)
    question = consent_actions.ask_question(participant=participant, text="Qui ouvre la salle ?")
    user = consultations_factories.facilitator(row)
    with pytest.raises(NotAllowedError, match="Answer each question"):
        consent_actions.go_to_next_step(consultation=row, user=user)
    consent_actions.answer_question(remark=question, user=user, text="Un agent de la commune, dès 17 h.")
    assert consent_actions.go_to_next_step(consultation=row, user=user).step == ConsentStep.REACT


def test_a_reaction_is_not_answered() -> None:
    row = consent_factory.advance_to(ConsentStep.REACT)
    participant, _code = consultations_factories.participant(row)
    reaction = consent_actions.react_to_proposal(participant=participant, text="Cela me rassure.")
    with pytest.raises(NotAllowedError, match="does not need a reply"):
        consent_actions.answer_question(
            remark=reaction, user=consultations_factories.facilitator(row), text="Tant mieux."
        )


@scenes.scene
def integration():
    return consent_factory.advance_to_integration()


def test_an_objection_that_the_new_text_takes_in_names_its_version(integration) -> None:
    row, objection, _participant = integration
    user = consultations_factories.facilitator(row)
    with pytest.raises(NotAllowedError, match="Record the outcome of each objection"):
        consent_actions.go_to_next_step(consultation=row, user=user)
    sentence = "Un agent de soin est présent chaque soir."
    version = consent_actions.amend_proposal(
        consultation=row,
        user=user,
        text=consent_factory.MENDED,
        note="Un agent de soin",
        integrates={objection.pk: sentence},
    )
    objection.refresh_from_db()
    assert (objection.outcome, objection.resolution, objection.resolved_in) == (
        ObjectionOutcome.INTEGRATED,
        sentence,
        version,
    )
    assert consent_actions.go_to_next_step(consultation=row, user=user).step == ConsentStep.DECIDE


def test_a_new_text_may_harm_otherwise_and_is_heard_again(integration) -> None:
    row, objection, participant = integration
    user = consultations_factories.facilitator(row)
    consent_actions.amend_proposal(
        consultation=row, user=user, text=consent_factory.MENDED, note="Un agent", integrates={objection.pk: "Oui."}
    )
    row = consent_actions.reopen_objections(consultation=row, user=user)
    again = consent_actions.raise_objection(participant=participant, reason="L’agent manquera ailleurs.")
    assert (row.step, again.version.number) == (ConsentStep.OBJECT, 2)


def test_the_same_text_is_no_new_version_and_a_new_one_says_what_changed(integration) -> None:
    row, objection, _participant = integration
    user = consultations_factories.facilitator(row)
    with pytest.raises(NotAllowedError, match="The text is unchanged"):
        consent_actions.amend_proposal(
            consultation=row, user=user, text=consent_factory.TEXT, note="Rien", integrates={}
        )
    with pytest.raises(NotAllowedError, match="Summarise the changes"):
        consent_actions.amend_proposal(consultation=row, user=user, text=consent_factory.MENDED, note="", integrates={})
    with pytest.raises(NotAllowedError, match="not relate to this proposal"):
        consent_actions.amend_proposal(
            consultation=row, user=user, text=consent_factory.MENDED, note="x", integrates={objection.pk + 9: "Oui."}
        )
    assert row.versions.count() == 1


def test_only_whoever_raised_an_objection_lifts_it_and_once(integration) -> None:
    row, objection, participant = integration
    other, _code = consultations_factories.participant(row)
    with pytest.raises(ForbiddenError):
        consent_actions.lift_objection(objection=objection, participant=other, resolution="Pour moi, c’est bon.")
    consent_actions.lift_objection(
        objection=objection, participant=participant, resolution="On m’a montré la liste des agents."
    )
    objection.refresh_from_db()
    assert objection.outcome == ObjectionOutcome.LIFTED
    with pytest.raises(NotAllowedError, match="already settled"):
        consent_factory.upheld(row, objection)


def test_settling_an_objection_needs_a_reason_and_integrating_it_needs_a_text(integration) -> None:
    row, objection, _participant = integration
    user = consultations_factories.facilitator(row)
    with pytest.raises(NotAllowedError, match="in one sentence"):
        consent_actions.settle_objection(
            objection=objection, user=user, outcome=ObjectionOutcome.UPHELD, resolution=" "
        )
    with pytest.raises(NotAllowedError, match="requires a new text"):
        consent_actions.settle_objection(
            objection=objection, user=user, outcome=ObjectionOutcome.INTEGRATED, resolution="Oui."
        )


def test_a_stranger_moves_nothing(integration) -> None:
    row, objection, _participant = integration
    stranger = accounts.stranger()
    acts = (
        lambda: consent_actions.go_to_next_step(consultation=row, user=stranger),
        lambda: consent_actions.reopen_objections(consultation=row, user=stranger),
        lambda: consent_actions.amend_proposal(consultation=row, user=stranger, text=consent_factory.MENDED, note="x"),
        lambda: consent_actions.settle_objection(
            objection=objection, user=stranger, outcome=ObjectionOutcome.LIFTED, resolution="x"
        ),
        lambda: consent_actions.save_proposal(consultation=row, user=stranger, text="x"),
    )
    for act in acts:
        with pytest.raises(ForbiddenError):
            act()


def test_three_rules_read_the_same_answers() -> None:
    row = consent_factory.decided_by(consent_factory.begun(), 1, 1, 1, 0, 0)
    ending = process.compute_result(row)
    found = (ending.is_adopted, ending.compared.consensus.met, ending.compared.majority.met, ending.is_shown)
    assert found == (True, False, True, True)
    row = consent_factory.decided_by(consent_factory.begun(), 1, 1, 1, 1, -1)
    ending = process.compute_result(row)
    found = (ending.is_adopted, ending.compared.consensus.met, ending.compared.majority.met, ending.is_shown)
    assert found == (False, False, True, True)


def test_an_upheld_objection_stops_what_nobody_refuses(integration) -> None:
    row, objection, _participant = integration
    consent_factory.upheld(row, objection)
    ending = process.compute_result(consent_factory.decided_by(row, 1, 1, 1, 1, 1))
    assert (ending.is_adopted, ending.compared.consensus.met, ending.upheld) == (False, False, 1)


def test_silence_is_not_consent_and_few_answers_are_not_shown() -> None:
    assert (
        process.compute_result(consent_factory.decided_by(consent_factory.begun())).compared.consent.reason
        == "nobody_voted"
    )
    assert not process.compute_result(consent_factory.decided_by(consent_factory.begun(), 1, 1, 1, 1)).is_shown


def test_an_answer_is_changed_until_the_close() -> None:
    row = consent_factory.advance_to(ConsentStep.DECIDE)
    participant, code = consultations_factories.participant(row)
    for value in (-1, 1):
        ballot = consent_actions.cast_final_vote(participant=participant, code=code, value=value)
    assert [answer.value for answer in ballot.answers.all()] == [1]
    assert process.count_final_votes(row) == 1


def test_a_participant_keeps_their_number_when_others_speak() -> None:
    row = consent_factory.begun()
    first, _code = consultations_factories.participant(row)
    consent_actions.ask_question(participant=first, text="Qui ouvre la salle ?")
    before = process.load_proposal_history(row).questions[0].number
    for number in range(20):
        participant, _code = consultations_factories.participant(row)
        consent_actions.ask_question(participant=participant, text=f"Question {number} ?")
    history = process.load_proposal_history(row, first)
    mine = [remark for remark in history.questions if remark.is_mine]
    assert [remark.number for remark in mine] == [before]
    assert len({remark.number for remark in history.questions}) == 21


names = st.lists(st.uuids().map(str), unique=True, max_size=40)


@settings(max_examples=50)
@given(names, names)
def test_a_participant_number_is_unique_and_stable(first: list[str], later: list[str]) -> None:
    before = pseudonyms.assign_pseudonyms("sel", first)
    after = pseudonyms.assign_pseudonyms("sel", first + later)
    assert {participant: after[participant] for participant in first} == before
    assert len(set(after.values())) == len(after) == len(set(first + later))


def test_participants_beyond_the_number_range_still_get_unique_numbers() -> None:
    found = pseudonyms.assign_pseudonyms("sel", (str(number) for number in range(1010)))
    assert len(set(found.values())) == 1010
    assert max(found.values()) == 1010


texts = st.text(alphabet="ab ,.é\n", max_size=60)


@settings(max_examples=100)
@given(texts, texts)
def test_a_comparison_holds_both_texts(before: str, after: str) -> None:
    pieces = [piece for line in word_diff.diff_lines(before, after) for piece in line]
    for text, gone in ((before, word_diff.ADDED), (after, word_diff.REMOVED)):
        remaining = "".join(piece.text for piece in pieces if piece.kind != gone)
        assert "".join(remaining.split()) == "".join(text.split())


def test_a_rewritten_sentence_is_one_change() -> None:
    [line] = word_diff.diff_lines("On prévient la veille au soir.", "On prévient deux jours avant.")
    assert [(piece.kind, piece.text) for piece in line] == [
        ("same", "On prévient "),
        ("removed", "la veille au soir"),
        ("added", "deux jours avant"),
        ("same", "."),
    ]
