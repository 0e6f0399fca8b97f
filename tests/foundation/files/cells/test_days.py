"""Days as people and spreadsheets write them."""

from datetime import date

import pytest
from django.utils import translation

from boucle.foundation.files import queries as files_queries
from boucle.foundation.files.cells import dates

THIRD = date(2026, 12, 3)


@pytest.mark.parametrize(
    "cell",
    [
        "2026-12-03",
        "2026-12-03 00:00:00",
        "2026-12-03T10:00:00+01:00",
        "03/12/2026",
        "03/12/26",
        "3.12.2026",
        "3-déc.-26",
        "3 décembre 2026",
        "jeudi 3 décembre 2026",
        "jeu. 3 déc. 2026",
        "le 3 décembre 2026 à 14h30",
        "December 3, 2026",
        "Thursday, December 3, 2026",
        "3rd of December 2026",
    ],
)
def test_a_full_date_is_parsed_without_a_note(cell: str) -> None:
    assert dates.parse_date(cell) == dates.ParsedCell(THIRD)


@pytest.mark.parametrize(
    ("cell", "day", "sentence"),
    [
        ("46359", THIRD, "“46359” is how a spreadsheet counts days: read as 2026-12-03."),
        ("déc-26", date(2026, 12, 1), "“déc-26” names no day: read as 2026-12-01."),
        ("mars 2027", date(2027, 3, 1), "“mars 2027” names no day: read as 2027-03-01."),
        ("2027", date(2027, 1, 1), "“2027” names no day: read as 2027-01-01."),
        ("dès maintenant", None, "“dès maintenant” is no date: none is kept."),
    ],
)
def test_the_interpretation_is_reported(cell: str, day: date | None, sentence: str) -> None:
    reading = dates.parse_date(cell)
    assert (reading.value, str(reading), reading.is_unclear) == (day, sentence, False)


def test_a_month_that_ends_something_means_its_last_day() -> None:
    assert dates.parse_date("févr. 2028", is_end=True).value == date(2028, 2, 29)
    assert dates.parse_date("2027", is_end=True).value == date(2027, 12, 31)


def test_a_day_without_its_year_is_the_nearest_one() -> None:
    assert dates.parse_date("5 janvier", near=date(2026, 12, 23)).value == date(2027, 1, 5)
    assert dates.parse_date("5 janvier").is_unclear


def test_the_column_determines_whether_the_day_or_the_month_comes_first() -> None:
    assert dates.detect_date_order(["01/02/2026", "25/02/2026"]) == dates.DAY_FIRST
    assert dates.detect_date_order(["01/02/2026", "02/25/2026"]) == dates.MONTH_FIRST
    assert dates.detect_date_order(["01/02/2026"]) == dates.DAY_FIRST
    assert dates.parse_date("01/02/2026", dates.MONTH_FIRST).value == date(2026, 1, 2)
    assert dates.parse_date("01/02/2026").value == date(2026, 2, 1)


@pytest.mark.parametrize("cell", ["31/02/2026", "bientôt", "99999", "32 décembre 2026"])
def test_an_invalid_date_is_marked_unclear(cell: str) -> None:
    assert dates.parse_date(cell) == dates.ParsedCell(is_unclear=True)


def test_the_interpretation_is_reported_in_the_language_of_the_reader() -> None:
    with translation.override("fr"):
        output = files_queries.format_cell_note(dates.parse_date("déc-26"))
    assert output == "« déc-26 » ne donne pas de jour : lu comme le 1 décembre 2026.".replace(" :", "\u00a0:").replace(
        "« ", "«\u00a0"
    ).replace(" »", "\u00a0»")
