"""The lesson loop in one query (counts per stage, delays, blockages) and its chart."""

from datetime import timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st
from pytest_django import DjangoAssertNumQueries

from boucle.after.lessons.engine import levels
from boucle.after.lessons.engine.medians import compute_histogram_median
from boucle.after.lessons.engine.ring import RingChart, Station
from boucle.after.lessons.enums import Speaker, Stage
from boucle.after.lessons.loop import queries as loop_queries
from boucle.after.lessons.models import Lesson
from boucle.after.lessons.steps.actions import lessons as steps_lessons
from boucle.foundation.core import clock
from boucle.foundation.figures.engine import figure
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions, lessons

pytestmark = pytest.mark.essential


@scenes.scene
def place() -> Territory:
    return contributions.commune()


def test_reached_pending_and_stopped_lessons_are_counted_in_one_query(
    place: Territory, db: None, django_assert_num_queries: DjangoAssertNumQueries
) -> None:
    for speaker in (Speaker.RESIDENT, Speaker.RESIDENT, Speaker.FIELD):
        lessons.published(place, speaker=speaker)
    for at in (Stage.ANALYSED, Stage.DECIDED, Stage.UNDER_WAY, Stage.DONE, Stage.VERIFIED, Stage.REFUSED):
        lessons.lesson(at, place)
    lessons.lesson(Stage.ANALYSED, place, is_public=False)
    lessons.lesson(Stage.ANALYSED, contributions.commune("Oullins"))
    with django_assert_num_queries(1):
        found = loop_queries.get_loop_stats(place)
    assert found.arrived == (3, 6, 5, 3, 2, 1)
    assert (found.undecided, found.stage(Stage.DECIDED), found.stage(Stage.REFUSED)) == (1, 1, 1)
    assert (found.residents, found.witnesses, found.unread) == (2, 3, 3)
    assert (found.delays, found.total_delay) == ((0, 0, 0, 0, 0), 0)


def test_a_territory_counts_the_lessons_of_its_descendants(place: Territory, db: None) -> None:
    inside = place
    lessons.lesson(Stage.ANALYSED, inside)
    assert loop_queries.get_loop_stats(contributions.metropole()).lessons == 1
    assert loop_queries.get_loop_stats(contributions.commune("Oullins")).lessons == 0


def test_delays_are_medians_of_whole_days(db: None) -> None:
    place, today = contributions.commune(), clock.today()
    for days in (10, 20, 90):
        row = lessons.lesson(Stage.DECIDED, place)
        Lesson.objects.filter(pk=row.pk).update(observed_on=today - timedelta(days=days), analysed_on=today)
    found = loop_queries.get_loop_stats(place)
    assert found.delays[0] == 20
    assert found.slowest == 0
    assert found.total_delay is None


def test_overdue_and_assigned_actions_are_counted(place: Territory, db: None) -> None:
    row = lessons.lesson(Stage.UNDER_WAY, place)
    lessons.act(row, owner=lessons.manager(row))
    Task.objects.filter(owner=None).update(due_at=clock.now() - timedelta(days=1))
    found = loop_queries.get_loop_stats(place)
    assert (found.tasks, found.owned, found.late) == (2, 1, 1)


def test_recurrences_and_affected_sections_are_counted(place: Territory, db: None) -> None:
    coordinator = accounts.coordinator(place)
    section = lessons.changed_section(place, coordinator)
    first = lessons.lesson(Stage.VERIFIED, place, section=section, user=coordinator)
    second = lessons.lesson(Stage.ANALYSED, place)
    steps_lessons.link_source(lesson=second, user=lessons.manager(second), source=first.contribution)
    found = loop_queries.get_loop_stats(place)
    assert (found.recurring, found.touched, found.sections) == (1, 1, 1)


@given(st.lists(st.integers(0, 400), min_size=1))
def test_a_median_of_a_histogram_is_the_median_of_its_values(values: list[int]) -> None:
    counts = {value: values.count(value) for value in values}
    ordered = sorted(values)
    middle = len(ordered) // 2
    plain = ordered[middle] if len(ordered) % 2 else (ordered[middle - 1] + ordered[middle]) / 2
    assert compute_histogram_median(counts) == plain


def test_an_empty_histogram_has_no_median() -> None:
    assert compute_histogram_median({}) is None


def test_the_level_of_a_debrief_rises_with_novelty_and_severity() -> None:
    assert [levels.get_debrief_level(new, grave) for new, grave in ((1, 1), (1, 3), (2, 2), (3, 3))] == [1, 2, 2, 3]
    assert [levels.get_debrief_level(*pair) for pair in ((0, 3), (3, 0), (4, 1))] == [0, 0, 0]
    for row in levels.GRID:
        assert list(row) == sorted(row)


def test_the_ring_names_each_station_and_draws_what_is_stuck_apart() -> None:
    stations = [Station(f"S{number}", 10 - number, f"{number} j", number == 2) for number in range(6)]
    svg = figure.render_svg(
        "a", RingChart(stations, "4 sur 9", "menés à terme", "3 sans action"), "La boucle", "Six stations"
    )
    assert [f">S{number}<" in svg for number in range(6)] == [True] * 6
    assert svg.count('class="f-clay"') == 1
    assert "▲ 3 sans action" in svg
    assert 'viewBox="-22 6 506 350"' in svg


def test_an_empty_ring_draws_no_band() -> None:
    svg = figure.render_svg("a", RingChart([Station("S", 0)] * 6, "0", ""), "La boucle", "Rien")
    assert "f-tint" not in svg
