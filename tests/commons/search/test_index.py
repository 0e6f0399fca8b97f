"""The search index is the same whether built once or twice, incrementally or in bulk."""

from typing import Any

import pytest
from django.core.management import call_command
from django.db import connection

from boucle.commons.search.counts import queries as counts_queries
from boucle.commons.search.indexing.actions import rebuild, update
from boucle.commons.search.models import Document, IndexRow, Neighbour, Term
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.situations.enums import Nature
from config.translations import insert_no_break_spaces
from tests import scenes
from tests.factories import accounts, contributions, search

pytestmark = pytest.mark.django_db


def dump_index() -> list[Any]:
    """Return every search table, without row ids."""
    columns = ("lane", "territory_id", "theme_id", "rank", "tile", "contribution_id")
    return [
        sorted(IndexRow.objects.values_list(*columns)),
        sorted(Document.objects.values_list()),
        sorted(Term.objects.filter(documents__gt=0).values_list("word", "documents")),
        set(Neighbour.objects.values_list("key", "word")),
        {word: found(word) for word in ("soup", "four", "gratin", "midi")},
    ]


def found(word: str) -> list[int]:
    sql = (
        "SELECT -rowid FROM search_words WHERE search_words MATCH %s ORDER BY rowid DESC"
        if connection.vendor == "sqlite"
        else "SELECT contribution_id FROM search_document WHERE terms @@ %s::tsquery ORDER BY contribution_id"
    )
    with connection.cursor() as cursor:
        cursor.execute(sql, [word])
        return [row[0] for row in cursor.fetchall()]


@scenes.scene
def some() -> list[Any]:
    drill = contributions.situation(contributions.commune(), nature=Nature.EXERCISE)
    return [
        search.published(title="Soupe de midi", lat=45.733, lon=4.913),
        search.published(title="Gratin au four", territory=contributions.commune("Oullins"), theme=""),
        search.published(title="Soupe d’exercice", situation=drill),
        search.published(title="Partout", territory=contributions.metropole()),
    ]


def test_indexing_twice_changes_nothing(some: list[Any]) -> None:
    before = dump_index()
    update.index_contributions(ids=[row.pk for row in some])
    update.index_contributions(ids=[row.pk for row in reversed(some)])
    assert dump_index() == before


def test_everything_at_once_is_the_same_as_one_by_one(some: list[Any]) -> None:
    before = dump_index()
    assert rebuild.rebuild_index() == 4
    assert dump_index() == before
    update.index_contributions(ids=[row.pk for row in some])
    assert dump_index() == before


def test_the_command_repairs_an_index_that_was_lost(some: list[Any], capsys: pytest.CaptureFixture[str]) -> None:
    before = dump_index()
    for model in (IndexRow, Document, Term, Neighbour):
        model.objects.all().delete()
    assert search.titles(contributions.metropole()) == []
    call_command("reindex")
    assert capsys.readouterr().out == insert_no_break_spaces(
        "Fiches remises dans les listes, les cartes et la recherche : 4.\n"
    )
    assert dump_index() == before


def test_unpublished_content_is_removed_from_every_table(some: list[Any]) -> None:
    for row in some:
        lifecycle_actions.archive(contribution=row, by=rules.SYSTEM)
    search.work()
    assert [IndexRow.objects.count(), Document.objects.count()] == [0, 0]
    assert Term.objects.filter(documents__gt=0).count() == 0
    assert [found(word) for word in ("soup", "gratin")] == [[], []]


def test_an_exercise_has_no_public_index_row(some: list[Any]) -> None:
    lanes = set(IndexRow.objects.filter(contribution=some[2]).values_list("lane", flat=True))
    assert lanes == {some[2].situation_id * 100 + 1}


def test_a_publication_bumps_the_revision_of_its_territory_and_ancestors_only() -> None:
    here, around, elsewhere = contributions.commune(), contributions.metropole(), contributions.commune("Oullins")
    search.published()

    def revisions() -> list[int | None]:
        return [counts_queries.get_revision(place.pk) for place in (here, around, elsewhere)]

    moved = revisions()
    assert [bool(revision) for revision in moved] == [True, True, False]
    contributions.proposed()
    search.work()
    assert revisions() == moved


def test_a_fiche_that_moves_leaves_its_old_commune() -> None:
    here, there = contributions.commune(), contributions.commune("Oullins")
    row = search.published(title="Soupe")
    by = rules.Principal(user=accounts.coordinator(contributions.metropole()))
    before = counts_queries.get_revision(here.pk)
    lifecycle_actions.revise(contribution=row, content={"territory": there.code}, by=by)
    row.refresh_from_db()
    if row.has_waiting_revision:
        lifecycle_actions.publish(contribution=row, by=by)
    search.work()
    assert (search.titles(here), search.titles(there)) == ([], ["Soupe"])
    assert counts_queries.get_revision(here.pk) != before


def pieces() -> int:
    with connection.cursor() as cursor:
        cursor.execute("SELECT count(DISTINCT segid) FROM search_words_idx")
        return int(cursor.fetchone()[0])


@pytest.mark.django_db(transaction=True)
def test_merging_the_full_text_index_preserves_results() -> None:
    rows = [search.published(title=f"Soupe {number}").pk for number in range(3)]
    if connection.vendor == "sqlite" and pieces() == 1:  # SQLite has just merged by itself, after earlier tests' writes
        rows.append(search.published(title="Soupe 3").pk)
    before = found("soup")
    assert sorted(before) == sorted(rows)
    if connection.vendor == "sqlite":
        assert pieces() > 1
        assert rebuild.merge_fts_segments() > 0
        assert pieces() == 1
    assert rebuild.merge_fts_segments() == 0
    assert found("soup") == before
