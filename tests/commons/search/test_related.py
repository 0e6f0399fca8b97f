"""Related contributions: similar in text, of any kind, public only, in few queries."""

from typing import Any

import pytest
from django.test import Client

from boucle.commons.search.fulltext import similarity
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import contributions, library, search

pytestmark = pytest.mark.django_db

FLOOD = "Les pompes du quartier bas étaient inondées : personne ne les avait relevées avant la crue."


@scenes.scene
def place() -> Territory:
    here = library.place()
    for number in range(6):
        library.article(territory=here, title=f"Atelier numéro {number}", text="Réparer des vélos le samedi matin.")
    return here


@scenes.scene
def own(place: Territory) -> Contribution:
    return contributions.contribution(State.PUBLISHED, territory=place, title="Pompes inondées", text=FLOOD)


def titles(one: Contribution, place: Territory, **options: str) -> list[str]:
    return [row.title for row in similarity.list_related_results(one, place, **options)]


def test_similar_contributions_are_related_whatever_their_kind(place: Territory, own: Contribution) -> None:
    output = "Quand la crue inonde le quartier bas, relever la pompe."
    library.article(territory=place, title="Relever les pompes", text=output)
    contributions.contribution(State.PUBLISHED, kind="section", territory=place, title="Crue et pompes", text=output)
    contributions.contribution(State.PROPOSED, territory=place, title="Pompes secrètes", text=FLOOD)
    search.work()
    assert set(titles(own, place)) == {"Relever les pompes", "Crue et pompes"}
    assert titles(own, place, excluded_kind="sheet") == ["Crue et pompes"]
    page = Client().get(f"/f/{own.reference}/").content.decode()
    assert "À lire aussi" in page
    assert "Fiche de la bibliothèque · Bron" in page


def test_dissimilar_or_non_public_contributions_are_not_related(place: Territory, own: Contribution) -> None:
    drill = contributions.situation(place, nature=Nature.EXERCISE)
    trial = contributions.contribution(State.PUBLISHED, territory=place, text=FLOOD, situation=drill)
    waiting = contributions.contribution(State.PROPOSED, territory=place, text=FLOOD)
    search.work()
    assert [titles(one, place) for one in (own, trial, waiting)] == [[], [], []]
    assert "À lire aussi" not in Client().get(f"/f/{own.reference}/").content.decode()


def test_it_takes_four_statements_however_many_rows_there_are(
    place: Territory, own: Contribution, django_assert_num_queries: Any
) -> None:
    for number in range(9):
        library.article(territory=place, title=f"Relever les pompes {number}", text=FLOOD)
    search.work()
    titles(own, place)  # the territory's region is cached until it changes
    with django_assert_num_queries(4):
        assert len(titles(own, place)) == 4
