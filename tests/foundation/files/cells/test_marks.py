"""Yes and no, telephones and postal codes."""

import pytest

from boucle.foundation.files.cells import scalars


def test_yes_and_no_are_read_in_both_languages_and_the_rest_is_neither() -> None:
    assert [scalars.parse_boolean(cell) for cell in ("Oui", "x", "1", "VRAI")] == [True] * 4
    assert [scalars.parse_boolean(cell) for cell in ("non", "0", "Faux", "-")] == [False] * 4
    assert [scalars.parse_boolean(cell) for cell in ("", "peut-être")] == [None] * 2


@pytest.mark.parametrize(
    ("cell", "country", "phones"),
    [
        ("474000001", "FR", ["04 74 00 00 01"]),
        ("33474000001", "FR", ["+33474000001"]),
        ("+33 4 74 00 00 01", "FR", ["+33 4 74 00 00 01"]),
        ("04.74.00.00.01", "FR", ["04.74.00.00.01"]),
        ("04 74 00 00 01 / 06 00 00 00 01", "FR", ["04 74 00 00 01", "06 00 00 00 01"]),
        ("471234567", "BE", ["0471 23 45 67"]),
        ("04/200.00.15", "BE", ["04/200.00.15"]),
        ("04/200.00.15/0470/00.00.15", "BE", ["04/200.00.15", "0470/00.00.15"]),
        ("3242000015", "FR", ["+3242000015"]),
        ("690000012", "FR", ["+590 690 00 00 12"]),
        ("42345678", "BE", ["04 234 56 78"]),
        ("18", "FR", ["18"]),
        ("voir la mairie", "FR", ["voir la mairie"]),
        ("", "FR", []),
    ],
)
def test_a_telephone_gets_its_zero_back_and_two_stay_two(cell: str, country: str, phones: list[str]) -> None:
    assert scalars.parse_phones(cell, country) == phones


def test_a_postal_code_of_four_digits_may_have_lost_its_zero() -> None:
    assert scalars.list_postal_codes("1000") == ["1000", "01000"]
    assert scalars.list_postal_codes("69 100") == ["69100"]
    assert scalars.list_postal_codes("1000.0") == ["1000", "01000"]
    assert scalars.list_postal_codes("") == []
