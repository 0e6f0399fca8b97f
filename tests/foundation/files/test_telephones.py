"""Telephone numbers as links."""

import re

import pytest

from boucle.foundation.files.templatetags import telephones


def test_each_number_of_a_field_is_a_link_of_its_own() -> None:
    assert telephones.link_phones("04 74 00 00 01 / +32 471 23 45 67", "number") == (
        '<a class="number" href="tel:0474000001">04 74 00 00 01</a>, '
        '<a class="number" href="tel:+32471234567">+32 471 23 45 67</a>'
    )


@pytest.mark.parametrize(
    ("text", "numbers"),
    [
        ("+32 (0)470 00 00 15", ["+32470000015"]),
        ("(+33) 06 39 98 00 01", ["+33639980001"]),
        ("33 6 39 98 00 01", ["+33639980001"]),
        ("6 39 98 00 01", ["0639980001"]),
        ("04/200.00.15", ["042000015"]),
        ("06/39/98/00/01", ["0639980001"]),
        ("Tél. 04/200.00.15 (9h-12h) / +32 470/00.00.15", ["042000015", "+32470000015"]),
        ("04 65 71 20 02 06 39 98 20 02", ["0465712002", "0639982002"]),
        ("06 39 98 00 / 06 39 98 00 02", ["06399800", "0639980002"]),
        ("04 65 71 00 01 poste 12", ["0465710001;ext=12"]),
        ("15/18/112 24h/24", ["15", "18", "112"]),
        ("demander à la gardienne", []),
    ],
)
def test_each_link_can_be_dialled(text: str, numbers: list[str]) -> None:
    assert re.findall(r'href="tel:(.*?)"', telephones.link_phones(text)) == numbers


def test_user_input_is_escaped() -> None:
    assert telephones.link_phones("<b>18") == '<a href="tel:18">&lt;b&gt;18</a>'
    assert telephones.link_phones("<b>") == "&lt;b&gt;"
    assert telephones.link_phones("") == ""


def test_each_labelled_number_is_linked_and_a_second_ending_is_not():
    html = telephones.link_phones("04 65 71 21 03 / 04, 06 39 98 21 03 (astreinte) 06 39 98 21 13 (perso)")
    assert re.findall(r'href="tel:(.*?)"', html) == ["0465712103", "0639982103", "0639982113"]
    assert ">06 39 98 21 03 (astreinte)<" in html
