"""Report progress: counted once, polled every second; the cost of a session is independent of the report's size."""

import re
from importlib import import_module
from typing import Any

import pytest
from django.apps import apps
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from boucle.after.library import jobs
from boucle.after.library.engine import report_articles
from boucle.after.library.models import Draft
from boucle.after.library.reports import actions as reports_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, library

pytestmark = pytest.mark.django_db
WORDS = report_articles.Placeholders("somebody", "[removed]", "speaker")
TEXT, FOUND = '"library_draft"."text"', '"library_draft"."found"'


@scenes.scene
def place() -> Territory:
    return library.place()


@scenes.scene
def coordinator(place: Territory) -> User:
    return accounts.coordinator(place)


@scenes.scene
def asked(place: Territory, coordinator: User) -> Draft:
    return reports_actions.queue_draft(draft=library.draft(territory=place, user=coordinator), user=coordinator)


def client_of(user: User) -> Client:
    client = Client()
    client.force_login(user)
    return client


def exclude_first_piece(made: Draft, coordinator: User) -> Draft:
    """Exclude the first piece of the first session."""
    sessions: list[dict[str, Any]] = [
        {"title": each["title"], "date": each["date"], "agreed": set(), "aside": {0} if number == 0 else set()}
        for number, each in enumerate(made.found["sessions"])
    ]
    return reports_actions.correct_draft(draft=made, user=coordinator, title=made.title, preface="", sessions=sessions)


def test_report_progress_is_displayed_and_redirects_when_done(asked: Draft, coordinator: User) -> None:
    client = client_of(coordinator)
    reports_actions.publish_next_session(draft_id=asked.pk)
    part = client.get(f"/library/drafts/{asked.key}/progress/")
    assert 'max="12" value="8"' in part.content.decode()
    assert "HX-Redirect" not in part
    jobs.publish_next_queued_session()
    assert client.get(f"/library/drafts/{asked.key}/progress/")["HX-Redirect"] == f"/library/drafts/{asked.key}/"


def test_nobody_else_sees_the_progress_of_a_report(asked: Draft) -> None:
    assert client_of(accounts.user()).get(f"/library/drafts/{asked.key}/progress/").status_code == 404


def test_excluded_pieces_are_no_longer_counted(place: Territory, coordinator: User) -> None:
    made = library.draft(territory=place, user=coordinator)
    assert made.total == 12
    assert exclude_first_piece(made, coordinator).total == 11


def test_the_migration_counts_existing_drafts(place: Territory, coordinator: User) -> None:
    exclude_first_piece(library.draft(territory=place, user=coordinator), coordinator)
    Draft.objects.update(total=0)
    import_module("boucle.after.library.migrations.0005_total").count(apps, None)
    assert [each.total for each in Draft.objects.all()] == [11]


def test_a_session_planned_alone_matches_the_full_plan(place: Territory, coordinator: User) -> None:
    found = exclude_first_piece(library.draft(territory=place, user=coordinator), coordinator).found
    whole = report_articles.build_import_plan(found, WORDS)
    assert [each.number for each in whole.articles] == list(range(1, 12))
    reader = report_articles.ArticlePlanner(found, WORDS)
    assert [reader.plan_session(1), reader.plan_session(0)] == [whole.sessions[1], whole.sessions[0]]


def test_the_progress_bar_and_draft_list_load_neither_text_nor_parsed_content(
    asked: Draft, place: Territory, coordinator: User
) -> None:
    client = client_of(coordinator)
    for address in (f"/library/drafts/{asked.key}/progress/", f"/t/{place.slug}/library/import/"):
        with CaptureQueriesContext(connection) as noted:
            assert client.get(address).status_code == 200
        sql = " ".join(each["sql"] for each in noted)
        assert (asked._meta.db_table in sql, TEXT in sql, FOUND in sql) == (True, False, False)


def test_publishing_a_session_does_not_rewrite_the_report(asked: Draft) -> None:
    with CaptureQueriesContext(connection) as noted:
        reports_actions.publish_next_session(draft_id=asked.pk)
    written = [each["sql"] for each in noted if each["sql"].startswith('UPDATE "library_draft"')]
    columns = [re.findall(r'"(\w+)" = ', sql.partition(" WHERE ")[0]) for sql in written]
    assert columns == [["stage", "report_id", "sessions_done", "written", "known", "published_at"]]
    assert not any(TEXT in each["sql"] for each in noted)
