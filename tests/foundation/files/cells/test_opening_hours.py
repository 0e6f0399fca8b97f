"""Informal opening hours become OpenStreetMap syntax, or a remark."""

import pytest

from boucle.foundation.files.cells import opening_hours


@pytest.mark.parametrize(
    ("cell", "expression"),
    [
        ("8 h-12 h, 14 h-19 h", "Mo-Su 08:00-12:00,14:00-19:00"),
        ("fermé", "off"),
        ("9h-19h", "Mo-Su 09:00-19:00"),
        ("Mo-Fr 09:00-19:00", "Mo-Fr 09:00-19:00"),
        ("lundi au vendredi de 9h à 19h", "Mo-Fr 09:00-19:00"),
        ("Lu-Ve 9h-19h", "Mo-Fr 09:00-19:00"),
        ("lundi - mercredi - samedi 9h-12h", "Mo 09:00-12:00; We 09:00-12:00; Sa 09:00-12:00"),
        ("24h/24", "24/7"),
        ("24h/24, 7j/7", "24/7"),
        ("Lundi 9h-12h / Mardi 14h-17h", "Mo 09:00-12:00; Tu 14:00-17:00"),
        ("9h-12h lundi, 14h-17h mardi", "Mo 09:00-12:00; Tu 14:00-17:00"),
        ("Du mardi au samedi : 9h-12h30 et 14h-19h ; dimanche fermé", "Tu-Sa 09:00-12:30,14:00-19:00"),
        ("Du mardi au samedi 9h-12h, fermé le lundi", "Tu-Sa 09:00-12:00"),
        ("tous les jours sauf le dimanche de 9h à 18h", "Mo-Sa 09:00-18:00"),
        ("lundi au vendredi 9h-17h, mercredi 9h-12h", "Mo-Tu 09:00-17:00; We 09:00-12:00; Th-Fr 09:00-17:00"),
        ("lundi au samedi 9h-19h sauf jours fériés", "Mo-Sa 09:00-19:00; PH off"),
        ("en semaine 9h-17h, week-end 10h-12h", "Mo-Fr 09:00-17:00; Sa-Su 10:00-12:00"),
        ("vendredi 22h-2h", "Fr 22:00-02:00"),
        ("midi à 14h", "Mo-Su 12:00-14:00"),
        ("Monday to Friday 9am-5pm", "Mo-Fr 09:00-17:00"),
        ("Lundi 9h-12h sur rendez-vous", 'Mo 09:00-12:00 "sur rendez-vous"'),
        ("lundi 9h-12h et sur rendez-vous", 'Mo 09:00-12:00 || "sur rendez-vous"'),
    ],
)
def test_informal_hours_are_parsed(cell: str, expression: str) -> None:
    assert opening_hours.parse_opening_hours(cell) == opening_hours.ParsedCell(expression)


@pytest.mark.parametrize("cell", ["sur rendez-vous", "tous les jours", "7j/7", "samedi"])
def test_text_without_hours_becomes_a_remark_and_opens_nothing(cell: str) -> None:
    reading = opening_hours.parse_opening_hours(cell)
    assert (reading.value, reading.is_unclear) == (f'"{cell}"', False)
    assert str(reading) == f"“{cell}” gives no hours: it is kept as a remark."


@pytest.mark.parametrize(
    "cell",
    [
        "le matin",
        "1er mercredi du mois 9h-12h",
        "25h-26h",
        'voir "la porte"',
        "9h-12h le lundi et 14h-17h",
        "lundi 9h-12h, samedi sur rdv",
        "en semaine 9h-12h sauf mercredi 14h-17h",
    ],
)
def test_unparsable_text_is_preserved(cell: str) -> None:
    reading = opening_hours.parse_opening_hours(cell)
    assert (reading.value, reading.is_unclear) == ('"' + cell.replace('"', "'") + '"', True)


def test_an_empty_cell_gives_no_hours() -> None:
    assert opening_hours.parse_opening_hours(" ") == opening_hours.ParsedCell()
