"""The page of an item: what changes, what is private, what happened."""

import pytest
from django.utils import translation

from boucle.commons.moderation.queries import changes
from boucle.foundation.accounts.enums import Right
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import ContactReading, Contribution
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.commons.moderation.conftest import SignedIn
from tests.factories import accounts, contributions

DETAILS = lifecycle_actions.ContactDetails("Une voisine", "voisine@bron.example", "04 00 00 00 00")


@scenes.scene
def bron() -> Territory:
    return contributions.commune()


def item_url(row: Contribution, rest: str = "") -> str:
    return f"/moderation/{row.reference}/{rest}"


def revised(**content: object) -> Contribution:
    made = contributions.proposed(text="Ouvert tous les soirs, soupe et pain.")
    row = contributions.advance_to_state(made.contribution, State.PUBLISHED, rules.Principal(secret=made.secret))
    return contributions.with_revision(row, rules.Principal(secret=made.secret), **content)


def test_a_revision_shows_the_fields_that_change_and_only_those(signed_in: SignedIn) -> None:
    row = revised(text="Ouvert tous les soirs, soupe et fruits.", address="rue du Ruisseau")
    page = signed_in(accounts.coordinator(row.territory)).get(item_url(row)).content.decode()
    assert "Changes: 2 fields of" in page
    assert '<del><span class="visually-hidden">removed: </span>pain.</del>' in page
    assert '<ins><span class="visually-hidden">added: </span>fruits.</ins>' in page
    assert "Published, revision 1" in page
    assert "Revision 2 proposed" in page


def test_a_withdrawn_revision_appears_in_the_history_and_is_no_longer_pending(signed_in: SignedIn) -> None:
    row = revised(address="rue du Ruisseau")
    keeper = accounts.coordinator(row.territory)
    lifecycle_actions.revise(contribution=row, content={"address": row.address}, by=rules.Principal(user=keeper))
    page = signed_in(keeper).get(item_url(row)).content.decode()
    assert "Revision withdrawn" in page
    assert "Revision 2 proposed" not in page


def test_the_diff_is_shown_side_by_side_on_request(signed_in: SignedIn) -> None:
    row = revised(address="rue du Ruisseau")
    page = signed_in(accounts.coordinator(row.territory)).get(item_url(row, "?cote=1")).content.decode()
    assert '<th scope="col">Today</th><th scope="col">Proposed</th>' in page
    assert "Compare line by line" in page


def test_the_whole_fiche_is_shown_on_request(signed_in: SignedIn) -> None:
    row = revised(address="rue du Ruisseau")
    client = signed_in(accounts.coordinator(row.territory))
    assert "The whole listing" not in client.get(item_url(row)).content.decode()
    assert "The whole listing" in client.get(item_url(row, "?entiere=1")).content.decode()


def test_after_a_question_what_the_author_changed_is_shown(db: None) -> None:
    made = contributions.proposed(address="quai de la Gare")
    author = rules.Principal(secret=made.secret)
    row = contributions.advance_to_state(made.contribution, State.RETURNED, author)
    row = lifecycle_actions.revise(contribution=row, content={"address": "12 quai de la Gare"}, by=author)
    found = changes.compute_changes(row)
    assert (found.since, [field.name for field in found.changed], found.number) == ("revision", ["address"], 2)


def test_values_are_displayed_as_labels(db: None) -> None:
    row = contributions.contribution(theme=contributions.theme("soins").slug, lat=45.733, lon=4.913)
    with translation.override("fr"):
        output = {field.name: field.value for field in changes.compute_changes(row).fields}
    assert output["theme"] == contributions.theme("soins").name_fr
    assert output["territory"] == "Bron"
    assert output["point"] == "45.73300, 4.91300"
    assert output["language"] == "français"
    assert "lat" not in output


def test_hostile_text_is_shown_as_text(signed_in: SignedIn) -> None:
    row = revised(text="<script>alert(1)</script>", title="<img src=x onerror=alert(1)>")
    page = signed_in(accounts.coordinator(row.territory)).get(item_url(row)).content.decode()
    assert "<script>alert" not in page
    assert "<img src=x" not in page
    assert "&lt;script&gt;" in page


def test_private_contacts_are_shown_on_request_only_and_the_access_is_logged(signed_in: SignedIn) -> None:
    row = contributions.contribution(contact=DETAILS)
    reader = accounts.coordinator(row.territory)
    client = signed_in(reader)
    page = client.get(item_url(row)).content.decode()
    assert DETAILS.email not in page
    assert "a name, an email, a telephone" in " ".join(page.split())
    assert not ContactReading.objects.exists()
    page = client.post(item_url(row, "contacts/")).content.decode()
    assert DETAILS.email in page
    assert ContactReading.objects.get().reader == reader


def test_a_get_on_the_contacts_url_shows_nothing(signed_in: SignedIn) -> None:
    row = contributions.contribution(contact=DETAILS)
    answer = signed_in(accounts.coordinator(row.territory)).get(item_url(row, "contacts/"))
    assert (answer.status_code, answer["Location"]) == (302, item_url(row))
    assert not ContactReading.objects.exists()


@pytest.mark.parametrize("part", ["", "contacts/", "edit/", "decide/"])
def test_nobody_outside_the_scope_reads_an_item_not_even_a_public_one(signed_in: SignedIn, part: str) -> None:
    rows = [contributions.contribution(State.PROPOSED), contributions.contribution(State.PUBLISHED)]
    neighbour = signed_in(accounts.referent(contributions.commune("Oullins"), rights=accounts.EVERY_RIGHT))
    for row in rows:
        assert neighbour.get(item_url(row, part)).status_code == 403
        assert neighbour.post(item_url(row, part or "hold/")).status_code == 403
        assert signed_in(accounts.stranger()).get(item_url(row, part)).status_code == 403
        assert signed_in(None).get(item_url(row, part)).status_code == 302


def test_an_unknown_or_erased_fiche_is_not_found(signed_in: SignedIn) -> None:
    made = contributions.proposed()
    client = signed_in(accounts.coordinator(made.contribution.territory))
    lifecycle_actions.erase(contribution=made.contribution, by=rules.Principal(secret=made.secret))
    assert client.get(item_url(made.contribution)).status_code == 404
    for reference in ("0000000", "a%00b", "é", "%F0%9F%94%A5"):
        assert client.get(f"/moderation/{reference}/").status_code == 404


def test_whoever_may_only_see_reads_but_is_offered_no_decision(signed_in: SignedIn) -> None:
    row = contributions.contribution()
    watcher = accounts.referent(row.territory, rights=frozenset({Right.SEE}))
    page = signed_in(watcher).get(item_url(row)).content.decode()
    assert 'name="verb"' not in page
    assert 'value="hold"' not in page


def test_the_history_is_displayed_and_its_hash_chain_verified(signed_in: SignedIn) -> None:
    coordinator = accounts.coordinator(contributions.commune(), name="Coordination du bassin")
    row = contributions.contribution(State.RETURNED, decider=coordinator)
    page = signed_in(coordinator).get(item_url(row)).content.decode()
    assert "<strong>Returned with a question</strong> by Coordination du bassin" in page
    assert "“À quelle heure ?”" in page
    assert "tampered" not in page


def test_a_tampered_history_is_reported(signed_in: SignedIn) -> None:
    row = contributions.contribution()
    Contribution.objects.filter(pk=row.pk).update(state=State.REJECTED)
    page = signed_in(accounts.coordinator(row.territory)).get(item_url(row)).content.decode()
    assert "This history has been tampered with: step 2" in page


def test_an_exercise_item_has_a_ribbon(bron: Territory, signed_in: SignedIn) -> None:
    situation = contributions.situation(bron, nature=Nature.EXERCISE)
    row = contributions.contribution(territory=bron, situation=situation)
    page = signed_in(accounts.coordinator(bron)).get(item_url(row)).content.decode()
    assert 'class="ribbon"' in page


def test_an_item_claimed_by_a_colleague_is_shown_as_such_and_cannot_be_decided(
    bron: Territory, signed_in: SignedIn
) -> None:
    one, other = accounts.referent(bron, name="Référente repas"), accounts.referent(bron)
    row = lifecycle_actions.claim(contribution=contributions.contribution(territory=bron), user=one)
    page = signed_in(other).get(item_url(row)).content.decode()
    assert "Claimed by Référente repas" in page
    assert 'value="publish"' not in page


def test_a_claim_is_taken_extended_and_released(bron: Territory, signed_in: SignedIn) -> None:
    one, other = accounts.referent(bron), accounts.referent(bron)
    row = contributions.contribution(territory=bron)
    for do, holder in (("hold", one), ("hold", one), ("release", None)):
        assert signed_in(one).post(item_url(row, "hold/"), {"do": do}).status_code == 302
        row.refresh_from_db()
        assert row.held_by == holder
    signed_in(one).post(item_url(row, "hold/"), {"do": "hold"})
    assert signed_in(other).post(item_url(row, "hold/"), {"do": "hold"}).status_code == 409


def test_a_similar_fiche_is_shown_with_the_reason(bron: Territory, signed_in: SignedIn) -> None:
    coordinator = accounts.coordinator(bron)
    one = contributions.contribution(territory=bron, title="Salle chauffée de la rue du Ruisseau")
    other = contributions.contribution(territory=bron, title="Salle chauffée rue du Ruisseau")
    page = signed_in(coordinator).get(item_url(one)).content.decode()
    assert f"/moderation/{one.reference}/merge/{other.reference}/" in page
    assert "Nearly the same title" in page


def test_a_similar_fiche_outside_the_scope_stays_hidden(signed_in: SignedIn) -> None:
    one = contributions.contribution(title="Salle chauffée de la rue du Ruisseau")
    title = "Salle chauffée rue du Ruisseau"
    contributions.contribution(territory=contributions.commune("Oullins"), title=title)
    page = signed_in(accounts.coordinator(contributions.commune("Bron"))).get(item_url(one)).content.decode()
    assert title not in page
