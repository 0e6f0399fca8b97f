"""Contacts, erasure, claims, routing: what touches people."""

from datetime import timedelta

import pytest

from boucle.foundation.accounts.enums import Right
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries, registry, rules
from boucle.foundation.lifecycle.actions.claim import CLAIM_DURATION
from boucle.foundation.lifecycle.enums import Purpose, State
from boucle.foundation.lifecycle.models import Contact, ContactReading, Contribution
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions

DETAILS = lifecycle_actions.ContactDetails("Une voisine", "voisine@bron.example", "04 00 00 00 00")


@scenes.scene
def bron() -> Territory:
    return contributions.commune()


@scenes.scene
def row() -> Contribution:
    return contributions.contribution()


def test_reading_somebodys_contact_is_noted(bron: Territory, db: None) -> None:
    reader = accounts.referent(bron)
    row = contributions.contribution(territory=bron, contact=DETAILS)
    assert [contact.email for contact in lifecycle_actions.access_contacts(contribution=row, reader=reader)] == [
        DETAILS.email
    ]
    noted = ContactReading.objects.get()
    assert (noted.reader, noted.contact.contribution) == (reader, row)


@pytest.mark.parametrize("who", ["stranger", "neighbour"])
def test_nobody_outside_the_scope_reads_a_contact(db: None, who: str) -> None:
    row = contributions.contribution(contact=DETAILS)
    people = {"stranger": accounts.stranger, "neighbour": lambda: accounts.referent(contributions.commune("Oullins"))}
    with pytest.raises(rules.ForbiddenError):
        lifecycle_actions.access_contacts(contribution=row, reader=people[who]())
    assert not ContactReading.objects.exists()


def test_contacts_are_deleted_after_their_date(db: None) -> None:
    row = contributions.contribution(contact=DETAILS)
    other = contributions.contribution(contact=DETAILS)
    Contact.objects.filter(contribution=row).update(keep_until=clock.today() - timedelta(days=1))
    assert lifecycle_actions.purge_contacts() == 1
    assert list(Contact.objects.values_list("contribution", flat=True)) == [other.pk]


def test_a_contact_of_a_public_fiche_is_kept_until_it_leaves_the_public(db: None) -> None:
    by = rules.Principal(user=accounts.coordinator(contributions.commune()))
    row = contributions.contribution(State.PUBLISHED, contact=DETAILS)
    Contact.objects.update(keep_until=clock.today() - timedelta(days=1))
    assert lifecycle_actions.purge_contacts() == 0
    lifecycle_actions.archive(contribution=row, by=by)
    assert lifecycle_actions.purge_contacts() == 1


def test_a_contact_of_a_closed_situation_goes_three_months_after_the_end(bron: Territory, db: None) -> None:
    situation = contributions.situation(bron)
    row = contributions.contribution(State.PUBLISHED, territory=bron, situation=situation, contact=DETAILS)
    situation.closed_at, situation.closed_by = clock.now(), accounts.coordinator(bron)
    situation.save()
    Contact.objects.filter(contribution=row).update(keep_until=clock.today() - timedelta(days=1))
    assert lifecycle_actions.purge_contacts() == 1


def test_a_contact_without_any_fiche_is_purged_too(db: None) -> None:
    lifecycle_actions.save_contact(contribution=None, purpose=Purpose.SUBSCRIBER, details=DETAILS)
    Contact.objects.update(keep_until=clock.today() - timedelta(days=1))
    assert lifecycle_actions.purge_contacts() == 1


@pytest.mark.parametrize("state", [State.PROPOSED, State.PUBLISHED, State.REJECTED, State.ARCHIVED])
def test_erasing_leaves_the_history_rows_and_nothing_else(db: None, state: State) -> None:
    made = contributions.proposed(contact=DETAILS)
    author = rules.Principal(secret=made.secret)
    row = contributions.advance_to_state(made.contribution, state, author)
    lines = row.transitions.count()
    lifecycle_actions.erase(contribution=row, by=author)
    row = Contribution.objects.get(pk=row.pk)
    assert (row.title, row.text, row.address, row.lat, row.secret_hash) == ("", "", "", None, "")
    assert not row.contacts.exists()
    assert not row.revisions.exists()
    assert not registry.get_kind(row.kind).model._default_manager.filter(pk=row.pk).exists()
    assert row.transitions.count() == lines + (state != State.REJECTED)
    assert queries.verify_history(row) is None
    assert queries.find_by_secret(made.secret) is None


def test_only_its_author_erases_a_fiche(row: Contribution, db: None) -> None:
    with pytest.raises(rules.ForbiddenError):
        lifecycle_actions.erase(contribution=row, by=rules.Principal(user=accounts.coordinator(row.territory)))


def test_what_is_erased_stays_erased(db: None) -> None:
    made = contributions.proposed()
    author = rules.Principal(secret=made.secret)
    lifecycle_actions.erase(contribution=made.contribution, by=author)
    by = rules.Principal(user=accounts.coordinator(made.contribution.territory))
    for again in (author, by):
        with pytest.raises((rules.ForbiddenError, rules.NotAllowedError)):
            lifecycle_actions.restore(contribution=made.contribution, by=again)
    with pytest.raises(rules.ForbiddenError):
        lifecycle_actions.erase(contribution=made.contribution, by=author)


def test_a_claim_keeps_colleagues_off_until_it_ends(bron: Territory, db: None) -> None:
    one, other = accounts.referent(bron, name="Référente repas"), accounts.referent(bron)
    row = lifecycle_actions.claim(contribution=contributions.contribution(territory=bron), user=one)
    with pytest.raises(rules.NotAllowedError, match="Référente repas"):
        lifecycle_actions.claim(contribution=row, user=other)
    with pytest.raises(rules.NotAllowedError, match="Référente repas"):
        lifecycle_actions.publish(contribution=row, by=rules.Principal(user=other))
    Contribution.objects.update(held_until=clock.now() - timedelta(seconds=1))
    assert lifecycle_actions.claim(contribution=row, user=other).held_by == other


def test_a_claim_is_prolonged_and_given_back_by_its_holder_only(bron: Territory, db: None) -> None:
    one, other = accounts.referent(bron), accounts.referent(bron)
    row = lifecycle_actions.claim(contribution=contributions.contribution(territory=bron), user=one)
    Contribution.objects.update(held_until=clock.now() + timedelta(minutes=1))
    row = lifecycle_actions.claim(contribution=row, user=one)
    assert row.held_until is not None
    assert row.held_until > clock.now() + CLAIM_DURATION - timedelta(seconds=5)
    assert lifecycle_actions.release_claim(contribution=row, user=other).held_by == one
    assert lifecycle_actions.release_claim(contribution=row, user=one).held_by is None


def test_a_claim_needs_the_right_to_decide(row: Contribution, db: None) -> None:
    watcher = accounts.referent(row.territory, rights=frozenset({Right.SEE}))
    with pytest.raises(rules.ForbiddenError):
        lifecycle_actions.claim(contribution=row, user=watcher)


def test_a_decision_clears_the_claim_and_the_assignment(db: None) -> None:
    user = accounts.coordinator(contributions.commune())
    row = lifecycle_actions.claim(contribution=contributions.contribution(), user=user)
    row = lifecycle_actions.publish(contribution=row, by=rules.Principal(user=user))
    assert (row.held_by, row.held_until, row.asked_territory, row.asked_at, row.due_at, row.escalation_count) == (
        *[None] * 5,
        0,
    )


def get_assignment(row: Contribution) -> tuple[int | None, int | None]:
    return row.asked_territory_id, row.asked_theme_id


def test_an_item_escalates_from_the_closest_scope_to_the_widest_and_stays_there(db: None) -> None:
    bron, food = contributions.commune(), contributions.theme()
    metropole = bron.parent
    assert metropole is not None
    accounts.referent(bron, food)
    accounts.referent(bron)
    accounts.coordinator(metropole)
    row = contributions.contribution(territory=bron)
    ladder = [get_assignment(row)]
    for _ in range(4):
        lifecycle_actions.set_next_assignee(row)
        ladder.append(get_assignment(row))
    top = (metropole.pk, None)
    assert ladder == [(bron.pk, food.pk), (bron.pk, None), top, top, top]


def test_an_item_without_a_referent_is_unassigned_but_still_has_a_deadline(row: Contribution, db: None) -> None:
    assert get_assignment(row) == (None, None)
    assert row.due_at is not None
    lifecycle_actions.set_next_assignee(row)
    assert get_assignment(row) == (None, None)


@pytest.mark.parametrize(("is_urgent", "hours"), [(False, 24), (True, 1)])
def test_the_deadline_is_that_of_the_situation_or_one_hour_when_urgent(
    bron: Territory, db: None, is_urgent: bool, hours: int
) -> None:
    situation = contributions.situation(bron, decision_hours=24)
    row = contributions.contribution(territory=bron, situation=situation, is_urgent=is_urgent)
    assert row.due_at is not None
    assert row.asked_at is not None
    assert row.due_at - row.asked_at == timedelta(hours=hours)
