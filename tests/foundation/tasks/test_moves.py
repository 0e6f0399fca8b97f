"""Task transitions, their history and their database constraints."""

import uuid
from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from django.db import DatabaseError, IntegrityError, connection, transaction

from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.foundation.tasks import actions, queries, registry
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Step, Task
from tests.factories import accounts, contributions
from tests.factories import tasks as tasks_factories
from tests.foundation.lifecycle.races_helpers import run_concurrently

pytestmark = pytest.mark.django_db
Act = Callable[[Task, User], Any]

ACTS: dict[str, Act] = {
    "begin": lambda task, user: actions.start_task(task=task, by=user),
    "finish": lambda task, user: actions.finish_task(task=task, by=user),
    "drop": lambda task, user: actions.drop_task(task=task, by=user, reason="La route est coupée."),
    "give": lambda task, user: actions.assign_task(task=task, by=user, to=accounts.user()),
    "take": lambda task, user: actions.assign_task(task=task, by=user, to=user),
}


def list_history(task: Task) -> list[tuple[str, str, str]]:
    return list(task.steps.select_related("by", "owner").order_by("number").values_list("source", "target", "note"))


def test_a_task_is_begun_then_done_with_its_evidence() -> None:
    task, user = tasks_factories.task(), accounts.coordinator(contributions.commune())
    actions.start_task(task=task, by=user)
    row = actions.finish_task(task=task, by=user, evidence="Essayé à 15 h 40, il tient.")
    assert (row.status, row.evidence, row.ended_by) == (TaskStatus.DONE, "Essayé à 15 h 40, il tient.", user)
    assert list_history(task) == [
        ("", "to_do", ""),
        ("to_do", "under_way", ""),
        ("under_way", "done", "Essayé à 15 h 40, il tient."),
    ]


def test_a_tick_twice_is_one_tick_and_the_first_stays() -> None:
    task, place = tasks_factories.task(), contributions.commune()
    first, second = accounts.referent(place), accounts.referent(place)
    actions.finish_task(task=task, by=first)
    assert actions.finish_task(task=task, by=second).ended_by == first
    assert len(list_history(task)) == 2


def test_evidence_is_added_after_the_tick() -> None:
    task, user = tasks_factories.task(), accounts.coordinator(contributions.commune())
    ended = actions.finish_task(task=task, by=user).ended_at
    row = actions.finish_task(task=task, by=user, evidence="Une photo est au poste.")
    assert (row.evidence, row.ended_at) == ("Une photo est au poste.", ended)
    assert list_history(task)[-1] == ("done", "done", "Une photo est au poste.")


def test_a_note_that_waited_on_a_phone_does_not_replace_a_later_one():
    task, user = tasks_factories.task(), accounts.coordinator(contributions.commune())
    with clock.freeze(task.created_at + timedelta(minutes=10)):
        actions.finish_task(task=task, by=user, evidence="15 couvertures")
        with clock.backdate(task.created_at + timedelta(minutes=5)):
            assert actions.finish_task(task=task, by=user, evidence="80 couvertures").evidence == "15 couvertures"
    assert list_history(task)[-1] == ("done", "done", "80 couvertures")
    other = accounts.coordinator(task.territory)
    with clock.freeze(task.created_at + timedelta(minutes=20)):
        assert actions.finish_task(task=task, by=other, evidence="12").evidence == f"15 couvertures ; 12 ({other})"


def test_a_dropped_task_has_a_reason_and_cannot_be_ticked() -> None:
    task, user = tasks_factories.task(), accounts.coordinator(contributions.commune())
    with pytest.raises(NotAllowedError):
        actions.drop_task(task=task, by=user, reason="  ")
    actions.drop_task(task=task, by=user, reason="La route est coupée.")
    assert actions.drop_task(task=task, by=user, reason="Autre chose.").reason == "La route est coupée."
    with pytest.raises(NotAllowedError):
        actions.finish_task(task=task, by=user)
    assert actions.reopen_task(task=task, by=user).status == TaskStatus.TO_DO


def test_a_tick_is_undone_and_stays_in_the_history() -> None:
    task, user = tasks_factories.task(), accounts.referent(contributions.commune())
    actions.finish_task(task=task, by=user, evidence="Vu.")
    row = actions.reopen_task(task=task, by=user)
    assert (row.status, row.evidence, row.ended_at) == (TaskStatus.TO_DO, "", None)
    assert [note for *_, note in list_history(task)] == ["", "Vu.", ""]
    assert len(list_history(actions.reopen_task(task=task, by=user))) == 3


def test_a_task_is_reassigned_and_the_history_records_to_whom() -> None:
    task, user, to = tasks_factories.task(), accounts.coordinator(contributions.commune()), accounts.user()
    actions.assign_task(task=task, by=user, to=to, role="Secours")
    actions.assign_task(task=task, by=user, to=to, role="Secours")
    assert list(task.steps.select_related("by", "owner").order_by("number").values_list("role", "owner")) == [
        ("Logistique", None),
        ("Secours", to.pk),
    ]


def test_a_task_always_has_an_owner() -> None:
    place = contributions.commune()
    owned = tasks_factories.task(place, owner=accounts.user())
    with pytest.raises(NotAllowedError):
        actions.assign_task(task=owned, by=accounts.coordinator(place), to=None)
    with pytest.raises(NotAllowedError):
        tasks_factories.task(place, role="")
    with pytest.raises(NotAllowedError):
        tasks_factories.task(place, title=" ")


def test_a_form_sent_twice_makes_one_task() -> None:
    key = uuid.uuid4()
    assert tasks_factories.task(form_key=key) == tasks_factories.task(form_key=key)
    assert (Task.objects.count(), Step.objects.count()) == (1, 1)


def test_only_a_coordinator_makes_a_task() -> None:
    place = contributions.commune()
    assert tasks_factories.task(place, by=accounts.coordinator(place)).created_by is not None
    with pytest.raises(ForbiddenError):
        tasks_factories.task(place, by=accounts.referent(place))


ALLOWED = {
    "owner": {"begin", "finish", "drop", "give", "take"},
    "coordinator": {"begin", "finish", "drop", "give", "take"},
    "member": {"begin", "finish", "take"},
    "blind": set(),
    "elsewhere": set(),
    "stranger": set(),
}


def people(task: Task) -> dict[str, User]:
    assert task.owner is not None
    oullins = contributions.commune("Oullins")
    return {
        "owner": task.owner,
        "coordinator": accounts.coordinator(task.territory),
        "member": accounts.referent(task.territory),
        "blind": accounts.referent(task.territory, rights=frozenset()),
        "elsewhere": accounts.coordinator(oullins, rights=frozenset({Right.SEE})),
        "stranger": accounts.stranger(),
    }


@pytest.mark.parametrize("who", ALLOWED)
def test_who_may_do_what(who: str) -> None:
    done = set()
    for name, act in ACTS.items():
        task = tasks_factories.task(role="Logistique", owner=accounts.user())
        try:
            act(task, people(task)[who])
        except ForbiddenError:
            continue
        done.add(name)
    assert done == ALLOWED[who]


def test_members_cannot_tick_a_task_assigned_to_one_person() -> None:
    task = tasks_factories.task(owner=accounts.user())
    with pytest.raises(ForbiddenError):
        actions.finish_task(task=task, by=accounts.referent(task.territory))


def test_another_package_provides_who_fills_a_role(monkeypatch: pytest.MonkeyPatch) -> None:
    task, neighbour = tasks_factories.task(), accounts.stranger()
    monkeypatch.setattr(registry, "ROLE_CHECKS", [lambda row, user: user == neighbour])
    assert actions.finish_task(task=task, by=neighbour).status == TaskStatus.DONE


@pytest.mark.parametrize(
    "sql", ["UPDATE tasks_step SET note = 'autre'", "UPDATE tasks_step SET number = 9", "DELETE FROM tasks_step"]
)
def test_the_database_refuses_to_change_or_delete_a_step(sql: str) -> None:
    tasks_factories.task()
    with pytest.raises(DatabaseError, match="never changed or deleted"), transaction.atomic():
        connection.cursor().execute(sql)


BROKEN: dict[str, dict[str, Any]] = {
    "task_standing_known": {"status": "lost", "ended_at": clock.now()},
    "task_titled": {"title": ""},
    "task_owned": {"role": ""},
    "task_ended_dated": {"status": TaskStatus.DONE},
    "task_dropped_reasoned": {"status": TaskStatus.DROPPED, "ended_at": clock.now()},
}


@pytest.mark.parametrize("name", BROKEN)
def test_the_database_refuses_a_task_that_contradicts_itself(name: str) -> None:
    task = tasks_factories.task()
    with pytest.raises(IntegrityError, match=name), transaction.atomic():
        Task.objects.filter(pk=task.pk).update(**BROKEN[name])


@pytest.mark.parametrize(("number", "target"), [(1, "done"), (2, "lost")])
def test_the_database_refuses_a_step_twice_or_unknown(number: int, target: str) -> None:
    task = tasks_factories.task()
    with pytest.raises(IntegrityError), transaction.atomic():
        Step.objects.create(task=task, number=number, target=target, at=clock.now())


def test_two_people_tick_at_once_and_one_step_is_written(transactional_db: None) -> None:
    task = tasks_factories.task()
    both = [accounts.referent(task.territory) for _ in range(2)]
    results = run_concurrently(*[lambda user=user: actions.finish_task(task=task, by=user) for user in both])
    assert [type(result) for result in results] == [Task, Task]
    assert [row.ended_by for row in results] == [Task.objects.get().ended_by] * 2
    assert list_history(task) == [("", "to_do", ""), ("to_do", "done", "")]


def test_when_a_tick_and_a_drop_race_the_second_gets_an_error(transactional_db: None) -> None:
    task = tasks_factories.task()
    user = accounts.coordinator(task.territory)
    results = run_concurrently(
        lambda: actions.finish_task(task=task, by=user),
        lambda: actions.drop_task(task=task, by=user, reason="Trop tard."),
    )
    assert sorted(type(result).__name__ for result in results) == ["NotAllowedError", "Task"]
    assert len(list_history(task)) == 2


def test_a_form_sent_twice_at_once_makes_one_task(transactional_db: None) -> None:
    key, place = uuid.uuid4(), contributions.commune()
    results = run_concurrently(*[lambda: tasks_factories.task(place, title="Ouvrir la salle", form_key=key)] * 3)
    assert {result.pk for result in results} == {Task.objects.get().pk}


def test_lists_take_few_queries_whatever_their_length(django_assert_num_queries: Any) -> None:
    place, user = contributions.commune(), accounts.user()
    for _ in range(3):
        tasks_factories.task(place, owner=user, due_at=clock.now() + timedelta(hours=1))
    with django_assert_num_queries(1):
        assert len({task.territory.name + str(task.owner) for task in queries.list_user_tasks(user)}) == 1
