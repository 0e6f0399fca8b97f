"""Short messages: built from their parts and measured in SMS segments."""

import pytest

from boucle.foundation.core import sms


def test_five_parts_make_sentences_and_a_url_stays_intact() -> None:
    parts = ["INONDATION", "Commune de Trooz", "", "Montez à l’étage !", "trooz.be/crue"]
    assert sms.compose_message(parts) == "INONDATION. Commune de Trooz. Montez à l’étage ! trooz.be/crue"
    assert sms.compose_message(["Appelez le 1771"]) == "Appelez le 1771"
    assert sms.compose_message(["", " "]) == ""


@pytest.mark.parametrize(
    ("text", "characters", "texts"),
    [
        ("", 0, 0),
        ("a" * 160, 160, 1),
        ("a" * 161, 161, 2),
        ("a" * 306, 306, 2),
        ("a" * 307, 307, 3),
        ("€" * 80, 80, 1),  # two units each
        ("€" * 81, 81, 2),
        ("a" * 152 + "€" + "a" * 153, 306, 3),  # the character that does not fit moves whole to the next segment
        ("ê" * 70, 70, 1),
        ("ê" * 71, 71, 2),
        ("😀" * 35, 35, 1),  # two units of sixteen bits each
        ("😀" * 36, 36, 2),
    ],
)
def test_a_text_is_segmented_according_to_the_standard(text: str, characters: int, texts: int) -> None:
    size = sms.measure_message(text)
    assert (size.characters, size.texts) == (characters, texts)


def test_french_characters_that_halve_the_capacity_are_listed_once() -> None:
    assert sms.measure_message("À l’étage, la fenêtre et l’être : ça").non_gsm == ("À", "’", "ê", "ç")
    assert sms.measure_message("Montez à l'étage, près de l'école, où Ève éteint").non_gsm == ("È",)
    assert sms.measure_message("Coupure de 18 h à 20 h. Rechargez vos téléphones.").non_gsm == ()


@pytest.mark.parametrize(("sign", "most"), [("a", 1395), ("ê", 615)])
def test_a_cell_broadcast_holds_fifteen_pages(sign: str, most: int) -> None:
    assert sms.measure_message(sign * most).fits_broadcast
    assert not sms.measure_message(sign * (most + 1)).fits_broadcast
