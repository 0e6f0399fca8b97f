"""Notifications to authors, and to the referents whom a fiche awaits."""

import re

import pytest
from django.core import mail
from django.test import Client

from boucle.foundation.core import ids
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import jobs as lifecycle_jobs
from boucle.foundation.lifecycle import queries, rules
from boucle.foundation.lifecycle.enums import Reason, State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages import actions, jobs
from boucle.foundation.messages.models import OutgoingEmail
from tests.factories import accounts, contributions

AWA = lifecycle_actions.ContactDetails(email="awa@bron.example")


@pytest.fixture
def fiche(db: None) -> lifecycle_actions.ProposalResult:
    return contributions.proposed(contact=AWA)


def decider(row: Contribution) -> rules.Principal:
    return rules.Principal(user=accounts.coordinator(row.territory))


def list_queued_templates() -> list[str]:
    while lifecycle_jobs.process_outbox(limit=100):
        pass
    return list(OutgoingEmail.objects.order_by("id").values_list("template", flat=True))


def test_the_author_is_notified_once_of_each_decision(fiche: lifecycle_actions.ProposalResult) -> None:
    row = fiche.contribution
    by = decider(row)
    lifecycle_actions.return_to_author(contribution=row, by=by, question="À quelle heure ?")
    lifecycle_actions.revise(contribution=row, content={"text": "À midi."}, by=rules.Principal(secret=fiche.secret))
    lifecycle_actions.publish(contribution=row, by=by)
    lifecycle_actions.archive(contribution=row, by=by, reason=Reason.OUTDATED)
    assert list_queued_templates() == ["returned", "published", "archived"]
    assert list_queued_templates() == ["returned", "published", "archived"]
    assert jobs.send_due() == 3
    assert {message.to[0] for message in mail.outbox} == {"awa@bron.example"}
    assert "À quelle heure ?" in str(mail.outbox[0].body)


def test_a_rejection_email_gives_its_reason(fiche: lifecycle_actions.ProposalResult) -> None:
    row = fiche.contribution
    lifecycle_actions.reject(contribution=row, by=decider(row), reason=Reason.ADVERTISING, note="Écrivez sans prix.")
    assert list_queued_templates() == ["rejected"]
    jobs.send_due()
    text = str(mail.outbox[0].body)
    assert "Écrivez sans prix." in text
    assert queries.build_private_path(row) in text
    lifecycle_actions.revise(contribution=row, content={"text": "Sans prix."}, by=rules.Principal(secret=fiche.secret))
    row.refresh_from_db()
    assert row.state == State.PROPOSED, "the charter promises that it is read again"


def test_the_author_is_notified_of_the_decision_on_an_edit(fiche: lifecycle_actions.ProposalResult) -> None:
    row = fiche.contribution
    by = decider(row)
    lifecycle_actions.publish(contribution=row, by=by)
    for decide in ("publish", "reject"):
        lifecycle_actions.revise(contribution=row, content={"text": decide}, by=rules.Principal(secret=fiche.secret))
        if decide == "publish":
            lifecycle_actions.publish(contribution=row, by=by)
        else:
            lifecycle_actions.reject(contribution=row, by=by, reason=Reason.UNVERIFIABLE)
    assert list_queued_templates() == ["published", "revision_published", "revision_rejected"]


def test_a_merge_leads_to_the_other_fiche(fiche: lifecycle_actions.ProposalResult) -> None:
    row = fiche.contribution
    other = contributions.contribution(State.PUBLISHED)
    lifecycle_actions.merge(contribution=row, into=other, by=decider(row))
    assert list_queued_templates() == ["merged"]
    jobs.send_due()
    assert other.reference in str(mail.outbox[0].body)


def test_an_author_without_an_email_address_is_not_notified(db: None) -> None:
    contributions.contribution(State.PUBLISHED)
    assert list_queued_templates() == []


def test_the_receipt_carries_the_private_link_which_is_then_cleared_from_the_row(
    fiche: lifecycle_actions.ProposalResult,
) -> None:
    path = f"/follow/{fiche.secret}/"
    for _ in range(2):
        actions.send_receipt(contribution=fiche.contribution, path=path)
    assert jobs.send_due() == 1
    assert path in str(mail.outbox[0].body)
    assert fiche.secret not in str(OutgoingEmail.objects.values())


def private_path() -> str:
    jobs.send_due()
    found = re.search(r"https?://[^/]+(/follow/\S+)", str(mail.outbox[-1].body))
    assert found is not None
    return found.group(1)


def test_a_question_comes_with_the_link_by_which_its_author_answers(
    fiche: lifecycle_actions.ProposalResult, client: Client
) -> None:
    row = fiche.contribution
    lifecycle_actions.return_to_author(contribution=row, by=decider(row), question="À quelle heure ?")
    assert list_queued_templates() == ["returned"]
    path = private_path()
    assert "À quelle heure ?" in client.get(path).content.decode()
    secret = path.split("/")[2]
    lifecycle_actions.revise(contribution=row, content={"text": "À midi."}, by=rules.Principal(secret=secret))
    row.refresh_from_db()
    assert (row.state, row.text) == (State.PROPOSED, "À midi.")


def test_the_publication_email_carries_a_new_link_in_case_the_receipt_is_lost(
    fiche: lifecycle_actions.ProposalResult, client: Client
) -> None:
    actions.send_receipt(contribution=fiche.contribution, path=f"/follow/{fiche.secret}/")
    jobs.send_due()
    assert "Si vous perdez ce courriel, le prochain contiendra un nouveau lien." in str(mail.outbox[0].body)
    lifecycle_actions.publish(contribution=fiche.contribution, by=decider(fiche.contribution))
    assert list_queued_templates()[-1] == "published"
    path = private_path()
    assert fiche.secret not in path and client.get(path).status_code == 200


def test_an_email_link_opens_its_own_fiche_until_ownership_changes(
    fiche: lifecycle_actions.ProposalResult,
) -> None:
    row, other = fiche.contribution, contributions.proposed().contribution
    secret = queries.build_signed_secret(row)
    assert queries.find_by_secret(secret) == row
    assert not rules.is_author(other, rules.Principal(secret=secret))
    for forged in (secret[:-1], f"{other.uid.hex}:{secret.split(':')[1]}", ":", "é:é"):
        assert queries.find_by_secret(forged) is None
    row.secret_hash = ids.hash_secret("another")
    row.save()
    assert queries.find_by_secret(secret) is None


def test_an_archiving_email_offers_restoration_only_where_it_is_possible(
    fiche: lifecycle_actions.ProposalResult,
) -> None:
    row = fiche.contribution
    lifecycle_actions.publish(contribution=row, by=decider(row))
    lifecycle_actions.archive(contribution=row, by=decider(row), reason=Reason.OUTDATED)
    list_queued_templates()
    private_path()
    assert "remettez-la" not in str(mail.outbox[-1].body), "a referent archived it: only a referent brings it back"
    lifecycle_actions.restore(contribution=row, by=decider(row))
    lifecycle_actions.archive(contribution=row, by=rules.SYSTEM)
    list_queued_templates()
    private_path()
    assert "remettez-la" in str(mail.outbox[-1].body)


def test_nobody_is_told_that_a_listing_is_archived_once_it_is_back(fiche: lifecycle_actions.ProposalResult) -> None:
    row = fiche.contribution
    lifecycle_actions.publish(contribution=row, by=decider(row))
    lifecycle_actions.archive(contribution=row, by=decider(row), reason=Reason.OUTDATED)
    lifecycle_actions.restore(contribution=row, by=decider(row))
    assert "archived" not in list_queued_templates()
