"""The pages of a participant: coming in, one question at a time, sending, the receipt, the close."""

import hashlib
import re
from datetime import timedelta
from typing import Any

import pytest
from django.core.cache import cache
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from boucle.foundation.core import clock
from boucle.together.consultations import actions as consultations_actions
from boucle.together.consultations.ballots import codes
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.enums import Access, ItemType, Method
from boucle.together.consultations.models import (
    Answer,
    Attendance,
    Ballot,
    Consultation,
    Item,
    Participant,
    ShownFeedback,
)
from boucle.together.consultations.rounds import actions as rounds_actions
from boucle.together.consultations.setup import actions as setup_actions
from tests import scenes
from tests.factories import consultations as consultations_factories
from tests.html_forms import submit

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def calm_network(db: None) -> None:
    cache.clear()


def get(client: Client, path: str, status: int = 200) -> str:
    answer = client.get(path, headers={"accept-language": "en"}, follow=True)
    assert answer.status_code == status, answer.content.decode()[:2000]
    return answer.content.decode()


def post(client: Client, path: str, form_data: dict[str, Any] | None = None, status: int = 302) -> str:
    answer = client.post(path, form_data or {}, headers={"accept-language": "en"})
    assert answer.status_code == status, answer.content.decode()[:3000]
    return answer["Location"] if status == 302 else answer.content.decode()


def delphi(*types: ItemType, **fields: Any) -> tuple[Consultation, list[Item], str]:
    row = consultations_factories.consultation()
    items = [consultations_factories.item(row, kind, **fields) for kind in types or (ItemType.SCALE,)]
    consultations_factories.open_round(row, items)
    _participant, code = consultations_factories.participant(row)
    return row, items, f"/take-part/{code}/"


# Joining


def test_whoever_joins_gets_a_code_once_then_their_ballot(client: Client) -> None:
    row = consultations_factories.consultation()
    consultations_factories.open_round(row, [consultations_factories.item(row), consultations_factories.item(row)])
    address = f"/c/{row.contribution.reference}/join/"
    page = client.get(address)
    link = submit(client, page, address).url
    assert link == submit(client, page, address).url
    assert Participant.objects.count() == 1
    shown = re.search(r'<dd class="code">([^<]+)</dd>', get(client, link))
    assert shown
    assert codes.hash_for_participant(shown[1]) == Participant.objects.get().code_hash
    assert "Answer what you can" in get(client, f"/take-part/{shown[1]}/")


def test_a_code_that_a_form_did_not_draw_is_not_taken(client: Client) -> None:
    row = consultations_factories.consultation()
    consultations_factories.open_round(row)
    link = post(client, f"/c/{row.contribution.reference}/join/", {"drawn": "7K4P-92QX-M3TD:forged"})
    assert "7K4P-92QX-M3TD" not in link


def test_where_there_are_families_one_is_chosen(client: Client) -> None:
    row = consultations_factories.consultation()
    group = setup_actions.add_group(consultation=row, user=consultations_factories.facilitator(row), name="Secours")
    consultations_factories.open_round(row)
    address = f"/c/{row.contribution.reference}/join/"
    assert "Secours" in post(client, address, {}, 200)
    assert "Choose the group" in post(client, address, {"drawn": ""}, 422)
    post(client, address, {"drawn": "", "group_id": str(group.pk)})
    assert Participant.objects.get().group == group


def test_a_panel_is_not_joined(client: Client) -> None:
    row = consultations_factories.consultation(access=Access.PANEL)
    consultations_factories.invited(row)
    consultations_factories.open_round(row)
    address = f"/c/{row.contribution.reference}/join/"
    assert "for the people who were invited" in get(client, address)
    assert "for the people who were invited" in post(client, address, {}, 422)
    assert Participant.objects.count() == 0


def test_a_consultation_in_preparation_is_not_there_for_a_stranger(client: Client) -> None:
    row = consultations_factories.consultation()
    get(client, f"/c/{row.contribution.reference}/join/", 404)


def test_a_network_that_joins_too_often_is_throttled(client: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    row = consultations_factories.consultation()
    consultations_factories.open_round(row)
    monkeypatch.setattr(consultations_actions, "MAX_JOINS", 2)
    address = f"/c/{row.contribution.reference}/join/"
    for _ in range(2):
        post(Client(), address)
    assert "in an hour" in post(client, address, {}, 429)
    assert Participant.objects.count() == 2


@scenes.scene
def one_scale() -> tuple[Consultation, list[Item], str]:
    return delphi()


@pytest.mark.parametrize(
    "step", ["", "link/", "leave/", "vote/", "votes/", "ballot/", "statement/", "1/", "receipt/1/"]
)
def test_a_strangers_code_opens_no_page(
    client: Client, one_scale: tuple[Consultation, list[Item], str], step: str
) -> None:
    assert "Unknown code: check what you entered" in get(client, f"/take-part/7K4P-92QX-M3TD/{step}", 404)


def test_pages_of_a_code_are_never_cached(client: Client, one_scale: tuple[Consultation, list[Item], str]) -> None:
    _row, _items, page = one_scale
    answer = client.get(page)
    assert "no-store" in answer["Cache-Control"]
    assert (answer["X-Robots-Tag"], answer["Referrer-Policy"]) == ("noindex", "same-origin")


def test_a_page_explains_what_forwarding_does(client: Client, one_scale: tuple[Consultation, list[Item], str]) -> None:
    _row, _items, page = one_scale
    assert "If you forward it, you give away your vote." in get(client, page)


def test_the_code_of_a_dropout_shows_a_notice_and_links_to_public_pages(client: Client) -> None:
    row = consultations_factories.consultation(access=Access.PANEL)
    invitation, _other = consultations_factories.invited(row)
    consultations_factories.open_round(row)
    page = f"/take-part/{invitation.code}/"
    assert "Leave the consultation?" in get(client, f"{page}leave/")
    post(client, f"{page}leave/")
    html = get(client, page, 410)
    assert "This invitation has expired." in html
    assert f"/c/{row.contribution.reference}/" in html


def test_whoever_joined_by_themselves_has_nothing_to_leave(
    client: Client, one_scale: tuple[Consultation, list[Item], str]
) -> None:
    _row, _items, page = one_scale
    get(client, f"{page}leave/", 404)


def test_somebody_invited_who_comes_after_the_close_is_led_to_the_results(client: Client) -> None:
    row = consultations_factories.consultation(access=Access.PANEL)
    invitation, _other = consultations_factories.invited(row)
    consultations_factories.open_round(row)
    consultations_factories.close(row)
    html = get(client, f"/take-part/{invitation.code}/")
    assert "This consultation is closed." in html
    assert f'href="/c/{row.contribution.reference}/"' in html
    assert Participant.objects.count() == 0


# Answering


def test_saving_goes_to_the_next_question_then_back_to_the_ballot(client: Client) -> None:
    _row, items, page = delphi(ItemType.SCALE, ItemType.SCALE)
    assert post(client, f"{page}{items[0].number}/", {"value": "7"}) == f"{page}{items[1].number}/"
    assert post(client, f"{page}{items[1].number}/", {"value": "na"}) == page
    assert [answer.value for answer in Answer.objects.order_by("item__number")] == [7, None]


def test_saving_twice_changes_nothing(client: Client, one_scale: tuple[Consultation, list[Item], str]) -> None:
    _row, items, page = one_scale
    for _ in range(2):
        post(client, f"{page}{items[0].number}/", {"value": "7", "reason": "Oui."})
    assert Answer.objects.count() == 1


def test_an_invalid_value_is_reported_at_its_field_and_the_input_preserved(client: Client) -> None:
    _row, items, page = delphi(ItemType.ESTIMATE)
    form_data = {"low": "5", "best": "trois", "high": "9", "reason": "Je compte sur mes doigts.", "may_quote": "on"}
    html = post(client, f"{page}{items[0].number}/", form_data, 422)
    assert "“trois” is not a number." in html
    assert 'value="trois"' in html
    assert "Je compte sur mes doigts." in html
    assert 'name="may_quote" id="id_may_quote" checked' in html
    assert Answer.objects.count() == 0


FORM_DATA: list[tuple[ItemType, dict[str, Any], dict[str, Any], Any]] = [
    (ItemType.OPEN, {}, {"value": "Des lampes."}, "Des lampes."),
    (ItemType.OPEN, {}, {"no_opinion": "on"}, None),
    (ItemType.SCALE, {"scale": [1, 5]}, {"value": "5"}, 5),
    (ItemType.ESTIMATE, {}, {"low": "1", "best": "2,5", "high": "4"}, {"low": 1, "best": 2.5, "high": 4}),
    (ItemType.CHOICE, {"options": ["Oui", "Non"]}, {"value": "1"}, [1]),
    (ItemType.CHOICE, {"options": ["Oui", "Non"]}, {"value": "na"}, None),
    (ItemType.CHOICE, {"options": ["a", "b", "c"], "most": 2}, {"value": ["0", "2"]}, [0, 2]),
    (ItemType.RANKING, {"options": ["a", "b"]}, {"rank_0": "2", "rank_1": "1"}, [1, 0]),
    (ItemType.PLACEMENT, {"axes": [["cher", "gratuit"], ["lent", "vite"]]}, {"across": "10", "up": "-20"}, [10, -20]),
    (ItemType.PROPOSAL, {}, {"value": "-1"}, -1),
]


@pytest.mark.parametrize(("kind", "settings", "form_data", "expected"), FORM_DATA)
def test_each_type_has_its_form(
    client: Client, kind: ItemType, settings: dict[str, Any], form_data: dict[str, Any], expected: Any
) -> None:
    _row, items, page = delphi(kind, settings=settings)
    address = f"{page}{items[0].number}/"
    get(client, address)
    post(client, address, form_data)
    assert Answer.objects.get().value == expected
    for name, value in form_data.items():
        for one in value if isinstance(value, list) else [value]:
            assert re.search(rf'name="{name}"[^>]*', get(client, address)), one


WRONG: list[tuple[ItemType, dict[str, Any], dict[str, Any], str]] = [
    (ItemType.OPEN, {}, {"value": " "}, "Answer, or choose “No opinion”."),
    (ItemType.OPEN, {}, {"value": "Oui", "no_opinion": "on"}, "keep one of the two"),
    (ItemType.SCALE, {}, {"value": "12"}, "Choose a whole number from 1 to 9."),
    (ItemType.SCALE, {}, {}, "Answer, or choose “No opinion”."),
    (ItemType.ESTIMATE, {}, {"low": "3"}, "Enter three numbers"),
    (ItemType.CHOICE, {"options": ["a", "b"]}, {"value": "7"}, "Select from the answers listed."),
    (ItemType.CHOICE, {"options": ["a", "b", "c"], "most": 2}, {"value": ["0", "1", "2"]}, "Choose 2 answers at most."),
    (ItemType.RANKING, {"options": ["a", "b"]}, {"rank_0": "1", "rank_1": "1"}, "Give each line a different rank."),
    (ItemType.PLACEMENT, {}, {"across": "400", "up": "0"}, "from -100 to 100"),
    (ItemType.PLACEMENT, {}, {"across": "4"}, "is not a number"),
    (ItemType.PROPOSAL, {}, {"value": "3"}, "Answer agree, disagree or pass."),
    (ItemType.SCALE, {}, {"value": "3", "reason": "a" * 2001}, "2000 characters"),
]


@pytest.mark.parametrize(("kind", "settings", "form_data", "sentence"), WRONG)
def test_each_type_reports_its_errors(
    client: Client, kind: ItemType, settings: dict[str, Any], form_data: dict[str, Any], sentence: str
) -> None:
    _row, items, page = delphi(kind, settings=settings)
    assert sentence in post(client, f"{page}{items[0].number}/", form_data, 422)
    assert Answer.objects.count() == 0


def test_a_question_of_another_round_shows_a_notice_and_the_current_questions(
    client: Client, one_scale: tuple[Consultation, list[Item], str]
) -> None:
    row, items, page = one_scale
    consultations_factories.close_round(row.rounds.get())
    other = consultations_factories.item(row)
    consultations_factories.open_round(row, [other])
    html = get(client, f"{page}{items[0].number}/", 404)
    assert f"does not ask question {items[0].number}" in html
    assert other.text in html


def test_an_answer_after_the_close_is_rejected_with_a_message(
    client: Client, one_scale: tuple[Consultation, list[Item], str]
) -> None:
    row, items, page = one_scale
    consultations_factories.close(row)
    html = post(client, f"{page}{items[0].number}/", {"value": "7"}, 409)
    assert "answers are no longer accepted" in html
    assert Answer.objects.count() == 0


def test_the_page_accepts_nothing_after_the_deadline(client: Client) -> None:
    row = consultations_factories.consultation()
    item = consultations_factories.item(row)
    end = clock.now() + timedelta(hours=1)
    consultations_factories.open_round(row, [item], closes_at=end)
    _participant, code = consultations_factories.participant(row)
    with clock.freeze(end):
        assert "This round has ended" in post(client, f"/take-part/{code}/{item.number}/", {"value": "7"}, 409)


# From the second round


def second_round(**fields: Any) -> tuple[Item, str]:
    row = consultations_factories.consultation(minimum_cell=3, **fields)
    item = consultations_factories.item(row)
    first = consultations_factories.open_round(row, [item])
    for value in (6, 7, 7, 8):
        consultations_factories.answered(first, value)
    participant, code = consultations_factories.participant(row)
    answers.save_answer(participant=participant, item=item, value=5, reason="Qui paie ?")
    answers.submit_ballot(participant=participant, code=code)
    consultations_factories.close_round(first)
    consultations_factories.open_round(row, [item])
    return item, f"/take-part/{code}/{item.number}/"


def test_from_round_two_one_sees_the_group_and_ones_own_former_answer(client: Client) -> None:
    item, address = second_round()
    html = get(client, address)
    assert "(your previous answer)" in html
    assert "Qui paie ?" in html
    assert "<svg" in html
    assert "The results shown here are recorded with your answer." in html
    shown = ShownFeedback.objects.get()
    assert shown.item == item
    assert shown.feedback["median"] == 7
    assert shown.feedback["own"] == 5


def test_in_round_one_nobody_sees_the_answers_of_others(
    client: Client, one_scale: tuple[Consultation, list[Item], str]
) -> None:
    row, items, page = one_scale
    consultations_factories.answered(row.rounds.get(), 3, reason="Secret de la première heure.")
    html = get(client, f"{page}{items[0].number}/")
    assert "Secret de la première heure." not in html
    assert ShownFeedback.objects.count() == 0


# Sending


def test_sending_counts_gives_a_receipt_and_explains_how_to_check_it(client: Client) -> None:
    _row, items, page = delphi(ItemType.SCALE, ItemType.OPEN)
    post(client, f"{page}{items[0].number}/", {"value": "7"})
    assert "One question is still unanswered" in get(client, page)
    post(client, f"{page}send/")
    ballot = Ballot.objects.get()
    html = get(client, page)
    assert ballot.is_sent
    assert ballot.receipt[:8] in html
    assert ballot.salt in html
    text = get(client, f"{page}receipt/1/")
    assert ballot.receipt in text
    command = re.search(r"^printf '%s' '(.*)' \| sha256sum$", text, re.M)
    assert command
    assert hashlib.sha256(command[1].encode()).hexdigest() == ballot.receipt


def test_an_empty_ballot_is_rejected_with_a_message(
    client: Client, one_scale: tuple[Consultation, list[Item], str]
) -> None:
    _row, _items, page = one_scale
    assert "Your ballot is empty" in post(client, f"{page}send/", {}, 422)


def test_a_ballot_sent_twice_counts_once(client: Client) -> None:
    row = consultations_factories.consultation(access=Access.PANEL)
    invitation, _other = consultations_factories.invited(row)
    item = consultations_factories.item(row)
    consultations_factories.open_round(row, [item])
    page = f"/take-part/{invitation.code}/"
    post(client, f"{page}{item.number}/", {"value": "7"})
    for _ in range(2):
        post(client, f"{page}send/")
    assert (Ballot.objects.filter(is_sent=True).count(), Attendance.objects.count()) == (1, 1)


def test_there_is_no_receipt_of_what_was_not_sent(
    client: Client, one_scale: tuple[Consultation, list[Item], str]
) -> None:
    _row, _items, page = one_scale
    get(client, f"{page}receipt/1/", 404)


def test_nothing_is_sent_by_opening_a_link(client: Client, one_scale: tuple[Consultation, list[Item], str]) -> None:
    _row, _items, page = one_scale
    get(client, f"{page}send/", 405)
    get(client, f"{page}finish/", 405)


def test_between_two_rounds_the_page_shows_what_comes_next(
    client: Client, one_scale: tuple[Consultation, list[Item], str]
) -> None:
    row, items, page = one_scale
    consultations_factories.close_round(row.rounds.get())
    opens = clock.now() + timedelta(days=3)
    rounds_actions.plan_round(
        consultation=row, user=consultations_factories.facilitator(row), items=items, opens_at=opens
    )
    assert "The next round opens on" in get(client, page)


def test_after_the_close_the_page_leads_to_the_results(
    client: Client, one_scale: tuple[Consultation, list[Item], str]
) -> None:
    row, _items, page = one_scale
    consultations_factories.close(row)
    html = get(client, page)
    assert "See the results" in html
    assert "Responses are closed; those submitted are counted." in html


def test_a_vote_on_one_thing_is_one_page_and_one_press(client: Client) -> None:
    row = consultations_factories.consultation(Method.VOTE)
    item = consultations_factories.item(row, ItemType.PROPOSAL)
    consultations_factories.open_round(row, [item])
    _participant, code = consultations_factories.participant(row)
    page = f"/take-part/{code}/"
    answer = client.get(page)
    assert answer["Location"] == f"{page}{item.number}/"
    assert "Send my vote" in get(client, answer["Location"])
    post(client, answer["Location"], {"value": "1"})
    assert Ballot.objects.get().is_sent
    assert "Your ballot counts" in get(client, page)


def test_query_count_does_not_grow_with_the_ballot_length(client: Client) -> None:
    counted = []
    for number in (1, 12):
        row, items, page = delphi(*[ItemType.SCALE] * number)
        participant = Participant.objects.get(consultation=row)
        for item in items:
            answers.save_answer(participant=participant, item=item, value=7)
        get(client, page)
        with CaptureQueriesContext(
            connection,
        ) as queries:
            get(client, page)
        counted.append(len(queries))
    assert counted[0] == counted[1] <= 16
