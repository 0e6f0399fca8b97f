"""Phone numbers as people write them, and text in the GSM alphabet."""

import csv

import pytest
from django import forms

from boucle.foundation.core import phones, sms
from boucle.foundation.core.fields import PhoneField
from tests.conftest import SHARED


@pytest.mark.parametrize(
    ("text", "country", "number", "is_mobile"),
    [
        ("04 65 71 08 60", "FR", "+33465710860", False),
        ("06.39.98.08.60", "FR", "+33639980860", True),
        ("6 39 98 08 60", "FR", "+33639980860", True),
        ("33 6 39 98 08 60", "BE", "+33639980860", True),
        ("(+33) 06\u00a039\u00a098\u00a008\u00a060", "FR", "+33639980860", True),
        ("0033 4 65 71 08 60", "BE", "+33465710860", False),
        ("0470/00.00.15", "BE", "+32470000015", True),
        ("+32 (0)470 00 00 15", "FR", "+32470000015", True),
        ("04 200 00 15", "BE", "+3242000015", False),
        ("0696 00 00 12", "FR", "+596696000012", True),
        ("+33 6 92 00 00 13", "FR", "+262692000013", True),
        ("0639 01 00 13", "FR", "+262639010013", True),
        ("0262 00 00 13", "FR", "+262262000013", False),
        ("06 39 98 08", "FR", "", False),
        ("06 39 98 08 6", "FR", "", False),
        ("0639980860 / 0639980861", "FR", "", False),
        ("112", "FR", "", False),
        ("demander à la gardienne", "FR", "", False),
        ("", "BE", "", False),
    ],
)
def test_a_number_is_normalized_or_refused(text, country, number, is_mobile):
    assert (phones.to_e164(text, country), phones.is_mobile(text, country)) == (number, is_mobile)


@pytest.mark.shared
def test_the_sample_numbers():
    with (SHARED / "data/cases/outside/telephones.csv").open(encoding="utf-8") as file:
        for row in csv.DictReader(file, delimiter=";"):
            number, expected = phones.to_e164(row["typed"], row["country"]), row["expected"]
            assert phones.is_mobile(number) == (number == expected) == expected.startswith("+"), row
            assert bool(number) != expected.startswith("refused"), row


class PhonesForm(forms.Form):
    private = PhoneField(required=False)
    service = PhoneField(required=False, allows_short=True)


@pytest.mark.parametrize(
    ("text", "country", "refused"),
    [
        ("+32 (0)470 00 00 15", "FR", []),
        ("33 6 39 98 00 01", "BE", []),
        ("0690 00 00 12", "FR", []),
        ("04/200.00.15", "", []),
        ("04/200.00.15, 0470/00.00.15", "BE", []),
        ("04 65 71 00 01 poste 1234", "FR", []),
        ("06 39 98 00 01 (chambre 12)", "FR", []),
        ("112", "", ["private"]),
        ("3114", "FR", ["private"]),
        ("1722 ou 04/200.00.15", "BE", ["private"]),
        ("04/200.00.15", "FR", ["private", "service"]),
        ("0470 00 00 1", "BE", ["private", "service"]),
        ("07 00 00 17", "", ["private", "service"]),
        ("06 39 98 00 01 / 04 65", "FR", ["private", "service"]),
        ("de 9h à 12h", "FR", ["private", "service"]),
        ("demander à la gardienne", "", ["private", "service"]),
    ],
)
def test_a_field_keeps_complete_numbers_as_written_and_refuses_the_rest(text, country, refused):
    form = PhonesForm({"private": text, "service": text})
    form.phone_country = country
    assert list(form.errors) == refused
    assert set(form.cleaned_data.values()) <= {text}


def test_an_unchanged_invalid_number_does_not_block_a_form():
    form = PhonesForm({"private": "04 65", "service": "04 65"}, initial={"private": "04 65", "service": "04 66"})
    assert list(form.errors) == ["service"]


def test_a_number_is_displayed_as_it_is_dialled():
    shown = [phones.format_for_display(text) for text in ("+33465710860", "+32470000015", "voir ma fille")]
    assert shown == ["04 65 71 08 60", "+32 470 00 00 15", "voir ma fille"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Forêt : mettez-vous à l’abri, ça brûle à l’École 🔥", "Foret : mettez-vous à l'abri, ca brule à l'École "),
        ("Łódź, n°½, Œuvre", "Lodz, no1/2, OEuvre"),
        ("Негайно залиште район й", "Негайно залиште район й"),
    ],
)
def test_latin_text_fits_the_gsm_alphabet_and_other_scripts_are_kept(text, expected):
    assert sms.transliterate(text) == expected


def test_a_french_mobile_is_recognised_in_a_belgian_town():
    assert phones.find_mobile("06 39 98 00 02", "BE") == "+33639980002"
    assert phones.to_e164("063 99 80 00", "BE") == "+3263998000"
