"""Task statistics on plain values, and the facts that packages register about a situation."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

import pytest

from boucle.foundation.core import clock
from boucle.foundation.lifecycle import registry
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import engine, queries
from tests.factories import accounts, contributions
from tests.factories import tasks as tasks_factories

NOON = datetime(2027, 1, 19, 12, tzinfo=UTC)


@dataclass(frozen=True)
class Row:
    status: str
    due_at: datetime | None = None
    ended_at: datetime | None = None
    created_at: datetime = NOON - timedelta(days=1)


def at(minutes: int) -> datetime:
    return NOON + timedelta(minutes=minutes)


ROWS = [
    Row("done", at(30), at(20)),
    Row("done", at(30), at(30)),
    Row("done", at(30), at(31)),
    Row("done", None, at(5)),
    Row("to_do", at(10)),
    Row("under_way", at(90)),
    Row("to_do"),
    Row("dropped", at(10), at(40)),
]


def test_what_is_due_at_once_is_late_after_ten_minutes_not_in_its_first_second() -> None:
    row = Row("to_do", due_at=NOON, created_at=NOON + timedelta(seconds=1))
    assert [engine.is_late(row, at(minutes)) for minutes in (1, 9, 11)] == [False, False, True]
    assert engine.count_tasks([Row("done", NOON, at(8), NOON), Row("done", NOON, at(12), NOON)], at(20)).late_done == 1


def test_a_task_due_at_once_triggers_a_reminder_after_ten_minutes(db: None) -> None:
    row = tasks_factories.task(due_at=clock.now())
    found = [
        queries.list_overdue_tasks(clock.now() + timedelta(minutes=minutes)).filter(pk=row.pk).count()
        for minutes in (1, 11)
    ]
    assert found == [0, 1]


def test_each_task_is_counted_in_its_state() -> None:
    assert engine.count_tasks(ROWS, at(60)) == engine.TaskCounts(
        total=8, done=4, on_time=3, late_done=1, late_open=1, under_way=1, to_do=2, dropped=1
    )


def test_no_tasks_give_empty_counts() -> None:
    none = engine.count_tasks([], NOON)
    assert (none, none.open, none.late) == (engine.TaskCounts(), 0, 0)


def test_the_first_tick_is_counted_in_whole_minutes() -> None:
    assert engine.minutes_to_first_done(ROWS, NOON) == 5
    assert engine.minutes_to_first_done(ROWS, at(6)) == 0
    assert engine.minutes_to_first_done([Row("to_do")], NOON) is None


@pytest.mark.django_db
def test_tasks_are_grouped_by_role_with_personal_ones_last() -> None:
    place = contributions.commune()
    for fields in ({"role": "Secours"}, {"owner": accounts.user()}, {"role": "École"}, {"role": "Logistique"}):
        tasks_factories.task(place, **fields)
    groups = queries.group_by_role(queries.list_tasks())
    assert [(group.role, group.tally.to_do) for group in groups] == [
        ("École", 1),
        ("Logistique", 1),
        ("Secours", 1),
        ("", 1),
    ]


@pytest.mark.django_db
def test_tasks_are_found_by_what_they_come_from_and_those_due_first_come_first() -> None:
    origin = contributions.contribution()
    later = tasks_factories.task(origin=origin)
    first = tasks_factories.late(origin=origin)
    tasks_factories.task()
    assert list(queries.list_tasks().filter(origin=origin)) == [first, later]
    assert list(queries.list_overdue_tasks()) == [first]


@pytest.mark.django_db
def test_a_package_registers_the_facts_of_a_situation(monkeypatch: pytest.MonkeyPatch) -> None:
    situation = contributions.situation(contributions.commune())
    monkeypatch.setattr(registry, "FACT_PROVIDERS", {})

    def read(of: Situation) -> list[registry.Fact]:
        return [registry.Fact("tasks done", 3, of.name, "/board/")]

    registry.register_facts("plans", read)
    registry.register_facts("dominos", lambda of: [registry.Fact("services down", 2, "services", "/down/")])
    assert registry.list_facts(situation) == [
        registry.Fact("services down", 2, "services", "/down/"),
        registry.Fact("tasks done", 3, situation.name, "/board/"),
    ]
