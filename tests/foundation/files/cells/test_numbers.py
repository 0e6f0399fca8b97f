"""Numbers and durations, by what the whole column shows."""

import pytest

from boucle.foundation.files.cells import numbers


@pytest.mark.parametrize(
    ("cell", "value"),
    [
        ("64", 64),
        ("1 200", 1200),
        ("1\u202f200", 1200),
        ("1'200", 1200),
        ("1200,5", 1200.5),
        ("1.234,5", 1234.5),
        ("1,234.5", 1234.5),
        ("1.200.000", 1_200_000),
        ("45.7712", 45.7712),
        ("-0,5", -0.5),
    ],
)
def test_an_unambiguous_number_is_parsed_without_a_note(cell: str, value: float) -> None:
    reading = numbers.parse_number(cell)
    assert (reading.value, reading.note) == (value, "")


def test_in_a_count_a_point_before_three_digits_means_thousands_and_is_reported() -> None:
    people = numbers.parse_number("8.400", is_whole=True)
    assert (people.value, str(people)) == (
        8400,
        "“8.400” is read as 8400: the sign between its digits marks thousands.",
    )
    price = numbers.parse_number("8.400")
    assert (price.value, str(price)) == (8.4, "“8.400” is read with decimals, not with thousands.")


@pytest.mark.parametrize(
    ("column", "sign", "value"),
    [(["1.200", "0,5"], ",", 1200), (["1.200", "0.5"], ".", 1.2), (["1.200", "1.000.000"], ",", 1200)],
)
def test_the_other_cells_of_a_column_determine_what_a_point_means(column: list[str], sign: str, value: float) -> None:
    assert numbers.detect_decimal_separator(column) == sign
    reading = numbers.parse_number("1.200", sign)
    assert (reading.value, reading.note) == (value, "")


def test_an_inconsistent_column_gives_no_hint() -> None:
    assert numbers.detect_decimal_separator(["0,5", "0.5"]) == ""
    assert numbers.detect_decimal_separator(["12", "nc", ""]) == ""


@pytest.mark.parametrize("cell", ["env. 30", "environ 30", "~30", "30 personnes", "plus de 30", "30 pers."])
def test_an_approximate_number_is_parsed_and_reported(cell: str) -> None:
    reading = numbers.parse_number(cell)
    assert (reading.value, str(reading)) == (30, f"“{cell}” is read as 30.")


@pytest.mark.parametrize("cell", ["", "-", "n/a", "NC", "inconnu"])
def test_an_empty_cell_is_not_an_error(cell: str) -> None:
    assert numbers.parse_number(cell) == numbers.ParsedCell()


@pytest.mark.parametrize("cell", ["beaucoup", "2 à 3", "1e999", "--3"])
def test_an_invalid_number_is_marked_unclear(cell: str) -> None:
    assert numbers.parse_number(cell) == numbers.ParsedCell(is_unclear=True)


@pytest.mark.parametrize(
    ("cell", "hours"),
    [
        ("0:00", 0),
        ("0:30", 0.5),
        ("1:30:00", 1.5),
        ("48:00", 48),
        ("1h30", 1.5),
        ("17 h", 17),
        ("1 h 30 min", 1.5),
        ("90 min", 1.5),
        ("2 jours", 48),
        ("0,5", 0.5),
        ("72", 72),
    ],
)
def test_a_duration_is_read_in_hours(cell: str, hours: float) -> None:
    assert numbers.parse_hours(cell).value == hours


@pytest.mark.parametrize("cell", ["1:75", "demain", "3 pommes"])
def test_an_invalid_duration_is_marked_unclear(cell: str) -> None:
    assert numbers.parse_hours(cell).is_unclear


def test_a_superscript_two_is_not_a_digit() -> None:
    assert [numbers.parse_number(cell).value for cell in ("30 m²", "30 m2", "1,5 km^2")] == [30, 30, 1.5]
    assert numbers.parse_number("5²").is_unclear


def test_a_unit_is_converted_or_refused() -> None:
    cases = [
        (numbers.KILOMETRES, {"500 m": 0.5, "2,5 kms": 2.5, "3": 3, "10 min": None, "1.500 m": None}),
        (numbers.EUROS, {"12 k€": 12_000, "1,5 M€": 1_500_000, "12 000 euros": 12_000, "plus de 9 €": None}),
        (numbers.PROBABILITY, {"5 %": 0.05, "0,05": 0.05, "5 par an": None}),
        (None, {"12 k habitants": 12_000, "12 k€": None, "5 %": None}),
    ]
    for units, expected in cases:
        assert {cell: numbers.parse_number(cell, units=units).value for cell in expected} == expected
    assert str(numbers.parse_hours("plus de 2 jours")) == "“plus de 2 jours” is read as 48 h."
