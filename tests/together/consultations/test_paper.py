"""Paper ballots: entered by keyboard alone, counted with the others, never twice."""

from typing import Any

import pytest

from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.together.consultations.ballots.actions import answers, paper
from boucle.together.consultations.ballots.views import paper as ballots_paper
from boucle.together.consultations.enums import Access, ItemType, Method
from boucle.together.consultations.models import Answer, Attendance, Ballot, Consultation, Item, Participant, Round
from boucle.together.consultations.panel import turnout
from tests.factories import accounts
from tests.factories import consultations as consultations_factories
from tests.together.consultations.facilitate_helpers import client_for, consultation_url

pytestmark = pytest.mark.django_db


def asked(access: Access = Access.PUBLIC, method: Method = Method.DELPHI) -> tuple[Consultation, Round, Item]:
    row = consultations_factories.consultation(method, access=access)
    people = consultations_factories.invited(row, 2) if access == Access.PANEL else []
    del people
    type_ = {Method.OPINIONS: ItemType.STATEMENT, Method.BUDGET: ItemType.OPTION}.get(method, ItemType.SCALE)
    item = consultations_factories.item(row, type_)
    return row, consultations_factories.open_round(row, [item]), item


def enter_ballot(row: Consultation, **form_data: Any) -> Any:
    return client_for(consultations_factories.facilitator(row)).post(
        consultation_url(row, "paper"), form_data, follow=True
    )


def test_a_nameless_ballot_counts_with_the_others_and_records_who_entered_it() -> None:
    row, round_, item = asked()
    consultations_factories.answered(round_, 3)
    page = enter_ballot(row, **{f"item_{item.number}": "8"})
    assert "1 paper ballot so far" in page.content.decode()
    assert {answer.value for answer in Answer.objects.all()} == {3, 8}
    participant = Participant.objects.get(is_paper=True)
    assert (participant.entered_by, Ballot.objects.get(participant=participant).is_sent) == (
        consultations_factories.facilitator(row),
        True,
    )
    found = turnout.count_turnout(row, round_)
    assert (found.others, found.on_paper) == (2, 1)


def test_a_ballot_entered_with_its_code_is_that_of_the_panellist() -> None:
    row = consultations_factories.consultation(access=Access.PANEL)
    item = consultations_factories.item(row)
    invited = consultations_factories.invited(row, 2)[0]
    round_ = consultations_factories.open_round(row, [item])
    enter_ballot(row, code=invited.code.lower().replace("-", " "), **{f"item_{item.number}": "7"})
    assert Attendance.objects.get(round=round_).panellist == invited.panellist
    assert answers.get_or_create_participant(code=invited.code).is_paper


def test_a_second_ballot_for_a_code_is_rejected_unless_it_replaces() -> None:
    row = consultations_factories.consultation(access=Access.PANEL)
    item, other = consultations_factories.item(row), consultations_factories.item(row)
    invited = consultations_factories.invited(row, 2)[0]
    round_ = consultations_factories.open_round(row, [item, other])
    participant = answers.get_or_create_participant(code=invited.code)
    for one in (item, other):
        answers.save_answer(participant=participant, item=one, value=2)
    answers.submit_ballot(participant=participant, code=invited.code)
    form_data = {"code": invited.code, f"item_{item.number}": "9"}
    refused = client_for(consultations_factories.facilitator(row)).post(consultation_url(row, "paper"), form_data)
    assert refused.status_code == 422
    assert "This code has already been used." in refused.content.decode()
    assert 'value="9"' in refused.content.decode()
    assert list(Answer.objects.values_list("value", flat=True)) == [2, 2]
    enter_ballot(row, replaces="on", **form_data)
    assert [(a.item, a.value) for a in Answer.objects.all()] == [(item, 9)]
    assert (Ballot.objects.count(), Attendance.objects.filter(round=round_).count()) == (1, 1)


def test_votes_of_a_map_on_paper_are_votes() -> None:
    row, round_, item = asked(method=Method.OPINIONS)
    enter_ballot(row, **{f"item_{item.number}": "-"})
    assert [(vote.item, vote.value) for vote in row.votes.all()] == [(item, -1)]
    assert turnout.count_turnout(row, round_).on_paper == 1


def test_dots_on_paper_are_checked_like_the_others() -> None:
    row, _round, item = asked(method=Method.BUDGET)
    page = enter_ballot(row, **{f"item_{item.number}": "3"})
    assert page.status_code == 422
    assert "You placed 3 but only have 2" in page.content.decode()
    assert not Participant.objects.exists()
    assert enter_ballot(row, **{f"item_{item.number}": "2"}).status_code == 200


@pytest.mark.parametrize(
    ("access", "form_data", "sentence"),
    [
        (Access.PUBLIC, {}, "This ballot is empty: enter at least one answer."),
        (Access.PUBLIC, {"item": "12"}, "Choose a whole number from 1 to 9."),
        (Access.PUBLIC, {"item": "beaucoup"}, "“beaucoup” is not a number."),
        (Access.PUBLIC, {"item": "5", "code": "trop court"}, "A code has twelve letters and digits"),
        (Access.PUBLIC, {"item": "5", "code": "7K4P-92QX-M3TD"}, "Unknown code: check what you entered"),
        (Access.PANEL, {"item": "5"}, "Enter the code on your invitation."),
    ],
)
def test_an_invalid_ballot_is_rejected_and_the_input_preserved(
    access: Access, form_data: dict[str, str], sentence: str
) -> None:
    row, _round, item = asked(access)
    sent = {name.replace("item", f"item_{item.number}"): value for name, value in form_data.items()}
    answer = client_for(consultations_factories.facilitator(row)).post(consultation_url(row, "paper"), sent)
    assert answer.status_code == 422
    assert sentence in answer.content.decode()
    assert all(f'value="{value}"' in answer.content.decode() for value in form_data.values())
    assert not Ballot.objects.exists()


def test_a_code_of_another_consultation_is_refused(in_english: None) -> None:
    row, round_, item = asked()
    other = consultations_factories.invited(consultations_factories.consultation(access=Access.PANEL), 1)[0]
    with pytest.raises(NotAllowedError, match="This code belongs to another consultation"):
        paper.record_paper_ballot(
            round=round_, user=consultations_factories.facilitator(row), answers={item: 5}, code=other.code
        )


def test_a_panel_accepts_no_nameless_ballot(in_english: None) -> None:
    row, round_, item = asked(Access.PANEL)
    with pytest.raises(NotAllowedError, match="enter the code on your invitation"):
        paper.record_paper_ballot(round=round_, user=consultations_factories.facilitator(row), answers={item: 5})


def test_nothing_is_entered_after_the_close_nor_by_a_stranger() -> None:
    row, round_, item = asked()
    with pytest.raises(ForbiddenError):
        paper.record_paper_ballot(round=round_, user=accounts.stranger(), answers={item: 5})
    consultations_factories.close(row)
    page = client_for(consultations_factories.facilitator(row)).post(
        consultation_url(row, "paper"), {f"item_{item.number}": "5"}
    )
    assert page.status_code == 409
    assert "paper ballots are only accepted during a round" in page.content.decode()


@pytest.mark.parametrize(
    ("type_", "settings", "form_data", "value"),
    [
        (ItemType.OPEN, {}, "Une idée", "Une idée"),
        (ItemType.SCALE, {}, "7", 7),
        (ItemType.ESTIMATE, {}, "2 3,5 6", {"low": 2, "best": 3.5, "high": 6}),
        (ItemType.CHOICE, {"options": ["a", "b", "c"], "most": 2}, "3 1", [0, 2]),
        (ItemType.RANKING, {"options": ["a", "b", "c"]}, "3 1 2", [2, 0, 1]),
        (ItemType.PLACEMENT, {}, "40 -20", [40, -20]),
        (ItemType.STATEMENT, {}, "+", 1),
        (ItemType.STATEMENT, {}, "non", -1),
        (ItemType.PROPOSAL, {}, "0", 0),
        (ItemType.OPTION, {}, "x", 1),
        (ItemType.SCALE, {}, "  ", None),
    ],
)
def test_each_type_is_entered_in_one_short_field(type_: ItemType, settings: Any, form_data: str, value: Any) -> None:
    assert ballots_paper.parse_paper_answer(Item(type=type_, settings=settings), form_data) == value


@pytest.mark.parametrize(
    ("type_", "settings", "form_data"),
    [
        (ItemType.ESTIMATE, {}, "2 3"),
        (ItemType.CHOICE, {"options": ["a", "b"]}, "3"),
        (ItemType.CHOICE, {"options": ["a", "b"]}, "0"),
        (ItemType.CHOICE, {"options": ["a", "b"]}, "b"),
        (ItemType.RANKING, {"options": ["a", "b"]}, "1 1"),
        (ItemType.PLACEMENT, {}, "40"),
        (ItemType.STATEMENT, {}, "peut-être"),
        (ItemType.OPTION, {}, "-2"),
    ],
)
def test_invalid_paper_values_are_rejected(type_: ItemType, settings: Any, form_data: str) -> None:
    with pytest.raises(NotAllowedError):
        ballots_paper.parse_paper_answer(Item(type=type_, settings=settings), form_data)
