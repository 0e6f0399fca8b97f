"""Undecided items are escalated, and the new assignees are notified once."""

from datetime import timedelta

import pytest

from boucle.commons.moderation import jobs
from boucle.commons.moderation.actions import escalation, reminders
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.forms import InviteForm
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import registry, rules
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.commons.opendata.import_helpers import read, run_import
from tests.factories import accounts, contributions


@scenes.scene
def bron() -> Territory:
    return contributions.commune()


def overdue(row: Contribution) -> None:
    Contribution.objects.filter(pk=row.pk).update(due_at=clock.now() - timedelta(minutes=1))


def get_assignment(row: Contribution) -> tuple[Territory | None, str | None, int]:
    row = Contribution.objects.select_related("asked_territory", "asked_theme").get(pk=row.pk)
    return row.asked_territory, row.asked_theme.slug if row.asked_theme else None, row.escalation_count


def list_notified_users(minutes: int = 3) -> list[User | None]:
    with clock.freeze(clock.now() + timedelta(minutes=minutes)):
        reminders.remind_moderators()
    return [email.user for email in OutgoingEmail.objects.select_related("user").order_by("id")]


def test_an_overdue_item_is_escalated_and_the_level_above_is_notified(bron: Territory, db: None) -> None:
    accounts.referent(bron, contributions.theme())
    above = accounts.referent(bron)
    row = contributions.contribution(territory=bron)
    assert escalation.escalate_overdue() == 0
    overdue(row)
    assert escalation.escalate_overdue() == 1
    assert get_assignment(row) == (bron, None, 1)
    assert list_notified_users() == [above]
    assert escalation.escalate_overdue() == 0


def test_a_lone_coordinator_is_told_then_reminded_at_each_deadline(bron: Territory, db: None) -> None:
    coordinator = accounts.coordinator(bron)
    row = contributions.contribution(territory=bron)
    assert list_notified_users() == list_notified_users(24 * 60) == [coordinator]
    with clock.freeze(clock.now() + timedelta(days=4)):
        jobs.run_escalation()
        assert list_notified_users() == [coordinator] * 2
    assert get_assignment(row) == (bron, None, 1)


@pytest.mark.parametrize(("is_urgent", "at_once"), [(False, 1), (True, 2)])
def test_a_referent_is_told_once_an_hour_unless_it_is_urgent(
    bron: Territory, db: None, is_urgent: bool, at_once: int
) -> None:
    referent = accounts.referent(bron, contributions.theme())
    accounts.coordinator(bron)
    row = contributions.contribution(territory=bron)
    assert list_notified_users() == [referent]
    assert OutgoingEmail.objects.get().once["text"].endswith(f"/moderation/{row.reference}/")
    with clock.freeze(clock.now() + timedelta(minutes=10)):
        contributions.contribution(territory=bron)
        Contribution.objects.update(is_urgent=is_urgent)
        assert list_notified_users() == [referent] * at_once
        assert list_notified_users(60) == [referent] * 2


def test_an_import_of_400_listings_sends_a_referent_one_email(bron: Territory, db: None) -> None:
    referent = accounts.referent(bron, contributions.theme())
    for batch in range(2):
        lines = "".join(f"{batch}-{at};Panier {batch}-{at};Des légumes.;manger;Bron\n" for at in range(200))
        run_import(read(bron, f"id;Nom;Description;Catégorie;Commune\n{lines}"))
        assert list_notified_users(1) == []
    assert list_notified_users() == list_notified_users(120) == [referent]
    assert OutgoingEmail.objects.get().once["subject"] == "400 propositions attendent votre décision"


def test_a_referent_is_offered_the_themes_that_residents_choose(bron: Territory, db: None) -> None:
    contributions.theme()
    form = InviteForm(user=accounts.coordinator(bron))
    assert str(form["theme"]).count("<option") == 1 + 15


def test_an_active_claim_defers_escalation(bron: Territory, db: None) -> None:
    referent = accounts.referent(bron, contributions.theme())
    accounts.coordinator(bron)
    row = lifecycle_actions.claim(contribution=contributions.contribution(territory=bron), user=referent)
    overdue(row)
    assert escalation.escalate_overdue() == 0
    Contribution.objects.update(held_until=clock.now() - timedelta(seconds=1))
    assert escalation.escalate_overdue() == 1
    row.refresh_from_db()
    assert row.held_by is None


def test_a_decided_item_is_not_escalated(db: None) -> None:
    coordinator = accounts.coordinator(contributions.commune())
    row = contributions.contribution()
    overdue(row)
    lifecycle_actions.publish(contribution=row, by=rules.Principal(user=coordinator))
    assert escalation.escalate_overdue() == 0


def test_items_assigned_to_people_who_left_are_reassigned(bron: Territory, db: None) -> None:
    referent = accounts.referent(bron, contributions.theme())
    coordinator = accounts.coordinator(bron)
    row = contributions.contribution(territory=bron)
    assert escalation.reassign_unattended() == 0
    accounts.actions.set_absence(user=referent, until=clock.today() + timedelta(days=2))
    assert escalation.reassign_unattended() == 1
    assert get_assignment(row) == (bron, None, 0)
    assert list_notified_users() == [coordinator]
    assert escalation.reassign_unattended() == 0


def test_unassigned_items_go_to_the_first_referent_appointed(db: None) -> None:
    row = contributions.contribution()
    assert escalation.reassign_unattended() == 0
    accounts.referent(row.territory, rights=frozenset({Right.SEE}))
    assert escalation.reassign_unattended() == 0
    accounts.referent(row.territory)
    assert escalation.reassign_unattended() == 1
    assert get_assignment(row)[0] == row.territory


def test_the_worker_escalates_every_minute(db: None) -> None:
    periodic = registry.PERIODIC_TASKS["escalation"]
    assert (periodic.seconds, periodic.run) == (60, jobs.run_escalation)
    accounts.coordinator(contributions.commune())
    row = contributions.contribution()
    overdue(row)
    jobs.run_escalation()
    assert get_assignment(row)[2] == 1


@pytest.mark.parametrize("decision_hours", [2, 72])
def test_the_escalation_delay_is_that_of_the_situation(bron: Territory, db: None, decision_hours: int) -> None:
    accounts.coordinator(bron)
    situation = contributions.situation(bron, decision_hours=decision_hours)
    row = contributions.contribution(territory=bron, situation=situation)
    Contribution.objects.filter(pk=row.pk).update(due_at=clock.now() - timedelta(minutes=1))
    escalation.escalate_overdue()
    row.refresh_from_db()
    assert row.due_at is not None
    assert row.asked_at is not None
    assert row.due_at - row.asked_at == timedelta(hours=decision_hours)
