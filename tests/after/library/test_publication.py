"""The worker publishes a reviewed report one session at a time, without duplicates."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from django.db import IntegrityError, transaction
from django.test import Client

from boucle.after.library import jobs
from boucle.after.library.models import Article, Draft
from boucle.after.library.reports import actions as reports_actions
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import registry, rules
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.server.actions import scheduler
from boucle.foundation.territories.models import Territory
from config.translations import insert_no_break_spaces
from tests import scenes
from tests.factories import accounts, library
from tests.roles import read_main

pytestmark = pytest.mark.django_db

ARTICLE_COUNT = 12  # of the invented report: itself, two sessions, nine pieces


@scenes.scene
def place() -> Territory:
    return library.place()


@scenes.scene
def coordinator(place: Territory) -> User:
    return accounts.coordinator(place)


def request_publication(place: Territory, coordinator: User, words: str = library.REPORT) -> Draft:
    made = library.draft(words, territory=place, user=coordinator)
    return reports_actions.queue_draft(draft=made, user=coordinator)


def run_worker() -> int:
    """Run the worker until nothing is pending; return the number of articles."""
    return sum(iter(jobs.publish_next_queued_session, 0))


def client_of(user: User) -> Client:
    client = Client()
    client.force_login(user)
    return client


@pytest.mark.parametrize("given", ["", "CC-BY-4.0"])
def test_a_report_gets_no_licence_that_nobody_granted(place: Territory, coordinator: User, given: str) -> None:
    made = library.draft(territory=place, user=coordinator)
    made.found["licence"] = given
    made.save()
    reports_actions.publish_draft(draft=made, user=coordinator)
    found = {
        (article.type == "reference", article.licence, article.contribution.licence)
        for article in Article.objects.all()
    }
    own = given or "NOASSERTION"
    assert found == {(True, "NOASSERTION", "NOASSERTION"), (False, own, own)}


def test_each_session_is_published_in_full_under_its_report(place: Territory, coordinator: User) -> None:
    made = request_publication(place, coordinator)
    assert reports_actions.publish_next_session(draft_id=made.pk) == 1 + 1 + 6
    assert Article.objects.count() == 8
    made.refresh_from_db()
    assert (made.stage, made.sessions_done, made.written, made.published_at) == ("waiting", 1, 8, None)
    assert reports_actions.publish_next_session(draft_id=made.pk) == 4
    made.refresh_from_db()
    assert (made.stage, made.sessions_done, made.written, made.known) == ("done", 2, ARTICLE_COUNT, 0)
    assert reports_actions.publish_next_session(draft_id=made.pk) == 0
    assert Article.objects.count() == ARTICLE_COUNT


def test_the_worker_publishes_every_pending_report(place: Territory, coordinator: User) -> None:
    request_publication(place, coordinator)
    request_publication(place, coordinator, library.REPORT.replace("Rencontres de l'eau", "Rencontres du feu"))
    assert run_worker() == 2 * ARTICLE_COUNT
    assert list(Draft.objects.values_list("stage", flat=True)) == ["done", "done"]


def test_the_worker_publishes_one_session_per_run_so_others_can_write(place: Territory, coordinator: User) -> None:
    made = request_publication(place, coordinator)
    for stage, sessions, articles in (("waiting", 1, 8), ("done", 2, ARTICLE_COUNT)):
        scheduler.run_task(registry.PERIODIC_TASKS["library reports"])
        made.refresh_from_db()
        assert (made.stage, made.sessions_done, Article.objects.count()) == (stage, sessions, articles)


def test_an_interrupted_session_is_rolled_back_and_published_on_the_next_run(
    place: Territory, coordinator: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    made = request_publication(place, coordinator)
    reports_actions.publish_next_session(draft_id=made.pk)

    def broken(**_named: Any) -> None:
        raise RuntimeError("the power went")

    with monkeypatch.context() as patched:
        patched.setattr("boucle.foundation.lifecycle.actions.create_link", broken)
        with pytest.raises(RuntimeError), transaction.atomic():
            reports_actions.publish_next_session(draft_id=made.pk)
    assert Article.objects.count() == 8
    assert run_worker() == 4
    assert Article.objects.count() == ARTICLE_COUNT


def test_reimporting_a_report_creates_no_duplicates_and_lists_what_existed(place: Territory, coordinator: User) -> None:
    request_publication(place, coordinator)
    run_worker()
    again = request_publication(place, coordinator)
    run_worker()
    again.refresh_from_db()
    assert (again.written, again.known) == (ARTICLE_COUNT, ARTICLE_COUNT)
    assert Article.objects.count() == ARTICLE_COUNT
    page = client_of(coordinator).get(f"/library/drafts/{again.key}/").content.decode()
    assert "Déjà présentes, inchangées 12" in read_main(page).text


def test_an_extended_report_adds_its_new_pieces_to_the_same_session(place: Territory, coordinator: User) -> None:
    request_publication(place, coordinator)
    run_worker()
    completed = library.REPORT.replace("TERRAINS", "→ Une piste de plus.\n\nTERRAINS", 1)
    again = request_publication(place, coordinator, completed)
    run_worker()
    again.refresh_from_db()
    assert (again.written, again.known) == (ARTICLE_COUNT + 1, ARTICLE_COUNT)
    added = Article.objects.get(contribution__title="Une piste de plus")
    assert added.session is not None
    assert added.session.contribution.title == "Boire pendant une coupure"


def test_a_report_with_one_more_session_gathers_it_under_the_same_report(place: Territory, coordinator: User) -> None:
    request_publication(place, coordinator)
    run_worker()
    third = "\nSESSION 3 – Dormir au sec\n\nOù aller quand l'eau monte.\n"
    request_publication(place, coordinator, library.REPORT + third)
    run_worker()
    whole = Article.objects.get(type="session", session=None)
    assert [each.contribution.title for each in whole.parts.order_by("position")] == [
        "Boire pendant une coupure",
        "Qui prévient qui",
        "Dormir au sec",
    ]


def test_an_article_edited_since_the_import_is_left_unchanged(place: Territory, coordinator: User) -> None:
    request_publication(place, coordinator)
    run_worker()
    Contribution.objects.filter(title="Qui compte les bidons qui restent ?").update(title="Qui compte les bidons")
    request_publication(place, coordinator)
    run_worker()
    assert Contribution.objects.filter(title__startswith="Qui compte les bidons").count() == 1


def test_erased_articles_are_not_recreated_and_new_ones_attach_to_the_report(
    place: Territory, coordinator: User
) -> None:
    request_publication(place, coordinator)
    run_worker()
    session = Article.objects.get(contribution__title="Boire pendant une coupure")
    lifecycle_actions.erase(contribution=session.contribution, by=rules.Principal(user=coordinator))
    request_publication(place, coordinator, library.REPORT.replace("TERRAINS", "→ Une piste de plus.\n\nTERRAINS", 1))
    run_worker()
    assert Article.objects.filter(contribution__title="Boire pendant une coupure").count() == 0
    added = Article.objects.get(contribution__title="Une piste de plus")
    assert added.session == Article.objects.get(contribution__title="Rencontres de l'eau")


def test_a_repeated_piece_gives_two_articles_and_no_more_on_reimport(place: Territory, coordinator: User) -> None:
    twice = library.REPORT.replace("TERRAINS", "→ Qui compte les bidons qui restent ?\n\nTERRAINS", 1)
    for _time in range(2):
        request_publication(place, coordinator, twice)
        run_worker()
    assert Contribution.objects.filter(title="Qui compte les bidons qui restent ?").count() == 2


def test_the_draft_is_returned_with_a_message_if_its_requester_lost_the_right(
    place: Territory, coordinator: User
) -> None:
    made = request_publication(place, coordinator)
    coordinator.scopes.all().delete()
    assert jobs.publish_next_queued_session() == 0
    made.refresh_from_db()
    assert (made.stage, made.problem != "", Article.objects.count()) == ("checking", True, 0)
    page = client_of(accounts.coordinator(place)).get(f"/library/drafts/{made.key}/").content.decode()
    assert "La publication s’est arrêtée" in page


def test_a_failing_report_is_returned_and_does_not_block_the_next_ones(
    place: Territory, coordinator: User, caplog: pytest.LogCaptureFixture
) -> None:
    broken = request_publication(place, coordinator)
    broken.found["sessions"][1].pop("pieces")
    Draft.objects.filter(pk=broken.pk).update(found=broken.found)
    behind = request_publication(place, coordinator, library.REPORT.replace("Rencontres de l'eau", "Rencontres du feu"))
    run_worker()
    broken.refresh_from_db()
    behind.refresh_from_db()
    assert (broken.stage, broken.problem.partition(",")[0]) == (
        "checking",
        "Une erreur est survenue sur la session suivante",
    )
    assert behind.stage == "done"
    assert [(each.message, each.exc_info[0]) for each in caplog.records] == [("report import failed", KeyError)]


def test_a_piece_reincluded_in_a_published_session_is_published_too(place: Territory, coordinator: User) -> None:
    made = library.draft(territory=place, user=coordinator)
    made.found["sessions"][0]["pieces"][0]["kept"] = False
    made.save()
    reports_actions.queue_draft(draft=made, user=coordinator)
    assert reports_actions.publish_next_session(draft_id=made.pk) == 7
    scopes = list(coordinator.scopes.all())
    coordinator.scopes.all().delete()
    assert run_worker() == 0  # returned between two sessions
    Scope.objects.bulk_create(scopes)
    made.refresh_from_db()
    made.found["sessions"][0]["pieces"][0]["kept"] = True
    made.save()
    reports_actions.queue_draft(draft=made, user=coordinator)
    assert run_worker() == ARTICLE_COUNT
    made.refresh_from_db()
    assert (made.stage, made.written, made.known, Article.objects.count()) == ("done", ARTICLE_COUNT, 7, ARTICLE_COUNT)


def test_a_report_whose_requester_has_left_is_returned_with_a_message(place: Territory, coordinator: User) -> None:
    made = library.draft(territory=place, user=coordinator)
    leaving = accounts.coordinator(place)
    reports_actions.queue_draft(draft=made, user=leaving)
    leaving.delete()
    assert run_worker() == 0
    made.refresh_from_db()
    assert (made.stage, made.problem) == (
        "checking",
        insert_no_break_spaces("La personne qui l’a demandé n’a plus de compte ici : publiez de nouveau."),
    )


def test_an_expired_pending_report_is_deleted_with_its_names(place: Territory, coordinator: User) -> None:
    late, other = request_publication(place, coordinator), library.draft(territory=place, user=coordinator)
    Draft.objects.filter(pk=late.pk).update(keep_until=clock.today() - timedelta(days=1))
    assert reports_actions.purge_drafts() == 1
    assert list(Draft.objects.all()) == [other]


def list_locked_actions(place: Territory, coordinator: User) -> list[Callable[[Draft], object]]:
    return [
        lambda made: reports_actions.queue_draft(draft=made, user=coordinator),
        lambda made: reports_actions.discard_draft(draft=made, user=coordinator),
        lambda made: reports_actions.correct_draft(draft=made, user=coordinator, title="T", preface="", sessions=[]),
    ]


def test_a_report_being_published_cannot_be_resubmitted_edited_or_discarded(
    place: Territory, coordinator: User
) -> None:
    made = request_publication(place, coordinator)
    for each in list_locked_actions(place, coordinator):
        with pytest.raises(NotAllowedError):
            each(made)
    answer = client_of(coordinator).post(f"/library/drafts/{made.key}/discard/")
    assert answer["Location"] == f"/library/drafts/{made.key}/"
    assert Draft.objects.count() == 1


@pytest.mark.parametrize("fields", [{"stage": "lost"}, {"stage": "done"}, {"published_at": clock.now()}])
def test_the_database_rejects_a_draft_in_an_invalid_state(
    place: Territory, coordinator: User, fields: dict[str, Any]
) -> None:
    made = library.draft(territory=place, user=coordinator)
    with pytest.raises(IntegrityError), transaction.atomic():
        Draft.objects.filter(pk=made.pk).update(**fields)
