"""Moderation decisions: each verb's form, input preserved on errors, permissions."""

from dataclasses import replace
from typing import Any

import pytest

from boucle.foundation.accounts.enums import Right
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries, registry, rules
from boucle.foundation.lifecycle.enums import Reason, State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.commons.moderation.conftest import SignedIn
from tests.factories import accounts, contributions


@scenes.scene
def bron() -> Territory:
    return contributions.commune()


@scenes.scene
def row() -> Contribution:
    return contributions.contribution()


def item_url(row: Contribution, rest: str = "decide/") -> str:
    return f"/moderation/{row.reference}/{rest}"


def get_last_transition_number(row: Contribution) -> int:
    line = queries.get_last_transition(row)
    assert line is not None
    return line.number


def state(row: Contribution) -> str:
    return str(Contribution.objects.values_list("state", flat=True).get(pk=row.pk))


@pytest.mark.parametrize(
    ("start", "form", "end"),
    [
        (State.PROPOSED, {"verb": "publish"}, State.PUBLISHED),
        (State.PROPOSED, {"verb": "return", "question": "À quelle heure ?"}, State.RETURNED),
        (State.PROPOSED, {"verb": "reject", "reason": Reason.ADVERTISING}, State.REJECTED),
        (State.PUBLISHED, {"verb": "verify"}, State.PUBLISHED),
        (State.PUBLISHED, {"verb": "archive", "note": "Fermé."}, State.ARCHIVED),
        (State.ARCHIVED, {"verb": "restore"}, State.PUBLISHED),
        (State.REJECTED, {"verb": "restore"}, State.PROPOSED),
    ],
)
def test_each_decision_is_applied_and_recorded(
    signed_in: SignedIn, start: State, form: dict[str, str], end: State
) -> None:
    coordinator = accounts.coordinator(contributions.commune())
    row = contributions.contribution(start, decider=coordinator)
    answer = signed_in(coordinator).post(item_url(row), {**form, "seen": get_last_transition_number(row)})
    assert (answer.status_code, answer["Location"]) == (302, "/moderation/pending/#")
    line = queries.get_last_transition(row)
    assert line is not None
    assert (state(row), line.verb, line.actor) == (end, form["verb"], coordinator)
    assert line.note == form.get("question", form.get("note", ""))


def test_after_a_decision_the_next_item_opens_in_the_same_tab(bron: Territory, signed_in: SignedIn) -> None:
    coordinator = accounts.coordinator(bron)
    first, second = contributions.contribution(territory=bron), contributions.contribution(territory=bron)
    form = {"verb": "publish", "seen": get_last_transition_number(first), "vue": "perimetre"}
    answer = signed_in(coordinator).post(item_url(first), form, follow=True)
    assert answer.redirect_chain == [(f"/moderation/{second.reference}/?vue=perimetre#", 302)]
    assert f"Published: “{first.title}”." in answer.content.decode().replace("&quot;", '"')


@pytest.mark.parametrize(
    ("contact", "result", "output"),
    [
        ({"email": "awa@bron.example"}, True, "Your question is on its way to the author"),
        ({"phone": "06 11 22 33 44"}, False, "only a phone number. Call its author."),
        ({"name": "Awa"}, False, "The question is on its author’s private page."),
    ],
)
def test_an_email_is_promised_only_when_one_can_be_sent(
    bron: Territory, signed_in: SignedIn, contact: dict[str, str], result: bool, output: str
) -> None:
    row = contributions.contribution(territory=bron, contact=lifecycle_actions.ContactDetails(**contact))
    client = signed_in(accounts.coordinator(bron))
    page = client.get(item_url(row, "")).content.decode()
    assert ("Its author is notified by email." in page) is result
    assert ("No email address: no message will be sent." in page) is not result
    form = {"verb": "return", "question": "À quelle heure ?", "seen": get_last_transition_number(row)}
    assert output in client.post(item_url(row), form, follow=True).content.decode()


def test_a_question_that_is_missing_is_asked_for_at_its_field(row: Contribution, signed_in: SignedIn) -> None:
    form = {"verb": "return", "question": "  ", "seen": get_last_transition_number(row)}
    answer = signed_in(accounts.coordinator(row.territory)).post(item_url(row), form)
    assert answer.status_code == 422
    page = answer.content.decode()
    assert "Enter your question to the author." in page
    assert 'aria-describedby="id_question_hint id_question_error" aria-invalid="true"' in page
    assert state(row) == State.PROPOSED


@pytest.mark.parametrize("reason", ["", "because"])
def test_a_reason_must_come_from_the_charter(row: Contribution, signed_in: SignedIn, reason: str) -> None:
    form = {"verb": "reject", "reason": reason, "note": "Mon explication", "seen": get_last_transition_number(row)}
    answer = signed_in(accounts.coordinator(row.territory)).post(item_url(row), form)
    assert answer.status_code == 422
    assert "Mon explication" in answer.content.decode()
    assert state(row) == State.PROPOSED


def test_an_overlong_question_is_preserved_in_full(row: Contribution, signed_in: SignedIn) -> None:
    form = {"verb": "return", "question": "é" * 1001, "seen": get_last_transition_number(row)}
    answer = signed_in(accounts.coordinator(row.territory)).post(item_url(row), form)
    assert answer.status_code == 422
    assert "é" * 1001 in answer.content.decode()


def test_a_stale_decision_shows_what_happened_and_preserves_the_input(signed_in: SignedIn) -> None:
    made = contributions.proposed()
    row = made.contribution
    coordinator = accounts.coordinator(row.territory)
    form = {"verb": "return", "question": "Est-ce chauffé ?", "seen": get_last_transition_number(row)}
    lifecycle_actions.revise(contribution=row, content={"text": "Chauffé."}, by=rules.Principal(secret=made.secret))
    answer = signed_in(coordinator).post(item_url(row), form)
    page = answer.content.decode()
    assert answer.status_code == 409
    assert "This listing has changed since you opened it." in page
    assert "Meanwhile: <strong>Corrected</strong> by its author" in page
    assert ">Est-ce chauffé ?</textarea>" in page
    assert f'name="seen" value="{get_last_transition_number(row)}"' in page
    assert state(row) == State.PROPOSED


def test_a_concurrent_decision_by_a_colleague_is_reported(bron: Territory, signed_in: SignedIn) -> None:
    row = contributions.contribution(territory=bron)
    before = get_last_transition_number(row)
    lifecycle_actions.publish(
        contribution=row, by=rules.Principal(user=accounts.coordinator(bron, name="Référente repas"))
    )
    answer = signed_in(accounts.coordinator(bron)).post(item_url(row), {"verb": "publish", "seen": before})
    assert answer.status_code == 409
    assert "<strong>Published</strong> by Référente repas" in answer.content.decode()


def test_an_item_claimed_by_a_colleague_is_refused_with_their_name(bron: Territory, signed_in: SignedIn) -> None:
    row = contributions.contribution(territory=bron)
    lifecycle_actions.claim(contribution=row, user=accounts.referent(bron, name="Référente repas"))
    answer = signed_in(accounts.coordinator(bron)).post(
        item_url(row), {"verb": "publish", "seen": get_last_transition_number(row)}
    )
    assert answer.status_code == 409
    assert "Référente repas is working on this listing until" in answer.content.decode()


def test_a_decision_that_the_state_does_not_allow_is_rejected_with_a_message(signed_in: SignedIn) -> None:
    coordinator = accounts.coordinator(contributions.commune())
    row = contributions.contribution(State.REJECTED, decider=coordinator)
    answer = signed_in(coordinator).post(item_url(row), {"verb": "publish", "seen": get_last_transition_number(row)})
    assert answer.status_code == 409
    assert "is not possible for a listing with status: rejected" in answer.content.decode()


@pytest.mark.parametrize("form", [{}, {"verb": "erase"}, {"verb": "publish"}, {"verb": "publish", "seen": "x"}])
def test_a_forged_form_decides_nothing(row: Contribution, signed_in: SignedIn, form: dict[str, str]) -> None:
    answer = signed_in(accounts.coordinator(row.territory)).post(item_url(row), form)
    assert (answer.status_code, state(row)) == (422, State.PROPOSED)


@pytest.mark.parametrize("rights", [{Right.SEE}, {Right.SEE, Right.EDIT}, {Right.SEE, Right.EXPORT}])
def test_without_the_right_to_decide_nothing_is_decided(
    row: Contribution, signed_in: SignedIn, rights: set[Right]
) -> None:
    client = signed_in(accounts.referent(row.territory, rights=frozenset(rights)))
    assert client.post(item_url(row), {"verb": "publish", "seen": get_last_transition_number(row)}).status_code == 403
    assert client.post(item_url(row, "hold/"), {"do": "hold"}).status_code == 403
    assert state(row) == State.PROPOSED


def merge_form(row: Contribution, other: Contribution, stays: Contribution) -> dict[str, Any]:
    return {
        "survivor": stays.reference,
        **{f"seen_{each.reference}": get_last_transition_number(each) for each in (row, other)},
    }


@pytest.mark.parametrize("stays", [0, 1])
def test_merging_keeps_the_one_that_is_chosen(signed_in: SignedIn, stays: int) -> None:
    coordinator = accounts.coordinator(contributions.commune())
    pair = [contributions.contribution(State.PUBLISHED, decider=coordinator) for _ in range(2)]
    stored, gone = pair[stays], pair[1 - stays]
    client, url = signed_in(coordinator), item_url(pair[0], f"merge/{pair[1].reference}/")
    assert client.get(url).status_code == 200
    answer = client.post(url, merge_form(pair[0], pair[1], stored))
    assert answer["Location"] == f"/moderation/{stored.reference}/"
    gone.refresh_from_db()
    assert (gone.merged_into, gone.state, state(stored)) == (stored, State.ARCHIVED, State.PUBLISHED)


def test_merging_asks_which_one_stays(signed_in: SignedIn) -> None:
    coordinator = accounts.coordinator(contributions.commune())
    one, other = contributions.contribution(), contributions.contribution()
    answer = signed_in(coordinator).post(item_url(one, f"merge/{other.reference}/"), {"survivor": "0000000"})
    assert (answer.status_code, state(one), state(other)) == (422, State.PROPOSED, State.PROPOSED)


def test_a_stale_merge_is_refused(signed_in: SignedIn) -> None:
    one, made = contributions.contribution(), contributions.proposed()
    other = made.contribution
    form = merge_form(one, other, one)
    lifecycle_actions.revise(contribution=other, content={"text": "Chauffé."}, by=rules.Principal(secret=made.secret))
    client = signed_in(accounts.coordinator(one.territory))
    assert client.post(item_url(one, f"merge/{other.reference}/"), form).status_code == 409
    assert state(other) == State.PROPOSED


def test_merging_with_what_one_may_not_see_finds_nothing(row: Contribution, signed_in: SignedIn) -> None:
    one = row
    hidden = contributions.contribution(territory=contributions.commune("Oullins"))
    client = signed_in(accounts.coordinator(one.territory))
    assert client.get(item_url(one, f"merge/{hidden.reference}/")).status_code == 404
    assert client.get(item_url(one, "merge/0000000/")).status_code == 404


def edit_form(row: Contribution) -> dict[str, Any]:
    shared = {"title": "Titre corrigé", "text": row.text, "theme": "manger", "address": row.address}
    return {**shared, "side": "need", "variety": "initiative", "seen": get_last_transition_number(row)}


@pytest.fixture
def editable(monkeypatch: pytest.MonkeyPatch) -> None:
    """Make initiatives editable again."""
    from boucle.during.initiatives.forms import initiative

    kind = replace(registry.get_kind("initiative"), initial=initiative.build_initiative_initial)
    monkeypatch.setitem(registry.KINDS, "initiative", kind)


def test_correcting_a_fiche_makes_a_revision_in_the_name_of_whoever_corrects(
    row: Contribution, signed_in: SignedIn, editable: None
) -> None:
    editor = accounts.referent(row.territory, rights=frozenset({Right.SEE, Right.EDIT}))
    client = signed_in(editor)
    assert row.title in client.get(item_url(row, "edit/")).content.decode()
    answer = client.post(item_url(row, "edit/"), edit_form(row))
    assert answer.status_code == 302
    row.refresh_from_db()
    line = queries.get_last_transition(row)
    assert line is not None
    assert (row.title, line.verb, line.actor, line.role) == ("Titre corrigé", "revise", editor, "referent")


def test_correcting_needs_the_right_to_edit(row: Contribution, signed_in: SignedIn, editable: None) -> None:
    reader = signed_in(accounts.referent(row.territory, rights=frozenset({Right.SEE})))
    assert reader.get(item_url(row, "edit/")).status_code == 403
    assert reader.post(item_url(row, "edit/"), edit_form(row)).status_code == 403


def test_whoever_decides_may_correct_and_reads_no_jargon(
    row: Contribution, signed_in: SignedIn, editable: None
) -> None:
    decider = signed_in(accounts.referent(row.territory, rights=frozenset({Right.SEE, Right.DECIDE})))
    page = decider.get(item_url(row, "")).text
    assert item_url(row, "edit/") in page
    assert [words for words in ("Intended for", ", hash ") if words in page] == []
    assert decider.post(item_url(row, "edit/"), edit_form(row)).status_code == 302


def test_an_invalid_or_stale_edit_preserves_the_input(signed_in: SignedIn, editable: None) -> None:
    made = contributions.proposed()
    row = made.contribution
    client = signed_in(accounts.coordinator(row.territory))
    form = edit_form(row)
    answer = client.post(item_url(row, "edit/"), {**form, "text": ""})
    assert answer.status_code == 422
    assert "Titre corrigé" in answer.content.decode()
    lifecycle_actions.revise(contribution=row, content={"address": "ailleurs"}, by=rules.Principal(secret=made.secret))
    answer = client.post(item_url(row, "edit/"), form)
    assert answer.status_code == 409
    assert "Titre corrigé" in answer.content.decode()


@pytest.mark.parametrize(
    ("contact", "output"),
    [
        ({"email": "awa@bron.example"}, "Your question is on its way to the author"),
        ({"phone": "04 65 71 08 21"}, "Call its author"),
        ({}, "The question is on its author’s private page"),
    ],
)
def test_a_question_is_reported_as_sent_only_when_an_email_carries_it(
    signed_in: SignedIn, contact: dict[str, str], output: str
) -> None:
    details = lifecycle_actions.ContactDetails(**contact) if contact else None
    row = contributions.proposed(contact=details).contribution
    form = {"verb": "return", "question": "À quelle heure ?", "seen": get_last_transition_number(row)}
    answer = signed_in(accounts.coordinator(row.territory)).post(item_url(row), form, follow=True)
    assert output in answer.content.decode()
