"""Ballots: saved at each step, sent with a receipt, editable until the close, then frozen."""

import hashlib
from datetime import timedelta
from typing import Any

import orjson
import pytest

from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations.ballots import queries as ballots_queries
from boucle.together.consultations.ballots import receipts
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.enums import Access, ItemType, Method
from boucle.together.consultations.models import Answer, Consultation, Item, Participant, Round, ShownFeedback
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.setup import actions as setup_actions
from tests import scenes
from tests.factories import consultations as consultations_factories

pytestmark = pytest.mark.django_db
DOTS = {"ballot": "dots", "points": 2, "per_item": 2, "allocation": "most-votes", "winners": 1}


@scenes.scene
def row() -> Consultation:
    return consultations_factories.consultation(access=Access.PANEL)


def asked(*types: ItemType, **fields: Any) -> tuple[Consultation, Round, list[Item]]:
    row = consultations_factories.consultation()
    items = [consultations_factories.item(row, type_, **fields) for type_ in types or (ItemType.SCALE,)]
    return row, consultations_factories.open_round(row, items), items


def ballot(rule: dict[str, Any], costs: tuple[int, ...] = (3, 4, 5)) -> tuple[Consultation, list[Item]]:
    row = consultations_factories.consultation(Method.BUDGET)
    setup_actions.update_rule(consultation=row, user=consultations_factories.facilitator(row), rule=rule)
    items = [consultations_factories.item(row, ItemType.OPTION, cost=cost) for cost in costs]
    consultations_factories.open_round(row, items)
    row.refresh_from_db()
    return row, items


def test_an_answer_is_stored_before_anything_is_sent() -> None:
    row, round_, [item] = asked()
    participant, _code = consultations_factories.participant(row)
    answers.save_answer(participant=participant, item=item, value=7, reason="Parce que.", may_quote=True)
    [answer] = Answer.objects.all()
    assert (answer.value, answer.reason, answer.may_quote, answer.sheet.is_sent) == (7, "Parce que.", True, False)
    assert answer.sheet.round == round_


def test_a_second_answer_of_the_same_person_replaces_the_first() -> None:
    row, _round, [item] = asked()
    participant, _code = consultations_factories.participant(row)
    for value in (7, 3):
        answers.save_answer(participant=participant, item=item, value=value)
    assert [answer.value for answer in Answer.objects.all()] == [3]


def test_after_the_close_no_answer_is_taken_and_what_was_sent_stays() -> None:
    row, round_, [item] = asked()
    participant, code = consultations_factories.participant(row)
    answers.save_answer(participant=participant, item=item, value=7)
    answers.submit_ballot(participant=participant, code=code)
    consultations_factories.close_round(round_)
    for act in (
        lambda: answers.save_answer(participant=participant, item=item, value=1),
        lambda: answers.submit_ballot(participant=participant, code=code),
    ):
        with pytest.raises(NotAllowedError, match=r"Aucun tour n’est ouvert|No round is open"):
            act()
    assert [answer.value for answer in Answer.objects.all()] == [7]


def test_a_round_accepts_nothing_after_its_deadline_even_before_it_is_closed() -> None:
    row = consultations_factories.consultation()
    item = consultations_factories.item(row)
    end = clock.now() + timedelta(hours=1)
    consultations_factories.open_round(row, [item], closes_at=end)
    participant, _code = consultations_factories.participant(row)
    answers.save_answer(participant=participant, item=item, value=7)
    with clock.freeze(end), pytest.raises(NotAllowedError):
        answers.save_answer(participant=participant, item=item, value=1)


def test_an_item_of_another_round_is_refused() -> None:
    row, round_, [item] = asked()
    consultations_factories.close_round(round_)
    consultations_factories.open_round(row, [consultations_factories.item(row)])
    participant, _code = consultations_factories.participant(row)
    with pytest.raises(NotAllowedError):
        answers.save_answer(participant=participant, item=item, value=7)


def test_an_empty_ballot_is_not_sent() -> None:
    row, _round, _items = asked()
    participant, code = consultations_factories.participant(row)
    with pytest.raises(NotAllowedError):
        answers.submit_ballot(participant=participant, code=code)


def test_a_receipt_is_the_hash_of_the_salt_and_the_answers_and_follows_each_change() -> None:
    row, _round, items = asked(ItemType.SCALE, ItemType.OPEN)
    participant, code = consultations_factories.participant(row)
    answers.save_answer(participant=participant, item=items[0], value=7)
    ballot_value = answers.submit_ballot(participant=participant, code=code)
    before = ballot_value.receipt
    canonical = orjson.dumps({str(items[0].number): 7})
    assert before == hashlib.sha256(ballot_value.salt.encode() + canonical).hexdigest()
    assert before == receipts.compute_receipt(ballot_value.salt, {items[0].number: 7})
    answers.save_answer(participant=participant, item=items[1], value="Des lampes.")
    ballot_value.refresh_from_db()
    assert ballot_value.is_sent
    assert ballot_value.receipt != before
    assert (
        ballot_value.receipt
        == hashlib.sha256((ballot_value.salt + receipts.get_canonical_answers(ballot_value)).encode()).hexdigest()
    )


def test_two_people_who_say_the_same_have_different_receipts() -> None:
    _row, round_, _items = asked()
    consultations_factories.answered(round_, 7)
    consultations_factories.answered(round_, 7)
    assert len(set(round_.sheets.values_list("receipt", flat=True))) == 2


def test_no_opinion_is_an_answer_and_a_ballot_of_nothing_else_is_sent() -> None:
    row, _round, items = asked(ItemType.SCALE, ItemType.PLACEMENT)
    participant, code = consultations_factories.participant(row)
    for item in items:
        answers.save_answer(participant=participant, item=item, value=None)
    assert answers.submit_ballot(participant=participant, code=code).is_sent
    assert [answer.value for answer in Answer.objects.all()] == [None, None]


def test_what_was_shown_first_stays() -> None:
    row, round_, [item] = asked()
    participant, _code = consultations_factories.participant(row)
    for median in (7, 3):
        answers.record_shown_feedback(participant=participant, round=round_, item=item, feedback={"median": median})
    assert [shown.feedback for shown in ShownFeedback.objects.all()] == [{"median": 7}]


@pytest.mark.parametrize(
    ("settings", "kind", "value", "expected"),
    [
        ({}, ItemType.SCALE, "9", 9),
        ({"scale": [1, 5]}, ItemType.SCALE, 5, 5),
        ({}, ItemType.ESTIMATE, {"low": "1,5", "best": "2", "high": "1 000"}, {"low": 1.5, "best": 2, "high": 1000}),
        ({"options": ["a", "b"], "most": 2}, ItemType.CHOICE, ["1", "0"], [0, 1]),
        ({"options": ["a", "b", "c"]}, ItemType.RANKING, ["2", "0", "1"], [2, 0, 1]),
        ({}, ItemType.PLACEMENT, ["-100", "12,5"], [-100, 12.5]),
        ({}, ItemType.PROPOSAL, "-1", -1),
        ({}, ItemType.OPTION, "2", 2),
        ({}, ItemType.OPEN, "  Des lampes.\x00 ", "Des lampes."),
        ({}, ItemType.SCALE, "", None),
    ],
)
def test_each_type_stores_its_value(settings: dict[str, Any], kind: ItemType, value: Any, expected: Any) -> None:
    row, _round, [item] = asked(kind, settings=settings)
    participant, _code = consultations_factories.participant(row)
    assert answers.save_answer(participant=participant, item=item, value=value).value == expected


@pytest.mark.parametrize(
    ("settings", "kind", "value"),
    [
        ({}, ItemType.SCALE, 10),
        ({}, ItemType.SCALE, 1.5),
        ({}, ItemType.SCALE, "nan"),
        ({}, ItemType.ESTIMATE, {"low": 3, "best": 2, "high": 4}),
        ({}, ItemType.ESTIMATE, {"low": 3}),
        ({"options": ["a", "b"]}, ItemType.CHOICE, ["2"]),
        ({"options": ["a", "b"]}, ItemType.CHOICE, ["0", "1"]),
        ({"options": ["a", "b"]}, ItemType.RANKING, ["0", "0"]),
        ({}, ItemType.PLACEMENT, [101, 0]),
        ({}, ItemType.PROPOSAL, 2),
        ({}, ItemType.OPTION, -1),
        ({}, ItemType.OPEN, "a" * 4001),
    ],
)
def test_each_type_rejects_invalid_values(settings: dict[str, Any], kind: ItemType, value: Any) -> None:
    row, _round, [item] = asked(kind, settings=settings)
    participant, _code = consultations_factories.participant(row)
    with pytest.raises(NotAllowedError):
        answers.save_answer(participant=participant, item=item, value=value)
    assert Answer.objects.count() == 0


@pytest.mark.parametrize(
    ("rule", "values", "is_right"),
    [
        (DOTS, (2, 0, 0), True),
        (DOTS, (1, 1, 0), True),
        (DOTS, (1, 1, 1), False),
        (DOTS, (3, 0, 0), False),
        (DOTS | {"per_item": 1}, (2, 0, 0), False),
        (DOTS | {"ballot": "approval", "points": 2, "per_item": 1}, (1, 1, 0), True),
        (DOTS | {"ballot": "approval", "points": 2, "per_item": 1}, (1, 1, 1), False),
        ({"ballot": "knapsack", "allocation": "greedy", "budget": 7}, (1, 1, 0), True),
        ({"ballot": "knapsack", "allocation": "greedy", "budget": 7}, (0, 1, 1), False),
        (DOTS | {"ballot": "ranking", "points": 3}, (3, 1, 2), True),
        (DOTS | {"ballot": "ranking", "points": 3}, (1, 1, 2), False),
        (DOTS | {"ballot": "ranking", "points": 3}, (1, 3, 0), False),
        (DOTS | {"ballot": "ranking", "points": 2}, (1, 2, 3), False),
    ],
)
def test_a_ballot_adds_up_or_none_of_it_is_stored(
    rule: dict[str, Any], values: tuple[int, ...], is_right: bool
) -> None:
    row, items = ballot(rule)
    participant, _code = consultations_factories.participant(row)
    given = dict(zip(items, values, strict=True))
    if is_right:
        answers.save_option_answers(participant=participant, values=given)
    else:
        with pytest.raises(NotAllowedError):
            answers.save_option_answers(participant=participant, values=given)
    expected = {answer.item: answer.value for answer in Answer.objects.select_related("item")}
    assert expected == ({item: value for item, value in given.items() if value} if is_right else {})


def test_a_ballot_that_was_sent_cannot_grow_beyond_its_dots_one_line_at_a_time() -> None:
    row, items = ballot(DOTS)
    participant, code = consultations_factories.participant(row)
    answers.save_option_answers(participant=participant, values={items[0]: 2})
    before = answers.submit_ballot(participant=participant, code=code).receipt
    with pytest.raises(NotAllowedError):
        answers.save_answer(participant=participant, item=items[1], value=1)
    assert [(answer.item, answer.value) for answer in Answer.objects.all()] == [(items[0], 2)]
    assert participant.sheets.get().receipt == before


def test_dots_on_an_option_that_is_set_aside_come_back_with_the_next_change() -> None:
    row, items = ballot(DOTS)
    participant, code = consultations_factories.participant(row)
    answers.save_option_answers(participant=participant, values={items[0]: 2})
    answers.submit_ballot(participant=participant, code=code)
    Item.objects.filter(pk=items[0].pk).update(is_withdrawn=True)
    answers.save_option_answers(participant=participant, values={items[1]: 2})
    assert [(answer.item, answer.value) for answer in Answer.objects.all()] == [(items[1], 2)]


def test_a_ballot_takes_only_options_of_its_round() -> None:
    row, _items = ballot(DOTS)
    _other, others = ballot(DOTS)
    participant, _code = consultations_factories.participant(row)
    with pytest.raises(NotAllowedError):
        answers.save_option_answers(participant=participant, values={others[0]: 1})


def test_the_same_join_form_sent_twice_creates_one_participant() -> None:
    row, _round, _items = asked()
    first, code = answers.join_consultation(consultation=row)
    again, _same = answers.join_consultation(consultation=row, code=code)
    assert first == again
    assert Participant.objects.count() == 1


def test_nobody_joins_by_themselves_where_people_are_invited(row: Consultation) -> None:
    consultations_factories.invited(row)
    consultations_factories.open_round(row)
    with pytest.raises(NotAllowedError):
        answers.join_consultation(consultation=row)


def test_a_replayed_invitation_is_the_same_participant(row: Consultation) -> None:
    invitation, _other = consultations_factories.invited(row)
    consultations_factories.open_round(row)
    assert answers.get_or_create_participant(code=invitation.code) == answers.get_or_create_participant(
        code=invitation.code.lower().replace("-", " ")
    )
    assert Participant.objects.count() == 1


def test_a_dropout_can_no_longer_enter_and_what_they_sent_stays(row: Consultation) -> None:
    invitation, _other = consultations_factories.invited(row)
    item = consultations_factories.item(row)
    consultations_factories.open_round(row, [item])
    participant = answers.get_or_create_participant(code=invitation.code)
    answers.save_answer(participant=participant, item=item, value=7)
    answers.submit_ballot(participant=participant, code=invitation.code)
    panel_actions.opt_out(panellist=invitation.panellist)
    with pytest.raises(NotAllowedError):
        answers.get_or_create_participant(code=invitation.code)
    assert participant.sheets.get().is_sent


@pytest.mark.parametrize("code", ["", "7K4P-92QX-M3TD", "forged", "968f0d8b-8b07-484d-8afe-13ccb4bf224d"])
def test_a_code_that_nobody_has_opens_nothing(code: str) -> None:
    with pytest.raises(NotAllowedError):
        answers.get_or_create_participant(code=code)


def test_the_next_line_is_the_next_without_an_answer_then_from_the_top() -> None:
    row, round_, items = asked(ItemType.SCALE, ItemType.SCALE, ItemType.SCALE)
    participant, _code = consultations_factories.participant(row)
    answers.save_answer(participant=participant, item=items[1], value=7)
    filled = ballots_queries.load_progress(participant, round_)
    following = [filled.next_unanswered(place) for place in (0, 1, 2, 3)]
    assert [line and line.place for line in following] == [1, 3, 3, 1]
    assert (filled.done, filled.total, filled.missing, filled.share) == (1, 3, 2, 33)
