"""Tokenising and normalising street names."""

import pytest

from boucle.foundation.territories.addresses import address_parser, house_numbers, similarity, tokens

pytestmark = pytest.mark.essential


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ("av. du Mal de Lattre", "Avenue du Maréchal de Lattre"),
        ("bd St-Michel", "Boulevard Saint-Michel"),
        ("rue du dix-neuf mars", "Rue du 19 Mars"),
        ("r vingt et un avril", "Rue du 21 Avril"),
        ("Place Henri IV", "place henri 4"),
        ("rue du 1er mai", "Rue du Premier Mai"),
        ("Kerkstr.", "Kerkstraat"),
    ],
)
def test_two_spellings_of_a_street_are_one(one: str, other: str) -> None:
    assert tokens.tokenize_street(one) == tokens.tokenize_street(other)


def test_the_initial_of_a_first_name_is_no_street() -> None:
    assert tokens.tokenize_street("12 r hugo") == ["12", "rue", "hugo"]
    assert tokens.tokenize_street("r. R. Salengro") == ["rue", "r", "salengro"]


@pytest.mark.parametrize(
    ("line", "output", "suffixes", "codes"),
    [
        ("12 bis, rue de la Paix 69100 Villeurbanne", ("12", "rue", "paix", "villeurbanne"), {"12": "bis"}, ("69100",)),
        ("12B rue Hugo", ("12", "rue", "hugo"), {"12": "b"}, ()),
        ("12 b Constant", ("12", "b", "constant"), {}, ()),
        ("rue du 8 mai 1945", ("rue", "8", "mai", "1945"), {}, ()),
        ("Kerkstraat 5 bus 3, 1060 Brussel", ("kerkstraat", "5", "1060", "brussel"), {}, ("1060",)),
        ("12-14 rue Hugo, France", ("12", "rue", "hugo"), {}, ()),
        ("", (), {}, ()),
        ("?!", (), {}, ()),
    ],
)
def test_an_entered_address_is_split_into_its_parts(
    line: str, output: tuple[str, ...], suffixes: dict[str, str], codes: tuple[str, ...]
) -> None:
    asked = address_parser.parse_address(line)
    assert (asked.words, asked.suffixes, asked.postal_codes) == (output, suffixes, codes)


@pytest.mark.parametrize(
    ("line", "rest"),
    [
        ("Salle des fêtes 12 rue de la Paix", "12 rue de la Paix"),
        ("École Pasteur, Kerkstraat 5", " Kerkstraat 5"),
        ("12 rue de la Paix", ""),
    ],
)
def test_the_name_of_a_place_before_an_address_is_dropped(line: str, rest: str) -> None:
    assert address_parser.strip_venue_name(line) == rest


def test_a_word_is_matched_despite_typos_and_by_its_sound() -> None:
    assert similarity.compute_word_similarity("republique", "republique") == 1
    assert similarity.compute_word_similarity("repulbique", "republique") > 0.8
    assert similarity.compute_word_similarity("republik", "republique") > 0.8
    assert similarity.compute_word_similarity("lyon", "dijon") == 0
    assert similarity.compute_word_similarity("12", "13") == 0


def test_houses_are_packed_and_found_again() -> None:
    houses = [(1, "", 45.0, 4.0), (3, "", 45.001, 4.001), (3, "bis", 45.002, 4.002), (3, "", 9.0, 9.0)]
    lat, lon, packed = house_numbers.pack_houses(houses)
    assert (lat, lon, packed) == (45.001, 4.001, "1,-100,-100 3,0,0 3bis,100,100")
    assert house_numbers.locate_house(packed, (lat, lon), 3, "b") == house_numbers.Location(
        45.002, 4.002, is_exact=True, suffix="bis"
    )
    assert house_numbers.locate_house(packed, (lat, lon), 1, "") == house_numbers.Location(45.0, 4.0, is_exact=True)
    assert house_numbers.locate_house(packed, (lat, lon), 9, "") == house_numbers.Location(
        45.001, 4.001, is_exact=False
    )
    assert house_numbers.locate_house(packed, (lat, lon), None, "") == house_numbers.Location(
        45.001, 4.001, is_exact=False
    )
