"""Searching near an address: `?ou=3 rue de la République`."""

import pytest

from boucle.commons.search.lists import parser
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import addresses, contributions, territories

pytestmark = pytest.mark.django_db


@scenes.scene
def lyon() -> Territory:
    contributions.theme()
    home = territories.metropole()
    addresses.load()
    return Territory.objects.get(pk=home.pk)


def test_a_list_is_measured_from_the_house(lyon: Territory) -> None:
    asked, output = parser.parse_filter({"ou": "3 r. de la republik"}, lyon)
    assert output == []
    assert asked.point == (45.772, 4.882)
    assert asked.place is not None
    assert asked.place.name == "Villeurbanne"


def test_ambiguous_addresses_are_reported_in_one_message(lyon: Territory) -> None:
    asked, output = parser.parse_filter({"ou": "10 rue gambetta"}, lyon)
    assert (asked.point, asked.place) == (None, None)
    assert [sentence.replace("\xa0", " ") for sentence in output] == [
        "Plusieurs adresses ressemblent à « 10 rue gambetta » : 10 Rue Gambetta, 69003 Lyon;"
        " 10 Rue Gambetta, 69100 Villeurbanne. Saisissez la vôtre en entier."
    ]


@pytest.mark.parametrize("entered", ["Villeurbanne", "69100", "12 rue Inconnue, 69100 Villeurbanne"])
def test_a_commune_is_still_a_commune(lyon: Territory, entered: str) -> None:
    asked, output = parser.parse_filter({"ou": entered}, lyon)
    assert output == []
    assert asked.place is not None
    assert (asked.place.name, asked.point) == ("Villeurbanne", (45.7705, 4.8889))
