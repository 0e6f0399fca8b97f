"""Filters: parsing the query string, reporting invalid parameters, and serialising it back."""

import pytest
from django.http import QueryDict

from boucle.commons.search.enums import Sort
from boucle.commons.search.lists import pagination, parser
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import contributions, search

pytestmark = pytest.mark.django_db


@scenes.scene
def place() -> Territory:
    return contributions.commune()


def list_errors(**entered: str) -> list[str]:
    return parser.parse_filter(entered, contributions.commune())[1]


def test_a_query_string_round_trips_in_canonical_order() -> None:
    contributions.theme()
    place = contributions.commune()
    address = "q=soupe&theme=manger&public=families&cote=need&ouvert=1&depuis=7&zone=4.8,45.6,5,45.9&vue=carte"
    asked, output = parser.parse_filter(QueryDict(address), place)
    assert output == []
    again, _ = parser.parse_filter(QueryDict(asked.to_query().removeprefix("?")), place)
    assert again == asked
    assert asked.to_query() == (
        "?q=soupe&theme=manger&cote=need&ouvert=1&public=families&depuis=7"
        "&zone=4.80000,45.60000,5.00000,45.90000&vue=carte"
    )


def test_a_change_goes_back_to_the_first_page(place: Territory) -> None:
    for index in range(21):
        search.published(title=f"Fiche {index}", theme="")
    second = search.follow(place, pagination.get_page(search.build_filter(place)).next).filter
    assert "apres=" in second.to_query()
    assert second.to_query(depuis=30) == "?depuis=30"


def test_only_search_parameters_narrow_a_list() -> None:
    asked = search.build_filter(contributions.commune(), q="soupe", lat="45.7", lon="4.9", depuis=7)
    assert asked.is_narrowed
    assert not search.build_filter(contributions.commune(), vue="carte").is_narrowed


@pytest.mark.parametrize(
    ("name", "entered"),
    [
        ("theme", "nowhere"),
        ("situation", "nothing"),
        ("zone", "1,2,3"),
        ("zone", "5,45,4,46"),
        ("zone", "a,b,c,d"),
        ("zone", "nan,nan,nan,nan"),
        ("lat", "north"),
        ("lat", "91"),
        ("depuis", "always"),
        ("depuis", "-3"),
        ("distance", "5"),
        ("ou", "Zzyzx"),
        ("apres", "x"),
    ],
)
def test_invalid_parameters_are_ignored_and_reported(name: str, entered: str) -> None:
    asked, output = parser.parse_filter({name: entered}, contributions.commune())
    assert len(output) == 1
    assert pagination.get_page(asked).rows == []
    assert pagination.get_page(asked.changed(ou="")).filter.parameters() == {}


@pytest.mark.parametrize("entered", ["\x00", "😀", "a" * 5000, "%", "' OR 1=1", "1e400", "١٢٣"])
def test_no_parameter_can_break_a_list(entered: str) -> None:
    names = "q ou lat lon theme public cote genre ouvert distance depuis situation zone tri vue apres".split()
    for name in names:
        asked, _ = parser.parse_filter({name: entered}, contributions.commune())
        assert pagination.get_page(asked).total == 0
    asked, _ = parser.parse_filter(dict.fromkeys(names, entered), contributions.commune())
    assert pagination.get_page(asked).total == 0


def test_the_default_order_depends_on_the_query(place: Territory) -> None:
    assert search.build_filter(place).sort == Sort.FRESHNESS
    assert search.build_filter(place, q="soupe").sort == Sort.RELEVANCE
    assert search.build_filter(place, ou="Bron").sort == Sort.DISTANCE
    assert search.build_filter(place, q="soupe", tri="fraicheur").sort == Sort.FRESHNESS
    assert search.build_filter(place, tri="pertinence").sort == Sort.FRESHNESS
    assert search.build_filter(place, tri="distance").to_query() == "?"


def test_a_commune_search_extends_slightly_past_its_border_by_default(place: Territory) -> None:
    assert search.build_filter(place, ou="Bron").distance == 5
    assert search.build_filter(place, ou="Bron").to_query() == "?ou=Bron"
    assert search.build_filter(place, ou="Bron", distance="0").distance is None
    assert search.build_filter(place, ou="Bron", distance="1 km").distance == 1
    assert search.build_filter(place, ou="Bron", distance="3").distance == 5
    assert search.build_filter(place, ou="Bron", distance="0").to_query() == "?ou=Bron&distance=0"


def test_a_point_may_be_pasted_as_a_place() -> None:
    contributions.commune()
    asked = search.build_filter(contributions.metropole(), ou="45.733, 4.913")
    assert asked.point == (45.733, 4.913)
    assert asked.to_query().startswith("?ou=45.733")


def test_several_places_of_one_name_are_shown_for_a_choice() -> None:
    from tests.factories import territories

    country = territories.load()
    asked, output = parser.parse_filter({"ou": "Saint-Denis"}, country["FR"])
    assert (len(asked.candidates) > 1, output, asked.point) == (True, [], None)
