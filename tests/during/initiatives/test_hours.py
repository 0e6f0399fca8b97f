"""Opening hours: parsing, storage, open state and display."""

import json
from datetime import UTC, date, datetime, timedelta
from importlib import import_module
from pathlib import Path
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.utils import translation

from boucle.during.initiatives import exports
from boucle.during.initiatives import hours as initiatives_hours
from boucle.during.initiatives.actions import content
from boucle.during.initiatives.engine import hours, normalisation, semantics
from boucle.during.initiatives.models import Initiative, OpenSpan
from boucle.foundation.files.cells import weekly_hours
from tests.factories import initiatives as initiatives_factories

NIORT = Path(__file__).parents[4] / "shared" / "data" / "lieux-niort-osm" / "lieux.geojson"
MONDAY = date(2027, 1, 18)
TUESDAY_TEN = datetime(2027, 1, 19, 9, 0, tzinfo=UTC)  # ten o'clock in Lyon
MORNING, AFTERNOON = (480, 720), (840, 1140)


@pytest.mark.parametrize(
    ("entered", "spans"),
    [
        ("8:00-12:00, 14:00-19:00", [MORNING, AFTERNOON]),
        ("8 h à 12 h et 14 h à 19 h", [MORNING, AFTERNOON]),
        ("de 8h à 12h puis 14h à 19h", [MORNING, AFTERNOON]),
        ("14h-19h; 8h-12h", [MORNING, AFTERNOON]),
        ("8h30–12h", [(510, 720)]),
        ("20 h à 8 h", [(1200, 1920)]),
        ("24h/24", [(0, 1440)]),
        ("fermé", []),
        ("", []),
    ],
)
def test_a_day_is_read_as_people_write_it(entered: str, spans: list[weekly_hours.Span]) -> None:
    assert weekly_hours.parse_day(entered) == spans


@pytest.mark.parametrize(
    ("entered", "code"),
    [
        ("14:00-09:00", "order"),
        ("9h-9h", "order"),
        ("8:00-12:00, 11:00-13:00", "overlap"),
        ("le matin", "unreadable"),
        ("25:00-26:00", "unreadable"),
        ("8:75-9:00", "unreadable"),
        ("8-12-14", "unreadable"),
        ("🕗", "unreadable"),
    ],
)
def test_an_unparsable_day_gives_a_reason(entered: str, code: str) -> None:
    with pytest.raises(weekly_hours.HoursError) as refused:
        weekly_hours.parse_day(entered)
    assert refused.value.code == code


def test_a_week_is_written_in_the_syntax_of_openstreetmap() -> None:
    week = [[MORNING, AFTERNOON]] * 5 + [[(600, 1020)], []]
    written = weekly_hours.format_week(week)
    assert written == "Mo-Fr 08:00-12:00,14:00-19:00; Sa 10:00-17:00"
    assert normalisation.normalise(written) == written
    assert hours.list_open_spans_by_day(written, MONDAY) == week
    assert weekly_hours.format_week([[(0, 1440)]] * 7) == "24/7"
    assert weekly_hours.format_week([[]] * 7) == ""


def test_a_night_belongs_to_the_evening_on_which_it_begins() -> None:
    night = weekly_hours.format_week([[(1200, 1920)]] * 7)
    assert night == "Mo-Su 20:00-08:00"
    assert hours.list_open_spans_by_day(night, MONDAY) == [[(1200, 1920)]] * 7
    assert hours.list_week_spans("Su 22:00-02:00", MONDAY) == [(0, 120), (9960, 10080)]


def test_stored_hours_round_trip() -> None:
    for expression in ("24/7", "Mo-Fr 08:00-12:00; PH off", 'Mo 10:00-12:00 "sur rendez-vous"'):
        stored = normalisation.normalise(expression)
        assert normalisation.normalise(stored) == stored


def test_slashes_between_intervals_are_tolerated_and_a_specific_day_wins() -> None:
    stored = normalisation.normalise("Mo-Sa 09:15-12:15 / 14:15-19:15, We 09:00-12:15 / 16:15-19:15")
    assert stored == "Mo-Tu,Th-Sa 09:15-12:15,14:15-19:15; We 09:00-12:15,16:15-19:15"


@pytest.mark.shared
def test_every_opening_of_niort_is_read() -> None:
    places = json.loads(NIORT.read_text(encoding="utf-8"))["features"]
    given = [place["properties"]["opening_hours"] for place in places if place["properties"].get("opening_hours")]
    assert given
    assert [each for each in given if not hours.list_week_spans(normalisation.normalise(each), MONDAY)] == []


@pytest.mark.parametrize("expression", ["n'importe quoi", "Mo 9-18", "24/7; " * 100])
def test_an_expression_that_cannot_be_read_is_refused(expression: str) -> None:
    with pytest.raises(weekly_hours.HoursError):
        normalisation.normalise(expression)


def test_holidays_and_seasons_vary_while_plain_weeks_do_not() -> None:
    assert semantics.varies_by_week("Mo-Fr 10:00-12:00; PH off")
    assert semantics.varies_by_week("Jul-Aug 10:00-12:00")
    assert semantics.varies_by_week("sunrise-sunset")
    assert not semantics.varies_by_week('Mo-Fr 10:00-12:00 "sur rendez-vous"')
    assert not semantics.varies_by_week("24/7")
    assert semantics.varies_by_week("Mo[1] 10:00-12:00")
    assert semantics.varies_by_week("2027 Jun 3 10:00-12:00")


NIGHT, LATER_NIGHT = (1140, 1920), (1200, 1920)


@pytest.mark.parametrize(
    ("expression", "week"),
    [
        ("We 19:00-08:00; Th 20:00-08:00", [[], [], [NIGHT], [LATER_NIGHT], [], [], []]),
        ("We 19:00-08:00; Th off", [[], [], [NIGHT], [], [], [], []]),
        ("Mo-Su 19:00-08:00; Th 20:00-08:00", [[NIGHT]] * 3 + [[LATER_NIGHT]] + [[NIGHT]] * 3),
        ("We-Th 19:00-08:00; PH off; Th 09:00-11:00", [[], [], [NIGHT], [(540, 660)], [], [], []]),
        ("Mo, We, Fr 09:00-12:00", [[(540, 720)], [], [(540, 720)], [], [(540, 720)], [], []]),
        ("Mo 08:00-12:00, 14:00-19:00", [[MORNING, AFTERNOON], [], [], [], [], [], []]),
        ('Mo 08:00-12:00; We "sur rendez-vous"', [[MORNING], [], [], [], [], [], []]),
        ('Mo 08:00-12:00 open "sonnez"', [[MORNING], [], [], [], [], [], []]),
    ],
)
def test_hours_are_read_as_people_mean_them(expression: str, week: list[list[weekly_hours.Span]]) -> None:
    stored = normalisation.normalise(expression)
    assert (
        hours.list_open_spans_by_day(stored, MONDAY)
        == hours.list_open_spans_by_day(expression if "," not in expression else stored, MONDAY)
        == week
    )
    assert normalisation.normalise(stored) == stored


def test_differing_nights_are_stored_whole_for_strict_syntax_parsers() -> None:
    assert weekly_hours.format_week([[NIGHT], [LATER_NIGHT], [], [], [], [], []]) == "Mo 19:00-08:00, Tu 20:00-08:00"
    assert normalisation.normalise("We 19:00-08:00; Th 20:00-08:00") == "We 19:00-08:00, Th 20:00-08:00"


def test_a_public_holiday_ends_no_night_before_it() -> None:
    christmas = date(2027, 12, 20)  # its Saturday is the 25th
    assert hours.list_open_spans_by_day("Mo-Su 19:00-08:00; PH off", christmas) == [*[[NIGHT]] * 5, [], [NIGHT]]


def test_the_first_monday_of_a_month_is_recomputed_each_week() -> None:
    first = "Mo[1] 08:00-12:00"
    assert (hours.list_week_spans(first, MONDAY), hours.list_week_spans(first, date(2027, 2, 1))) == ([], [MORNING])


def test_a_public_holiday_closes() -> None:
    christmas = date(2027, 12, 20)  # its Saturday is the 25th
    assert hours.list_open_spans_by_day("Mo-Su 10:00-12:00; PH off", christmas)[5] == []
    assert hours.list_open_spans_by_day("Mo-Su 10:00-12:00; PH off", christmas)[4] == [(600, 720)]


WEEK = "Mo-Fr 08:00-12:00,14:00-19:00; Sa 10:00-17:00"


@pytest.mark.parametrize(
    ("expression", "wait", "css", "words"),
    [
        (WEEK, 0, "open", "Ouvert jusqu’à 12 h"),
        (WEEK, 5, "open", "Ouvert jusqu’à 19 h"),
        (WEEK, 3, "soon", "Ouvre à 14 h"),
        (WEEK, 11, "closed", "Fermé, ouvre demain à 8 h"),
        (WEEK, 24 * 4 + 11, "closed", "Fermé, ouvre lundi à 8 h"),
        ("24/7", 0, "open", "Ouvert jour et nuit"),
        ("Mo 08:30-10:30", 0, "closed", "Fermé, ouvre lundi à 8 h 30"),
        ("2027 Jun 03 09:00-10:00", 0, "closed", "Fermé, ouvre le 3 juin à 9 h"),
        ("Mo-Fr 00:00-24:00", 0, "open", "Ouvert jusqu’à samedi"),
        ("off", 0, "closed", "Fermé"),
        ("We 19:00-08:00; Th 20:00-08:00", 24 * 2 + 15, "open", "Ouvert jusqu’à 8 h"),
        ('"sur rendez-vous"', 0, "soon", "Sur rendez-vous"),
        ('Mo 10:00-12:00 "sur rendez-vous"', 0, "soon", "Sur rendez-vous"),
        ("Mo-Fr 10:00-12:00 unknown", 0, "soon", "Appelez avant de venir"),
        ('Mo-Fr 08:00-12:00 || "sur rendez-vous"', 0, "open", "Ouvert jusqu’à 12 h"),
        ("Mo-Fr 08:00-12:00; SH off", 0, "open", "Ouvert jusqu’à 12 h, hors vacances scolaires"),
    ],
)
def test_the_state_is_displayed_in_plain_french(expression: str, wait: int, css: str, words: str) -> None:
    initiative = Initiative(hours=normalisation.normalise(expression))
    with translation.override("fr"):
        output = initiatives_hours.get_open_badge(initiative, TUESDAY_TEN + timedelta(hours=wait))
    assert output is not None
    assert (output.css, output.words.replace("\xa0", " ")) == (css, words)


def test_the_fiche_shows_the_rest_of_the_day() -> None:
    with translation.override("fr"):
        output = initiatives_hours.get_open_badge(Initiative(hours=WEEK), TUESDAY_TEN)
    assert output is not None
    assert output.full.replace("\xa0", " ") == "Ouvert, jusqu’à 12 h puis de 14 h à 19 h"


def test_dates_come_before_hours() -> None:
    over = Initiative(hours="24/7", ends_on=date(2027, 1, 10))
    later = Initiative(hours="24/7", starts_on=date(2027, 2, 1))
    with translation.override("fr"):
        output = [initiatives_hours.get_open_badge(each, TUESDAY_TEN) for each in (over, later, Initiative())]
    assert [each and (each.css, each.words) for each in output] == [
        ("closed", "Terminé depuis le 10 janvier"),
        ("soon", "Commence le 1er février"),
        None,
    ]


def test_the_table_of_the_week_marks_today() -> None:
    with translation.override("fr"):
        rows = initiatives_hours.build_week_table(WEEK, date(2027, 1, 19))
    output = [(row.name, row.words.replace("\xa0", " "), row.is_today) for row in rows]
    assert output[1] == ("Mardi", "8 h à 12 h et 14 h à 19 h", True)
    assert output[5:] == [("Samedi", "10 h à 17 h", False), ("Dimanche", "Fermé", False)]


@pytest.mark.parametrize(
    ("expression", "output"),
    [
        ('"sur rendez-vous"', ["Sur rendez-vous"] * 7),
        ('Mo 10:00-12:00 "sur rendez-vous"', ["10 h à 12 h (sur rendez-vous)", *["Fermé"] * 6]),
        ("Mo-Su 10:00-12:00; SH off", [*["10 h à 12 h"] * 7, "Fermé"]),
        ("Mo-Su 10:00-12:00; SH 14:00-16:00", [*["10 h à 12 h"] * 7, "14 h à 16 h"]),
        ("Mo-Su 10:00-12:00; SH Mo-Fr 14:00-16:00", [*["10 h à 12 h"] * 7, "Appelez avant de venir"]),
    ],
)
def test_the_week_table_shows_uncertain_hours_and_school_holiday_changes(expression: str, output: list[str]) -> None:
    with translation.override("fr"):
        rows = initiatives_hours.build_week_table(normalisation.normalise(expression), date(2027, 1, 19))
    assert [row.words.replace("\xa0", " ") for row in rows] == output


@pytest.mark.parametrize(
    ("expression", "sent"),
    [
        ('"sur rendez-vous"', 'unknown "sur rendez-vous"'),
        (
            'Mo 10:00-12:00 "sur rendez-vous"; We 09:00-12:00',
            'Mo 10:00-12:00 unknown "sur rendez-vous"; We 09:00-12:00',
        ),
        ('Mo 10:00-12:00 open "au fond de la cour"', 'Mo 10:00-12:00 open "au fond de la cour"'),
        ("Mo-Fr 08:00-12:00; PH off", "Mo-Fr 08:00-12:00; PH closed"),
    ],
)
def test_by_appointment_is_not_exported_as_open(expression: str, sent: str) -> None:
    column = next(each for each in exports.COLUMNS if each.name == "hours")
    row = SimpleNamespace(initiative=Initiative(hours=normalisation.normalise(expression)))
    assert column.read(row) == sent


def test_a_week_without_an_opening_shows_the_next_one() -> None:
    with translation.override("fr"):
        state = initiatives_hours.get_open_badge(Initiative(hours="Mo[1] 14:00-17:00"), TUESDAY_TEN)
        output = initiatives_hours.format_uniform_week(
            initiatives_hours.build_week_table("Mo[1] 14:00-17:00", date(2027, 1, 19)), state
        )
    assert output.replace("\xa0", " ") == "Fermé, ouvre le 1er février à 14 h"


def test_hours_kept_as_a_remark_are_shown_once() -> None:
    week = initiatives_hours.build_week_table('"1er et 3e samedi"', date(2027, 1, 19))
    assert initiatives_hours.format_uniform_week(week, None) == "1er et 3e samedi"


def test_the_state_is_displayed_in_english_too() -> None:
    with translation.override("en"):
        output = initiatives_hours.get_open_badge(Initiative(hours=WEEK), TUESDAY_TEN)
    assert output is not None
    assert output.words == "Open until 12:00"


def test_intervals_computed_differently_before_are_recomputed(db: None) -> None:
    place = initiatives_factories.metropole()
    row = initiatives_factories.published(place, hours="Mo 08:00-12:00").initiative
    migration = import_module("boucle.during.initiatives.migrations.0003_nights_and_appointments")
    nights = [(3 * 1440 - 300, 3 * 1440 + 480), (4 * 1440 - 240, 4 * 1440 + 480)]
    stored = {"We 19:00-08:00; Th 20:00-08:00": nights, '24/7 "sur rendez-vous"': [], "Mo 08:00-12:00": [(480, 720)]}
    for expression, spans in stored.items():
        Initiative.objects.update(hours=expression)
        OpenSpan.objects.all().delete()
        row.spans.create(opens=480, closes=720)
        migration.flag_hours(apps, None)
        content.refresh_spans()
        assert not Initiative.objects.get().has_varying_hours
        assert list(row.spans.values_list("opens", "closes")) == spans


def test_a_public_holiday_is_not_shown_as_a_weekly_closure():
    friday = initiatives_hours.build_week_table("Mo-Sa 15:00-17:00; PH closed", date(2026, 12, 26))[4]
    assert friday.words.startswith("15") and friday.words.endswith("(le 25 décembre, jour férié\u00a0: fermé)")
