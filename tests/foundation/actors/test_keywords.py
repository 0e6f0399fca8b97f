"""Suggestions and search from what profiles say in their own words."""

from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection
from django.test import Client

from boucle.foundation.actors import engine as actors_engine
from boucle.foundation.actors.actions import content
from boucle.foundation.actors.models import Actor, Keyword
from boucle.foundation.actors.queries import suggestions
from boucle.foundation.lifecycle.enums import State
from tests import scenes
from tests.factories import actors, search


@scenes.scene
def pair() -> tuple[Actor, Actor]:
    researcher = actors.actor(
        "Iris Valmont", role="researcher", knows="Les retours d'expérience", seeks="Une commune à observer"
    )
    manager = actors.actor(
        "DGS", role="authority", knows="", seeks="De l’aide pour un RETEX", offers="Accueillir un doctorant"
    )
    actors.actor("Pas encore publié", State.PROPOSED, knows="RETEX")
    actors.actor("Sans rapport", knows="L’aide aux communes", seeks="Une commune à observer", state=State.WITHDRAWN)
    search.work()
    return researcher, manager


@pytest.mark.parametrize(
    ("one", "other", "is_match"),
    [
        ("RETEX", "Retours d’experience", True),
        ("nos PCS", "les plans communaux de sauvegarde", True),
        ("feux de forêt", "incendie de forêts", True),
        ("des réservoirs", "un reservoir", True),
        ("un PCS", "un PC", False),
        ("retour d’expérience", "retour à domicile, dix ans d’expérience", False),
        ("Nous cherchons de l’aide pour la commune", "Aider les communes en crise", False),
    ],
)
def test_texts_match_by_subject(one: str, other: str, is_match: bool) -> None:
    assert bool(actors_engine.extract_keywords(one).keys() & actors_engine.extract_keywords(other)) == is_match


@pytest.mark.django_db
def test_profiles_without_themes_are_suggested_to_each_other_and_found_by_a_synonym(pair: tuple[Actor, Actor]) -> None:
    for one, other in (pair, pair[::-1]):
        [found] = suggestions.list_suggestions(one)
        assert found.actor == other
        assert all(words in " ".join(found.reasons) for words in ("RETEX", "retours d'expérience", "doctorant"))
    assert "Iris Valmont" in Client().get(f"/t/{actors.place().slug}/actors/?q=RETEX").text


@pytest.mark.django_db
def test_words_that_a_profile_no_longer_says_suggest_nobody(pair: tuple[Actor, Actor]) -> None:
    content.save_actor_content(actors.find(pair[0].pk).contribution, {"knows": "", "seeks": "Un RETEX"})
    assert suggestions.list_suggestions(pair[1]) == []


@pytest.mark.django_db
def test_an_upgrade_indexes_existing_profiles(pair: tuple[Actor, Actor]) -> None:
    Keyword.objects.all().delete()
    import_module("boucle.foundation.actors.migrations.0003_index_profiles").queue_jobs(
        apps, SimpleNamespace(connection=connection)
    )
    search.work()
    assert [each.actor for each in suggestions.list_suggestions(pair[0])] == [pair[1]]
