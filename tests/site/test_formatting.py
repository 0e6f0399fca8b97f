"""Human-readable dates, durations and distances."""

from collections.abc import Callable
from datetime import UTC, date, datetime, timedelta

import pytest
from django.template import Context, Template
from django.utils import translation

from boucle.foundation.core import clock, formatting
from boucle.site.templatetags import formatting as filters

NOW = datetime(2027, 1, 19, 9, 40, tzinfo=UTC)  # a Tuesday, 10:40 in Paris


@pytest.fixture(autouse=True)
def stopped_clock(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(clock, "now", lambda: NOW)
    monkeypatch.setattr(clock, "today", lambda: date(2027, 1, 19))


def plain(text: str) -> str:
    return text.replace("\u00a0", " ")


@pytest.mark.parametrize(
    ("value", "french", "english"),
    [
        (NOW, "mardi 19 janvier 2027", "Tuesday 19 January 2027"),
        (date(2027, 5, 1), "samedi 1er mai 2027", "Saturday 1 May 2027"),
        (datetime(2026, 12, 31, 23, 30, tzinfo=UTC), "vendredi 1er janvier 2027", "Friday 1 January 2027"),
    ],
)
def test_a_day_is_written_in_full(value: datetime, french: str, english: str) -> None:
    with translation.override("fr"):
        assert formatting.format_long_date(value) == french
    with translation.override("en"):
        assert formatting.format_long_date(value) == english


def test_a_short_day_names_its_year_only_when_it_is_another() -> None:
    with translation.override("fr"):
        assert formatting.format_short_date(date(2027, 1, 14)) == "14 janvier"
        assert formatting.format_short_date(date(2026, 11, 24)) == "24 novembre 2026"


@pytest.mark.parametrize(("minute", "french"), [(40, "10 h 40"), (5, "10 h 05"), (0, "10 h")])
def test_an_hour_is_written_as_people_say_it(minute: int, french: str) -> None:
    with translation.override("fr"):
        assert plain(formatting.format_time(NOW.replace(minute=minute))) == french


def test_a_datetime_has_its_day_and_its_hour() -> None:
    with translation.override("fr"):
        assert plain(formatting.format_long_datetime(NOW)) == "mardi 19 janvier 2027, 10 h 40"
    with translation.override("en"):
        assert formatting.format_long_datetime(NOW) == "Tuesday 19 January 2027, 10:40"


@pytest.mark.parametrize(
    ("value", "french"),
    [
        (NOW, "ce matin"),
        (NOW.replace(hour=2), "cette nuit"),
        (NOW.replace(hour=13), "cet après-midi"),
        (NOW.replace(hour=19), "ce soir"),
        (NOW + timedelta(days=1), "ce matin"),
        (date(2027, 1, 19), "aujourd’hui"),
        (NOW - timedelta(hours=11), "hier"),
        (NOW - timedelta(days=3), "il y a 3 jours"),
        (NOW - timedelta(days=13), "il y a 13 jours"),
        (NOW - timedelta(days=35), "il y a 5 semaines"),
        (NOW - timedelta(days=100), "il y a 3 mois"),
        (NOW - timedelta(days=800), "il y a 2 ans"),
    ],
)
def test_how_long_ago_follows_the_calendar(value: datetime, french: str) -> None:
    with translation.override("fr"):
        assert formatting.format_age(value) == french


@pytest.mark.parametrize(
    ("span", "french"),
    [
        (timedelta(minutes=50), "50 min"),
        (timedelta(hours=31), "31 h"),
        (timedelta(hours=95, minutes=59), "95 h"),
        (timedelta(days=5), "5 jours"),
        (timedelta(seconds=-5), "0 min"),
    ],
)
def test_waiting_time_is_formatted_as_a_duration(span: timedelta, french: str) -> None:
    with translation.override("fr"):
        assert plain(formatting.format_elapsed(span)) == french
        assert plain(formatting.format_elapsed(NOW - span)) == french


@pytest.mark.parametrize(
    ("metres", "french"),
    [
        (0, "0 m"),
        (848, "850 m"),
        (994, "990 m"),
        (996, "1 km"),
        (1234, "1,2 km"),
        (9940, "9,9 km"),
        (12345, "12 km"),
    ],
)
def test_a_distance_is_as_exact_as_a_walk_needs(metres: float, french: str) -> None:
    with translation.override("fr"):
        assert plain(formatting.format_distance(metres)) == french


@pytest.mark.parametrize(
    "word",
    [
        formatting.format_long_date,
        formatting.format_short_date,
        formatting.format_time,
        formatting.format_long_datetime,
        formatting.format_age,
        formatting.format_distance,
    ],
)
def test_a_missing_value_is_formatted_as_empty(word: Callable[[None], str]) -> None:
    assert word(None) == ""


def test_a_name_inside_a_sentence_starts_in_lowercase() -> None:
    assert filters.lowerfirst("Se réchauffer") == "se réchauffer"


def test_user_text_gets_french_spacing_and_other_values_are_unchanged() -> None:
    shown = Template("{{ title|spaced }} {{ count|spaced }}").render(Context({"title": "Et <b> ?", "count": 3}))
    assert shown == "Et &lt;b&gt;\u202f? 3"


@pytest.mark.parametrize(
    ("format_value", "value", "french", "english"),
    [
        (formatting.format_integer, 1199.6, "1 200", "1,200"),
        (formatting.format_number, 2.46, "2,5", "2.5"),
        (formatting.format_number, 99.96, "100", "100"),
        (formatting.format_number, -0.01, "0", "0"),
        (formatting.format_decimal, 0.679, "0,68", "0.68"),
        (formatting.format_percentage, 0.666, "67 %", "67%"),
        (formatting.format_duration, 59.7, "1 h", "1 h"),
        (formatting.format_duration, 125, "2 h 05", "2 h 05"),
    ],
)
def test_numbers_are_rounded_not_truncated(
    format_value: Callable[[float], str], value: float, french: str, english: str
) -> None:
    for language, expected in (("fr", french), ("en", english)):
        with translation.override(language):
            assert " ".join(format_value(value).split()) == expected


@pytest.mark.parametrize(("language", "text"), [("fr", "1er janvier 2027 à 0 h 30"), ("en", "1 January 2027 at 00:30")])
def test_messages_give_the_local_time_and_the_day_before_the_month(language: str, text: str) -> None:
    with translation.override(language):
        assert formatting.format_datetime(datetime(2026, 12, 31, 23, 30, tzinfo=UTC)) == text
        assert (formatting.format_compact_date(NOW), formatting.format_compact_time(NOW)) == ("19/01", "10:40")
        assert formatting.format_compact_datetime(NOW) == "19/01 10:40"
        assert formatting.format_compact_datetime(NOW, with_year=True) == "19/01/2027 10:40"
