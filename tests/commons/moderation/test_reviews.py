"""Periodic reviews: one email per review, one-click confirmation, archiving when unanswered."""

from datetime import date, timedelta

import pytest
from django.core import signing
from django.test import Client

from boucle.commons.moderation import jobs
from boucle.commons.moderation.actions import review
from boucle.commons.moderation.actions.review import SALT, build_confirmation_path
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries, registry, rules
from boucle.foundation.lifecycle.enums import Reason, State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages.models import OutgoingEmail
from tests.factories import accounts, contributions

DETAILS = lifecycle_actions.ContactDetails("Une voisine", "voisine@bron.example")


def published(*, review_in: int, contact: lifecycle_actions.ContactDetails | None = DETAILS) -> Contribution:
    """Last checked a month ago."""
    row = contributions.contribution(State.PUBLISHED, contact=contact)
    dates = {"verified_at": clock.now() - timedelta(days=30), "review_on": clock.today() + timedelta(days=review_in)}
    Contribution.objects.filter(pk=row.pk).update(**dates)
    row.refresh_from_db()
    return row


def backdate_emails(days: int) -> None:
    OutgoingEmail.objects.update(created_at=clock.now() - timedelta(days=days))
    Contribution.objects.exclude(review_asked_at=None).update(review_asked_at=clock.now() - timedelta(days=days))


def visitor() -> Client:
    return Client(headers={"accept-language": "en"})


@pytest.mark.parametrize(("review_in", "letters"), [(8, 0), (7, 1), (0, 1), (-3, 1)])
def test_one_email_is_sent_in_the_week_before_the_review(db: None, review_in: int, letters: int) -> None:
    published(review_in=review_in)
    for _ in range(2):
        review.send_review_requests()
    assert OutgoingEmail.objects.filter(template="still_true").count() == letters


def test_more_authors_than_a_batch_all_get_their_email(db: None, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(review, "BATCH_SIZE", 2)
    for number in range(3):
        published(review_in=3, contact=lifecycle_actions.ContactDetails(email=f"{number}@example.org"))
    assert [review.send_review_requests() for _ in range(3)] == [2, 1, 0]
    assert OutgoingEmail.objects.filter(template="still_true").count() == 3


def test_the_next_review_gets_its_own_email(db: None) -> None:
    row = published(review_in=3)
    review.send_review_requests()
    review.confirm_still_true(contribution=row)
    assert review.send_review_requests() == 0
    with clock.freeze(clock.now() + timedelta(days=179)):
        review.send_review_requests()
    assert OutgoingEmail.objects.filter(template="still_true").count() == 2


@pytest.mark.parametrize(("every", "days"), [(1, [1, 2, 3]), (3, [2, 4, 6]), (7, [4, 8, 12]), (30, [23, 46, 69])])
def test_in_a_crisis_whoever_has_just_answered_is_not_asked_again_at_once(
    db: None, every: int, days: list[int]
) -> None:
    """They answer on the day of each email, and are shown the date of the next one."""
    bron, start = contributions.commune(), clock.now()
    event = contributions.situation(bron, review_days=every)
    row = contributions.contribution(State.PUBLISHED, territory=bron, situation=event, contact=DETAILS)
    asked, promised = [], [clock.today() + timedelta(days=days[0])]
    for day in range(days[-1] + 1):
        with clock.freeze(start + timedelta(days=day)):
            jobs.run_reviews()
            if OutgoingEmail.objects.filter(template="still_true").count() > len(asked):
                asked.append(day)
                promised.append(visitor().post(build_confirmation_path(row)).context["asked_on"])
    assert asked == days
    assert promised[:-1] == [clock.today() + timedelta(days=day) for day in days]


def test_the_email_gives_the_date_of_automatic_archiving(db: None) -> None:
    published(review_in=3)
    review.send_review_requests()
    day = date.fromisoformat(OutgoingEmail.objects.get(template="still_true").context["leaves_on"])
    for later, archived in ((-1, 0), (0, 1)):
        with clock.freeze(clock.now() + (day - clock.today()) + timedelta(days=later)):
            assert review.archive_unconfirmed() == archived


def test_one_click_on_the_email_link_confirms_the_fiche(db: None) -> None:
    row = published(review_in=3)
    path = build_confirmation_path(row)
    page = visitor().get(path)
    assert page.status_code == 200
    assert row.title in page.content.decode()
    row.refresh_from_db()
    assert row.review_on == clock.today() + timedelta(days=3)
    answer = visitor().post(path)
    assert "is up to date" in answer.content.decode()
    row.refresh_from_db()
    line = queries.get_last_transition(row)
    assert line is not None
    assert (line.verb, line.role, line.actor) == ("verify", "author", None)
    assert row.review_on == clock.today() + timedelta(days=180)


def test_silence_for_two_weeks_after_the_review_archives_it_visibly(db: None) -> None:
    row = published(review_in=3)
    review.send_review_requests()
    Contribution.objects.update(review_on=clock.today() - timedelta(days=14))
    backdate_emails(21)
    assert review.archive_unconfirmed() == 1
    assert review.archive_unconfirmed() == 0
    row.refresh_from_db()
    line = queries.get_last_transition(row)
    assert line is not None
    assert (row.state, line.role, line.reason) == (State.ARCHIVED, "system", Reason.OUTDATED)
    assert line.note != ""


def test_nobody_is_archived_who_was_not_asked_two_weeks_before(db: None) -> None:
    row = published(review_in=-40)
    assert review.archive_unconfirmed() == 0
    row.refresh_from_db()
    assert row.state == State.PUBLISHED
    assert OutgoingEmail.objects.filter(template="still_true").count() == 1
    backdate_emails(14)
    assert review.archive_unconfirmed() == 1


def test_a_fiche_without_a_contact_is_archived_after_the_grace_period(db: None) -> None:
    published(review_in=-13, contact=None)
    assert review.archive_unconfirmed() == 0
    Contribution.objects.update(review_on=clock.today() - timedelta(days=14))
    review.send_review_requests()
    backdate_emails(14)
    assert review.archive_unconfirmed() == 1


def test_one_click_restores_an_automatically_archived_fiche(db: None) -> None:
    row = published(review_in=-40, contact=None)
    review.archive_unconfirmed()
    answer = visitor().post(build_confirmation_path(row))
    assert answer.status_code == 200
    row.refresh_from_db()
    assert row.state == State.PUBLISHED


def test_the_link_does_not_restore_what_a_referent_archived(db: None) -> None:
    row = published(review_in=3)
    coordinator = rules.Principal(user=accounts.coordinator(row.territory))
    lifecycle_actions.archive(contribution=row, by=coordinator, reason=Reason.DANGEROUS)
    assert visitor().post(build_confirmation_path(row)).status_code == 409
    row.refresh_from_db()
    assert row.state == State.ARCHIVED


def test_a_forged_or_broken_link_is_rejected_with_a_message(db: None) -> None:
    row = published(review_in=3)
    path = build_confirmation_path(row)
    for forged in (path[:-3] + "/", "/still-true/nonsense/", f"/still-true/{signing.dumps('x', salt=SALT)}/"):
        answer = visitor().get(forged)
        assert answer.status_code == 404
        assert "has expired or is incomplete" in answer.content.decode()


def test_the_link_is_of_one_fiche_only(db: None) -> None:
    row, other = published(review_in=3), published(review_in=3)
    by = rules.Principal(author_of=row.uid)
    assert rules.is_author(row, by)
    assert not rules.is_author(other, by)


def test_the_link_of_a_deleted_fiche_leads_nowhere(db: None) -> None:
    row = published(review_in=3)
    path = build_confirmation_path(row)
    lifecycle_actions.erase(contribution=row, by=rules.Principal(author_of=row.uid))
    assert visitor().get(path).status_code == 404
    assert visitor().post(path).status_code == 404


def test_a_frozen_situation_is_neither_asked_nor_archived(db: None) -> None:
    bron = contributions.commune()
    situation = contributions.situation(bron)
    contributions.contribution(State.PUBLISHED, territory=bron, situation=situation, contact=DETAILS)
    situation.closed_at, situation.closed_by = clock.now(), accounts.coordinator(bron)
    situation.save()
    Contribution.objects.update(review_on=clock.today() - timedelta(days=40))
    jobs.run_reviews()
    assert not OutgoingEmail.objects.exists()
    assert Contribution.objects.get().state == State.PUBLISHED


def test_the_worker_runs_reviews_every_hour() -> None:
    periodic = registry.PERIODIC_TASKS["reviews"]
    assert (periodic.seconds, periodic.run) == (3600, jobs.run_reviews)


def test_a_crash_while_archiving_leaves_no_listing_archived_and_unreported(db: None, monkeypatch) -> None:
    row = published(review_in=-15, contact=None)
    review.send_review_requests()
    backdate_emails(14)
    monkeypatch.setattr(review, "_report_archived", lambda archived: 1 / 0)
    with pytest.raises(ZeroDivisionError):
        review.archive_unconfirmed()
    row.refresh_from_db()
    assert row.state == State.PUBLISHED
