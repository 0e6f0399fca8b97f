"""Text similarity: paraphrases rank first, unrelated texts are left out."""

from typing import Any

import pytest

from boucle.commons.search.fulltext import related
from boucle.commons.search.lists import projection
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import library, search

pytestmark = pytest.mark.django_db

FLOOD = "Les pompes du quartier bas étaient inondées : personne ne les avait relevées avant la crue."


@scenes.scene
def place() -> Territory:
    here = library.place()
    for number in range(8):
        library.article(territory=here, title=f"Atelier numéro {number}", text="Réparer des vélos le samedi matin.")
    return here


def titles(rows: list[projection.ListRow]) -> list[str]:
    return [row.title for row in rows]


def test_a_paraphrase_is_similar(place: Territory) -> None:
    library.article(
        territory=place, title="Relever les pompes", text="Quand la crue inonde le quartier bas, relever la pompe."
    )
    search.work()
    assert titles(related.list_related(FLOOD, place, "sheet")) == ["Relever les pompes"]


def test_a_text_is_not_listed_as_similar_to_itself(place: Territory) -> None:
    own = library.article(territory=place, title="Pompes inondées", text=FLOOD)
    again = library.article(territory=place, title="Encore les pompes", text=FLOOD)
    search.work()
    found = related.list_related(f"Pompes inondées {FLOOD}", place, "sheet", exclude=own.pk)
    assert [row.id for row in found] == [again.pk]


def test_nothing_is_similar_to_a_text_that_shares_no_word(place: Territory) -> None:
    search.work()
    assert related.list_related("Quorum zygomatique", place, "sheet") == []
    assert related.list_related("", place, "sheet") == []


def test_one_common_word_does_not_make_two_texts_similar(place: Territory) -> None:
    library.article(
        territory=place, title="Le marché", text="Le marché du samedi change de place en hiver, vers la halle."
    )
    search.work()
    assert (
        titles(related.list_related("Samedi : distribution de sacs de sable au dépôt communal.", place, "sheet")) == []
    )


def test_similarity_takes_few_queries_whatever_the_number_of_articles(
    place: Territory, django_assert_max_num_queries: Any
) -> None:
    library.article(territory=place, title="Relever les pompes", text=FLOOD)
    search.work()
    with django_assert_max_num_queries(18):
        related.list_related(FLOOD, place, "sheet")


def test_an_article_page_shows_similar_articles(client: Any, place: Territory) -> None:
    own = library.article(territory=place, title="Pompes inondées", text=FLOOD)
    library.article(territory=place, title="Encore les pompes", text=FLOOD)
    search.work()
    page = client.get(f"/b/{own.contribution.reference}/").content.decode()
    assert "Fiches similaires" in page
    assert "Encore les pompes" in page
