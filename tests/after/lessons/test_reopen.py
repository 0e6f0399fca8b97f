"""Reopened lessons: statistics use the current stage and ignore the earlier closing."""

from datetime import UTC, datetime, timedelta
from importlib import import_module
from typing import Any

import pytest
from django.apps import apps
from django.db import connection

from boucle.after.lessons.enums import Stage, Verdict
from boucle.after.lessons.loop import queries as loop_queries
from boucle.after.lessons.models import Lesson
from boucle.after.lessons.register import timeline
from boucle.after.lessons.steps.actions import changes
from boucle.after.lessons.steps.actions import lessons as steps_lessons
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import contributions, lessons

pytestmark = pytest.mark.django_db
START = datetime(2026, 1, 5, 11, tzinfo=UTC)
DAYS = ("analysed_on", "reopened_on", "decided_on", "acted_on", "changed_on", "verified_on", "refused_on")


@scenes.scene
def place() -> Territory:
    return contributions.commune()


def on(day: int) -> Any:
    return clock.freeze(START + timedelta(days=day))


def closed(place: Territory) -> Lesson:
    """Understood on day 2, decided on 5, acted on 6, changed and done on 10, verified on day 30."""
    with on(0):
        row = lessons.begun(place)
    with on(2):
        steps_lessons.revise_lesson(lesson=row, user=lessons.manager(row), content=lessons.ANALYSIS)
        steps_lessons.publish_lesson(lesson=row, user=lessons.manager(row))
    complete_cycle(row, 5, 6, 10, 30)
    return lessons.fresh(row)


def complete_cycle(
    row: Lesson, decided: int, acted: int, changed: int, verified: int, words: str = "Une prise"
) -> None:
    with on(decided):
        lessons.decide(row)
    with on(acted):
        task = lessons.act(row, title=f"Poser : {words}", due_at=clock.now() + timedelta(days=10))
    with on(changed):
        tasks_actions.finish_task(task=task, by=lessons.manager(row), evidence="Essayé dix minutes.")
        lessons.change(row, words=words)
        changes.mark_done(lesson=row, user=lessons.manager(row))
    with on(verified):
        lessons.check(row)


def reopened(row: Lesson, day: int = 400) -> Lesson:
    with on(day):
        steps_lessons.reopen_lesson(lesson=row, user=lessons.manager(row), why="Revu lors d’une vraie coupure.")
    return lessons.fresh(row)


def days(row: Lesson) -> list[int | None]:
    """In days since the start."""
    found = (getattr(lessons.fresh(row), name) for name in DAYS)
    return [(day - START.date()).days if day else None for day in found]


def test_a_reopened_lesson_is_counted_at_its_current_stage(place: Territory) -> None:
    row = closed(place)
    assert days(row) == [2, None, 5, 6, 10, 30, None]
    assert (loop_queries.get_loop_stats(place).arrived, loop_queries.get_loop_stats(place).total_delay) == (
        (0, 1, 1, 1, 1, 1),
        30,
    )
    row = reopened(row)
    assert days(row) == [2, 400, None, None, None, None, None]
    found = loop_queries.get_loop_stats(place)
    assert (found.arrived, found.total_delay) == ((0, 1, 0, 0, 0, 0), None)
    assert found.delays == (2, None, None, None, None)
    assert timeline.build_timeline(row, lessons.manager(row)).days is None
    assert [move.target for move in row.moves.all()][-2:] == ["verified", "analysed"]


def test_a_reclosed_lesson_is_timed_from_first_report_to_last_verification(place: Territory) -> None:
    row = reopened(closed(place))
    complete_cycle(row, 403, 410, 420, 430, words="Un groupe de secours")
    assert days(row) == [2, 400, 403, 410, 420, 430, None]
    found = loop_queries.get_loop_stats(place)
    assert (found.total_delay, found.delays) == (430, (2, 3, 7, 10, 10))
    assert timeline.build_timeline(lessons.fresh(row), lessons.manager(row)).days == 430


def test_the_median_counts_only_lessons_that_are_still_closed(place: Territory) -> None:
    row = closed(place)
    closed(place)
    reopened(row)
    assert loop_queries.get_loop_stats(place).total_delay == 30


def test_a_reopened_lesson_cannot_close_on_its_earlier_action_and_change(place: Territory) -> None:
    row = reopened(closed(place))
    with on(401):
        lessons.decide(row)
        task = lessons.act(row, title="Autre chose", due_at=clock.now() + timedelta(days=10))
        tasks_actions.drop_task(task=task, by=lessons.manager(row), reason="Trop cher.")
        lessons.change(row, words="Un groupe de secours")
        with pytest.raises(NotAllowedError, match="au moins une action"):
            changes.mark_done(lesson=row, user=lessons.manager(row))
        task = lessons.act(row, title="Encore", due_at=clock.now() + timedelta(days=10))
        tasks_actions.finish_task(task=task, by=lessons.manager(row), evidence="Essayé.")
        Lesson.objects.filter(pk=row.pk).update(changed_on=None)
        with pytest.raises(NotAllowedError, match="d’abord le changement"):
            changes.mark_done(lesson=row, user=lessons.manager(row))
        lessons.change(row, words="Une prise")  # that of the first cycle, repeated
        changes.mark_done(lesson=row, user=lessons.manager(row))
    assert days(row)[4] == 401


def test_a_rejected_then_reopened_lesson_awaits_a_decision_from_that_day(place: Territory) -> None:
    with on(0):
        row = lessons.lesson(Stage.ANALYSED, place)
    with on(3):
        lessons.decide(row, Verdict.REFUSED, reason="Trop cher.")
    assert loop_queries.get_loop_stats(place).delays[1] == 3
    row = reopened(row, 100)
    assert (loop_queries.get_loop_stats(place).arrived[2], loop_queries.get_loop_stats(place).delays[1]) == (0, None)
    with on(107):
        lessons.decide(row)
    assert (loop_queries.get_loop_stats(place).arrived[2], loop_queries.get_loop_stats(place).delays[1]) == (1, 7)


def test_existing_rows_are_recomputed_from_their_history(place: Territory) -> None:
    row = reopened(closed(place))
    with on(403):
        lessons.decide(row)
    expected = days(row)
    known = dict(zip(DAYS, (START.date() + timedelta(days=day) for day in (2, 5, 5, 6, 10, 30)), strict=False))
    Lesson.objects.filter(pk=row.pk).update(**{**known, "reopened_on": None})
    import_module("boucle.after.lessons.migrations.0005_taken_up_again").count_again(apps, connection.schema_editor)
    assert days(row) == expected
