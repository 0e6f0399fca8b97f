"""Telephone numbers as links."""

from boucle.foundation.files.templatetags import telephones


def test_each_number_of_a_field_is_a_link_of_its_own() -> None:
    assert telephones.link_phones("04 74 00 00 01 / +32 471 23 45 67", "number") == (
        '<a class="number" href="tel:0474000001">04 74 00 00 01</a>, '
        '<a class="number" href="tel:+32471234567">+32 471 23 45 67</a>'
    )


def test_user_input_is_escaped() -> None:
    assert telephones.link_phones("<b>18") == '<a href="tel:18">&lt;b&gt;18</a>'
    assert telephones.link_phones("") == ""
