"""Bulk decisions: each fiche is handled separately and its outcome reported."""

import pytest

from boucle.commons.moderation.views.bulk import MAX_ITEMS
from boucle.foundation.accounts.enums import Right
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import Reason, State
from boucle.foundation.lifecycle.models import Contribution
from tests import scenes
from tests.commons.moderation.conftest import SignedIn
from tests.factories import accounts, contributions


@scenes.scene
def row() -> Contribution:
    return contributions.contribution()


def ticked(*rows: Contribution) -> list[str]:
    return [f"{row.reference}:1" for row in rows]


def states(*rows: Contribution) -> list[str]:
    found = dict(Contribution.objects.values_list("pk", "state"))
    return [str(found[row.pk]) for row in rows]


@pytest.mark.parametrize(
    ("form", "end"),
    [({"verb": "publish"}, State.PUBLISHED), ({"verb": "reject", "reason": Reason.ADVERTISING}, State.REJECTED)],
)
def test_many_are_decided_at_once(signed_in: SignedIn, form: dict[str, str], end: State) -> None:
    rows = [contributions.contribution() for _ in range(3)]
    client = signed_in(accounts.coordinator(rows[0].territory))
    answer = client.post("/moderation/bulk/", {**form, "item": ticked(*rows[:2])})
    assert answer.status_code == 200
    assert states(*rows) == [end, end, State.PROPOSED]
    assert "2 listings processed" in answer.content.decode()


def test_many_are_claimed_at_once(signed_in: SignedIn) -> None:
    rows = [contributions.contribution() for _ in range(2)]
    coordinator = accounts.coordinator(rows[0].territory)
    signed_in(coordinator).post("/moderation/bulk/", {"verb": "hold", "item": ticked(*rows)})
    assert set(Contribution.objects.values_list("held_by", flat=True)) == {coordinator.pk}


def test_one_failure_is_reported_and_does_not_stop_the_others(signed_in: SignedIn) -> None:
    bron = contributions.commune()
    held, moved, fine = (contributions.contribution(territory=bron) for _ in range(3))
    lifecycle_actions.claim(contribution=held, user=accounts.referent(bron, name="Référente repas"))
    lifecycle_actions.publish(contribution=moved, by=rules.Principal(user=accounts.coordinator(bron)))
    client = signed_in(accounts.coordinator(bron))
    answer = client.post("/moderation/bulk/", {"verb": "publish", "item": ticked(held, moved, fine)})
    page = answer.content.decode()
    assert states(held, moved, fine) == [State.PROPOSED, State.PUBLISHED, State.PUBLISHED]
    assert "1 listing processed, 2 unchanged." in page
    assert "Référente repas is working on this listing until" in page
    assert "This listing has changed since you opened it." in page


def test_items_that_cannot_be_archived_are_reported(row: Contribution, signed_in: SignedIn) -> None:
    client = signed_in(accounts.coordinator(row.territory))
    answer = client.post("/moderation/bulk/", {"verb": "archive", "item": ticked(row)})
    assert "is not available to a referent for a listing with status: proposed." in answer.content.decode()


@pytest.mark.parametrize(
    ("form", "sentence"),
    [
        ({"verb": "publish"}, "Tick at least one listing."),
        ({"item": "x:1"}, "Choose what to do with them."),
        ({"verb": "reject", "item": "x:1"}, "Select a reason from the charter: the authors will read it."),
    ],
)
def test_a_missing_choice_is_reported_at_its_field(signed_in: SignedIn, form: dict[str, str], sentence: str) -> None:
    coordinator = accounts.coordinator(contributions.commune())
    contributions.contribution()
    answer = signed_in(coordinator).post("/moderation/bulk/", form)
    assert answer.status_code == 422
    assert sentence in answer.content.decode()


def test_the_selection_is_preserved_after_an_error(signed_in: SignedIn) -> None:
    client = signed_in(accounts.coordinator(contributions.commune()))
    row, other = contributions.contribution(), contributions.contribution()
    answer = client.post("/moderation/bulk/", {"verb": "reject", "item": ticked(row)})
    page = answer.content.decode()
    assert f'value="{row.reference}:1" checked' in page
    assert f'value="{other.reference}:1" checked' not in page


def test_forged_references_outside_the_scope_count_for_nothing(signed_in: SignedIn) -> None:
    row = contributions.contribution(territory=contributions.commune("Oullins"))
    client = signed_in(accounts.coordinator(contributions.commune("Bron")))
    answer = client.post("/moderation/bulk/", {"verb": "publish", "item": [*ticked(row), "non\x00sense:1", ":"]})
    assert states(row) == [State.PROPOSED]
    assert "3 are no longer in your scope." in answer.content.decode()


def test_without_the_right_to_decide_it_is_neither_offered_nor_done(row: Contribution, signed_in: SignedIn) -> None:
    client = signed_in(accounts.referent(row.territory, rights=frozenset({Right.SEE, Right.OPERATE})))
    answer = client.post("/moderation/bulk/", {"verb": "publish", "item": ticked(row)})
    assert states(row) == [State.PROPOSED]
    assert answer.status_code == 403
    queue = client.get("/moderation/pending/", {"vue": "perimetre"}).text
    assert row.title in queue and "/moderation/bulk/" not in queue


def test_no_more_than_a_page_is_decided_at_once(row: Contribution, signed_in: SignedIn) -> None:
    client = signed_in(accounts.coordinator(row.territory))
    forged = [f"{number:07}:1" for number in range(MAX_ITEMS)]
    client.post("/moderation/bulk/", {"verb": "publish", "item": [*forged, *ticked(row)]})
    assert states(row) == [State.PROPOSED]


def test_strangers_are_refused(signed_in: SignedIn) -> None:
    assert signed_in(accounts.stranger()).get("/moderation/bulk/").status_code == 403
    assert signed_in(accounts.stranger()).post("/moderation/bulk/", {"verb": "publish"}).status_code == 403
    assert signed_in(None).get("/moderation/bulk/").status_code == 302
