"""Voting on an opinion map: one statement at a time, the last vote counts, statements submitted by participants."""

from typing import Any

import numpy as np
import pytest
from django.core.cache import cache
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import jobs
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import Reason
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import actions as consultations_actions
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.enums import Access, ItemType, Method
from boucle.together.consultations.models import Attendance, Consultation, Item, Participant, Statement, Vote
from boucle.together.consultations.opinions import actions as opinions_actions
from boucle.together.consultations.opinions import queries as opinions_queries
from tests import scenes
from tests.factories import consultations as consultations_factories
from tests.html_forms import submit

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def nothing_counted(db: None) -> None:
    cache.clear()
    opinions_queries.tally_cache.clear()


def opinions(number: int = 3, **fields: Any) -> tuple[Consultation, list[Item], Participant, str]:
    row = consultations_factories.consultation(Method.OPINIONS, **fields)
    items = [consultations_factories.item(row, ItemType.STATEMENT) for _ in range(number)]
    consultations_factories.open_round(row, items)
    participant, code = consultations_factories.participant(row)
    return row, items, participant, f"/take-part/{code}/"


def get(client: Client, path: str, status: int = 200, **headers: str) -> str:
    answer = client.get(path, headers={"accept-language": "en", **headers})
    assert answer.status_code == status, answer.content.decode()[:2000]
    return answer.content.decode()


def post(client: Client, path: str, form_data: dict[str, Any] | None = None, status: int = 302, **headers: str) -> str:
    answer = client.post(path, form_data or {}, headers={"accept-language": "en", **headers})
    assert answer.status_code == status, answer.content.decode()[:2000]
    return answer["Location"] if status == 302 else answer.content.decode()


@scenes.scene
def three_statements() -> tuple[Consultation, list[Item], Participant, str]:
    return opinions()


def test_each_vote_leads_to_another_statement_until_all_are_seen(
    client: Client, three_statements: tuple[Consultation, list[Item], Participant, str]
) -> None:
    _row, items, participant, page = three_statements
    seen = []
    while (item := opinions_queries.build_voting_queue(participant).item) is not None:
        assert item.text.replace("'", "&#x27;") in get(client, f"{page}vote/")
        assert post(client, f"{page}vote/", {"item": item.number, "value": "1"}) == f"{page}vote/"
        seen.append(item.number)
    assert sorted(seen) == [item.number for item in items]
    assert "You have voted on everything" in get(client, f"{page}vote/")


def test_the_same_page_loaded_again_shows_the_same_statement() -> None:
    _row, _items, participant, _page = opinions(20)
    assert (
        opinions_queries.build_voting_queue(participant).item == opinions_queries.build_voting_queue(participant).item
    )


def test_two_people_do_not_begin_with_the_same_statement_by_rule() -> None:
    row, _items, _participant, _page = opinions(20)
    firsts = {opinions_queries.build_voting_queue(consultations_factories.participant(row)[0]).item for _ in range(20)}
    assert len(firsts) > 5


def test_a_swapped_page_gets_the_next_statement_alone(
    client: Client, three_statements: tuple[Consultation, list[Item], Participant, str]
) -> None:
    _row, items, _participant, page = three_statements
    html = post(client, f"{page}vote/", {"item": items[0].number, "value": "-1"}, 200, hx_request="true")
    assert "<html" not in html
    assert "2 statements left" in html


def test_the_last_vote_counts_and_every_vote_is_stored(
    client: Client, three_statements: tuple[Consultation, list[Item], Participant, str]
) -> None:
    _row, items, participant, page = three_statements
    for value in ("1", "-1"):
        assert post(client, f"{page}vote/", {"item": items[0].number, "value": value, "back": "1"}) == f"{page}votes/"
    assert opinions_queries.get_latest_votes(participant) == {items[0].pk: -1}
    assert list(Vote.objects.values_list("value", flat=True)) == [1, -1]


def test_the_same_vote_sent_twice_is_one_line(
    client: Client, three_statements: tuple[Consultation, list[Item], Participant, str]
) -> None:
    _row, items, _participant, page = three_statements
    for _ in range(2):
        post(client, f"{page}vote/", {"item": items[0].number, "value": "0"})
    assert Vote.objects.count() == 1


@pytest.mark.parametrize(
    ("form_data", "sentence"),
    [
        ({"item": "999", "value": "1"}, "does not ask that"),
        ({"item": "x", "value": "1"}, "does not ask that"),
        ({"item": "1", "value": "2"}, "Answer agree, disagree or pass."),
        ({"item": "1"}, "is not a number"),
    ],
)
def test_an_invalid_vote_is_rejected_with_a_message(
    client: Client,
    three_statements: tuple[Consultation, list[Item], Participant, str],
    form_data: dict[str, str],
    sentence: str,
) -> None:
    _row, _items, _participant, page = three_statements
    assert sentence in post(client, f"{page}vote/", form_data, 422)
    assert Vote.objects.count() == 0


def test_a_statement_that_was_set_aside_takes_no_vote_and_keeps_those_it_had(
    client: Client, three_statements: tuple[Consultation, list[Item], Participant, str]
) -> None:
    row, items, participant, page = three_statements
    opinions_actions.cast_vote(participant=participant, item=items[0], value=1)
    Item.objects.filter(pk=items[0].pk).update(is_withdrawn=True)
    other, code = consultations_factories.participant(row)
    form_data = {"item": items[0].number, "value": "1"}
    assert "no longer asked" in post(client, f"/take-part/{code}/vote/", form_data, 422)
    assert [vote.participant for vote in Vote.objects.all()] == [participant]
    assert items[0] not in opinions_queries.build_voting_queue(other).ahead
    assert items[0].text not in get(client, f"{page}votes/")


def test_after_the_close_votes_are_not_taken_and_stay(
    client: Client, three_statements: tuple[Consultation, list[Item], Participant, str]
) -> None:
    row, items, participant, page = three_statements
    opinions_actions.cast_vote(participant=participant, item=items[0], value=1)
    consultations_factories.close(row)
    assert "closed" in post(client, f"{page}vote/", {"item": items[1].number, "value": "1"}, 422)
    assert "Voting is closed for now" in get(client, f"{page}vote/")
    assert "I agree" in get(client, f"{page}votes/")
    assert Vote.objects.count() == 1


def test_a_statement_of_another_consultation_takes_no_vote(
    three_statements: tuple[Consultation, list[Item], Participant, str],
) -> None:
    _row, _items, participant, _page = three_statements
    _other, others, _participant, _address = opinions()
    with pytest.raises(NotAllowedError):
        opinions_actions.cast_vote(participant=participant, item=others[0], value=1)


def test_where_results_are_hidden_the_order_reveals_nothing_of_them(
    three_statements: tuple[Consultation, list[Item], Participant, str],
) -> None:
    row, items, _participant, _page = three_statements
    keys = [item.pk for item in items]
    for number in range(6):
        participant, _code = consultations_factories.participant(row)
        opinions_actions.cast_vote(participant=participant, item=items[0], value=1)
        opinions_actions.cast_vote(participant=participant, item=items[1], value=-1 if number % 2 else 0)
    hidden = opinions_queries.count_by_statement(row, keys)
    assert (hidden.agree[0], hidden.disagree[0], hidden.passed[0]) == (hidden.agree[1], hidden.disagree[1], 0)
    row.is_hidden = False
    assert np.array_equal(opinions_queries.count_by_statement(row, keys).agree, [6, 0, 0])


def test_incremental_counting_matches_a_full_count(
    three_statements: tuple[Consultation, list[Item], Participant, str],
) -> None:
    row, items, participant, _page = three_statements
    opinions_actions.cast_vote(participant=participant, item=items[0], value=1)
    first = opinions_queries.add_new_votes(row.pk, opinions_queries.CachedTally())
    opinions_actions.cast_vote(participant=participant, item=items[0], value=-1)
    opinions_actions.cast_vote(participant=participant, item=items[1], value=0)
    later = opinions_queries.add_new_votes(row.pk, first)
    assert later.seen == {items[0].pk: (1, 1, 0), items[1].pk: (0, 0, 1)}
    assert later.seen == opinions_queries.add_new_votes(row.pk, opinions_queries.CachedTally()).seen
    assert opinions_queries.add_new_votes(row.pk, later).seen == later.seen


def test_query_count_does_not_grow_with_votes() -> None:
    counted = []
    for number in (2, 40):
        _row, items, participant, _page = opinions(number)
        for item in items[: number // 2]:
            opinions_actions.cast_vote(participant=participant, item=item, value=1)
        opinions_queries.build_voting_queue(participant)
        with CaptureQueriesContext(connection) as queries:
            opinions_queries.build_voting_queue(participant)
        counted.append(len(queries))
    assert counted == [2, 2]


def test_the_voting_page_takes_few_queries(client: Client) -> None:
    _row, items, _participant, page = opinions(30)
    get(client, f"{page}vote/")
    with CaptureQueriesContext(connection) as queries:
        post(client, f"{page}vote/", {"item": items[0].number, "value": "1"}, 200, hx_request="true")
    assert len(queries) <= 10


def test_an_invitee_can_mark_that_they_have_finished(client: Client) -> None:
    row = consultations_factories.consultation(Method.OPINIONS, access=Access.PANEL)
    invitation, _other = consultations_factories.invited(row)
    item = consultations_factories.item(row, ItemType.STATEMENT)
    consultations_factories.open_round(row, [item])
    page = f"/take-part/{invitation.code}/"
    post(client, f"{page}vote/", {"item": item.number, "value": "1"})
    assert "I have finished: no reminder" in get(client, f"{page}vote/")
    for _ in range(2):
        post(client, f"{page}finish/")
    assert [one.panellist for one in Attendance.objects.all()] == [invitation.panellist]
    opened = consultations_queries.find_open_round(row)
    assert opened is not None
    assert invitation.panellist not in consultations_queries.select_nonrespondents(opened)


# Statements submitted by participants


def submit_statement(client: Client, page: str, text: str = "Dire après chaque coupure ce qui n’a pas marché.") -> str:
    html = post(client, f"{page}statement/", {"text": text}, 200)
    return html.split('href="/statement/follow/')[1].split('"')[0]


def decide(verb: str, **fields: Any) -> None:
    contribution = Contribution.objects.get(statement__isnull=False)
    by = lifecycle_rules.Principal(user=consultations_factories.facilitator(Consultation.objects.get()))
    getattr(lifecycle_actions, verb)(contribution=contribution, by=by, **fields)
    jobs.process_outbox(100)


def test_a_statement_is_read_by_referents_before_anybody_votes_on_it(client: Client) -> None:
    _row, _items, _participant, page = opinions(1, is_open_to_statements=True)
    follow = f"/statement/follow/{submit_statement(client, page)}"
    assert "Referents read it." in get(client, follow)
    assert Item.objects.count() == 1
    decide("publish")
    assert "everybody votes on it" in get(client, follow)
    assert Item.objects.count() == 2
    form_data = {"item": Item.objects.get(source__isnull=False).number, "value": "1"}
    post(client, f"{page}vote/", form_data)


def test_a_rejection_is_returned_with_its_reason(client: Client) -> None:
    _row, _items, _participant, page = opinions(1, is_open_to_statements=True)
    follow = f"/statement/follow/{submit_statement(client, page)}"
    decide("reject", reason=Reason.DUPLICATE, note="C’est déjà demandé.")
    html = get(client, follow)
    assert "It was not accepted." in html
    assert "C’est déjà demandé." in html
    assert Item.objects.count() == 1


def test_the_same_form_of_a_statement_sent_twice_makes_one(client: Client) -> None:
    _row, _items, _participant, page = opinions(1, is_open_to_statements=True)
    blank = client.get(f"{page}statement/")
    for _ in range(2):
        assert submit(client, blank, text="Dire ce qui a marché.").status_code == 200
    assert Statement.objects.count() == 1


@pytest.mark.parametrize("text", ["", "   ", "a" * 121])
def test_a_statement_too_short_or_too_long_preserves_the_input(client: Client, text: str) -> None:
    _row, _items, _participant, page = opinions(1, is_open_to_statements=True)
    html = post(client, f"{page}statement/", {"text": text}, 422)
    assert "one sentence of up to 120 characters" in html
    assert text in html
    assert Statement.objects.count() == 0


def test_where_no_statements_are_taken_none_is(client: Client) -> None:
    _row, _items, _participant, page = opinions(1)
    assert "Propose a statement" not in get(client, f"{page}vote/")
    assert "is not accepting new statements" in post(client, f"{page}statement/", {"text": "Une idée."}, 422)


def test_a_ballot_option_is_submitted_the_same_way(client: Client) -> None:
    row = consultations_factories.consultation(Method.BUDGET, is_open_to_statements=True)
    consultations_factories.open_round(row, [consultations_factories.item(row, ItemType.OPTION)])
    page = f"/take-part/{consultations_factories.participant(row)[1]}/"
    assert f'href="{page}statement/"' in get(client, page)
    submit_statement(client, page, "Une salle chauffée.")
    decide("publish")
    assert "Une salle chauffée." in get(client, f"{page}ballot/")


def test_a_network_that_submits_too_many_statements_is_throttled(
    client: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    _row, _items, _participant, page = opinions(1, is_open_to_statements=True)
    monkeypatch.setattr(consultations_actions, "MAX_STATEMENTS", 1)
    submit_statement(client, page)
    html = post(client, f"{page}statement/", {"text": "Une autre idée."}, 429)
    assert "in an hour" in html
    assert "Une autre idée." in html


def test_an_invalid_statement_link_opens_nothing(client: Client) -> None:
    get(client, "/statement/follow/forged/", 404)


def test_nothing_links_a_statement_to_the_votes_of_its_author(client: Client) -> None:
    _row, _items, participant, page = opinions(1, is_open_to_statements=True)
    submit_statement(client, page)
    statement = Statement.objects.get()
    values = {str(value) for value in Contribution.objects.filter(pk=statement.pk).values()[0].values()}
    assert not values & {str(participant.pk), participant.pk.hex, participant.code_hash}
