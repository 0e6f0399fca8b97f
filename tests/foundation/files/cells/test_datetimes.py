"""Dates with a time."""

from datetime import UTC, date, datetime
from zoneinfo import ZoneInfo

import pytest

from boucle.foundation.files.cells import datetimes

PARIS = ZoneInfo("Europe/Paris")
FIVE_PAST_TWO = datetime(2021, 7, 13, 12, 5, tzinfo=UTC)  # in Paris


@pytest.mark.parametrize(
    "cell",
    [
        "13/07/2021 14h05",
        "13/07/2021 à 14 h 05",
        "mardi 13 juillet 2021, 14:05:00",
        "7/13/2021 2:05 PM",
        "2021-07-13 14:05",
        "2021-07-13T12:05:00.000Z",
        "Tue, 13 Jul 2021 14:05:00 +0200",
        "Tue Jul 13 12:05:00 +0000 2021",
        "1626177900",
        "1626177900000",
        "44390.586805556",
        "14h05",
    ],
)
def test_a_day_and_its_hour_are_read_however_they_are_written(cell: str) -> None:
    assert datetimes.parse_datetime(cell, PARIS, near=date(2021, 7, 13)).value == FIVE_PAST_TWO


@pytest.mark.parametrize(
    ("cell", "is_unclear"), [("", False), ("n/a", False), ("hier", True), ("31/02/2021 25:00", True)]
)
def test_an_invalid_datetime_gives_none(cell: str, is_unclear: bool) -> None:
    reading = datetimes.parse_datetime(cell, PARIS)
    assert (reading.value, reading.is_unclear) == (None, is_unclear)
