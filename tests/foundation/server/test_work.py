"""The worker loop."""

import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.core.management import call_command
from django.db import OperationalError

from boucle.foundation.core import clock, wakeup
from boucle.foundation.lifecycle import registry
from boucle.foundation.server.actions import scheduler
from boucle.foundation.server.models import Heartbeat
from boucle.foundation.server.queries import diagnostics
from boucle.foundation.server.worker import Worker, WorkerThread

pytestmark = pytest.mark.django_db


@pytest.fixture
def rounds(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Periodic tasks that record their runs."""
    done: list[str] = []
    monkeypatch.setattr(registry, "PERIODIC_TASKS", {})
    registry.register_periodic(registry.PeriodicTask("bells", 60, lambda: done.append("bells")))
    return done


def test_a_periodic_task_runs_once_per_interval(rounds: list[str]) -> None:
    scheduler.run_cycle()
    scheduler.run_cycle()
    assert rounds == ["bells"]
    Heartbeat.objects.filter(name="bells").update(at=clock.now() - timedelta(seconds=61))
    scheduler.run_cycle()
    assert rounds == ["bells", "bells"]


def test_a_worker_with_an_untrusted_clock_pauses(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(registry, "PERIODIC_TASKS", {})
    monkeypatch.setattr(scheduler, "pending_polls", {"votes"})
    monkeypatch.setattr(scheduler, "not_before", {"votes": 0.0})
    registry.register_periodic(registry.PeriodicTask("votes", 20, lambda: None, is_irreversible=True))
    Heartbeat.objects.create(name="clock", at=clock.now() - timedelta(days=2))
    scheduler.run_cycle()
    assert scheduler.compute_sleep() > 10


def test_a_poll_that_is_not_due_wakes_the_worker_only_after_a_change(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(registry, "PERIODIC_TASKS", {})
    monkeypatch.setattr(scheduler, "pending_polls", set())
    monkeypatch.setattr(scheduler, "not_before", {})
    monkeypatch.setattr(wakeup, "get_data_version", lambda: (0, 1))
    registry.register_periodic(registry.PeriodicTask("bells", 5, lambda: None))
    scheduler.run_cycle()
    scheduler.run_cycle()
    assert scheduler.compute_sleep() == scheduler.MAX_SLEEP_SECONDS
    monkeypatch.setattr(wakeup, "get_data_version", lambda: (0, 2))
    scheduler.run_cycle()
    assert scheduler.compute_sleep() <= 5


@pytest.mark.parametrize(("took", "rest"), [(0.5, 2), (60, scheduler.MAX_TASK_REST_SECONDS)])
def test_work_that_can_wait_rests_in_proportion(monkeypatch: pytest.MonkeyPatch, took: float, rest: float) -> None:
    spent: list[float] = []
    task = registry.PeriodicTask("bells", 1, lambda: spent.append(took) or 1, rest_factor=4)
    monkeypatch.setattr(scheduler, "time", SimpleNamespace(monotonic=lambda: sum(spent), sleep=spent.append))
    monkeypatch.setattr(registry, "PERIODIC_TASKS", {task.name: task})
    monkeypatch.setattr(scheduler, "pending_polls", set())
    monkeypatch.setattr(scheduler, "not_before", {})
    scheduler.run_cycle()
    assert scheduler.compute_sleep() == rest
    scheduler.run_threaded_task(task)
    assert spent == [took, took, rest]


def test_urls_are_loaded_before_a_transaction_needs_them() -> None:
    code = """
import sys, django
django.setup()
from django.core.management import call_command
from django.urls import reverse
from boucle.foundation.server.actions import scheduler
def turn():
    before = len(sys.modules)
    reverse("moderation:dashboard", args=["tulle"])
    print(len(sys.modules) - before, *{"sklearn", "scipy.stats", "scipy.spatial"} & set(sys.modules))
scheduler.run_cycle = turn
call_command("work", once=True)
"""
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    added, *slow_imports = done.stdout.split()
    assert int(added) < 10
    assert slow_imports == [], "these would delay every start"


def test_a_failing_periodic_task_does_not_stop_the_others(monkeypatch: pytest.MonkeyPatch) -> None:
    done: list[str] = []

    def fail() -> None:
        raise RuntimeError("broken")

    monkeypatch.setattr(registry, "PERIODIC_TASKS", {})
    registry.register_periodic(registry.PeriodicTask("broken", 60, fail))
    registry.register_periodic(registry.PeriodicTask("sound", 60, lambda: done.append("sound")))
    scheduler.run_cycle()
    assert done == ["sound"]


def test_the_worker_records_a_heartbeat() -> None:
    started = clock.now()
    scheduler.run_cycle()
    assert Heartbeat.objects.get(name=scheduler.WORKER_HEARTBEAT).at >= started


def test_the_worker_purges_expired_personal_data() -> None:
    assert registry.PERIODIC_TASKS["contacts purge"].seconds == 24 * 60 * 60


def test_a_periodic_task_timestamped_by_a_wrong_clock_still_runs(rounds: list[str]) -> None:
    with clock.freeze(clock.now() + timedelta(days=1500)):
        scheduler.run_cycle()
    assert rounds == ["bells"]
    scheduler.run_cycle()
    assert rounds == ["bells", "bells"]


def test_after_a_clock_jump_nothing_irreversible_runs_until_it_is_confirmed(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    done: list[str] = []
    monkeypatch.setattr(registry, "PERIODIC_TASKS", {})
    registry.register_periodic(registry.PeriodicTask("purge", 3600, lambda: done.append("purge"), is_irreversible=True))
    registry.register_periodic(registry.PeriodicTask("climb", 3600, lambda: done.append("climb")))
    scheduler.run_cycle()
    for days in (1, 1500):
        done.clear()
        with clock.freeze(clock.now() + timedelta(days=days)):
            scheduler.run_cycle()
            assert done == ["climb"]
            assert "boucle clock --right" in diagnostics.diagnose_clock().remedy
    done.clear()
    with clock.freeze(clock.now() + timedelta(hours=2)):
        scheduler.run_cycle()
        assert sorted(done) == ["climb", "purge"]
        assert diagnostics.diagnose_clock().level == "ok"
    with clock.freeze(clock.now() + timedelta(days=3)):
        call_command("clock", right=True)
        scheduler.run_cycle()
        assert done.count("purge") == 2


def test_date_based_deletion_archiving_and_closing_wait_for_a_trusted_clock() -> None:
    held = {"contacts purge", "initiatives purge", "reviews", "rounds", "names of draws", "library drafts"}
    assert {name for name, periodic in registry.PERIODIC_TASKS.items() if periodic.is_irreversible} >= held


@pytest.fixture
def worker(monkeypatch: pytest.MonkeyPatch, transactional_db: None) -> Iterator[Callable[..., Worker]]:
    """Start a worker on a thread, with only these periodic tasks."""
    monkeypatch.setattr(registry, "PERIODIC_TASKS", {})
    monkeypatch.setattr(registry, "JOBS", {})
    running: list[tuple[Worker, threading.Thread]] = []

    def start(*rounds: registry.PeriodicTask) -> Worker:
        for periodic in rounds:
            registry.register_periodic(periodic)
        started = Worker()
        thread = threading.Thread(target=started.run)
        running.append((started, thread))
        thread.start()
        return started

    yield start
    for started, thread in running:
        started.is_stopping.set()
        thread.join()


def wait_for(is_true: Callable[[], object], seconds: float = 20) -> None:
    end = time.monotonic() + seconds
    while not is_true():
        assert time.monotonic() < end
        time.sleep(0.02)


def test_a_commit_wakes_the_worker_and_emails_do_not_wait_for_periodic_tasks(worker, monkeypatch) -> None:
    monkeypatch.setattr(scheduler, "MAX_SLEEP_SECONDS", 3600)
    door, seen = threading.Event(), list[int]()

    def look() -> None:
        seen.append(Heartbeat.objects.filter(name="written").count())

    worker(
        registry.PeriodicTask("long", 1, lambda: door.wait(30)), registry.PeriodicTask("letters", 1, look, threads=1)
    )
    wait_for(lambda: seen)
    Heartbeat.objects.create(name="written", at=clock.now())
    wakeup.wake_workers()
    wait_for(lambda: 1 in seen)
    door.set()


def test_the_worker_is_not_woken_by_what_it_writes_itself(
    worker: Callable[..., Worker], monkeypatch: pytest.MonkeyPatch
) -> None:
    turns: list[int] = []

    def note() -> int:
        turns.append(Heartbeat.objects.update_or_create(name="turn", defaults={"at": clock.now()})[0].pk)
        return 0

    monkeypatch.setattr(scheduler, "run_main_cycle", note)
    worker()
    wait_for(lambda: turns)
    time.sleep(3 * wakeup.POLL_INTERVAL_SECONDS)
    assert len(turns) == 1
    Heartbeat.objects.create(name="written", at=clock.now())
    wakeup.wake_workers()
    wait_for(lambda: len(turns) >= 2)  # on PostgreSQL, it looks twice


def test_the_worker_survives_database_errors(worker: Callable[..., Worker]) -> None:
    tries: list[str] = []

    def fails_twice() -> None:
        tries.append("try")
        if len(tries) <= 2:
            raise OperationalError("database or disk is full")

    worker(registry.PeriodicTask("letters", 1, fails_twice, threads=1))
    wait_for(lambda: len(tries) > 2)


@pytest.mark.parametrize(("is_urgent", "longest"), [(True, 0.5), (False, 3)])
def test_a_thread_rests_when_commits_keep_waking_it_for_nothing(monkeypatch, is_urgent: bool, longest: float) -> None:
    thread, rests = WorkerThread("idle", lambda: 0, lambda: 30, threading.Event(), is_urgent=is_urgent), []
    monkeypatch.setattr(thread.is_stopping, "wait", rests.append)
    for seconds in [30] * 20 + [0.2]:
        thread.is_woken.set()
        thread.sleep_until_change(seconds, (0, 0))
    assert (rests[0], max(rests), rests[-1]) == (0, longest, 0.2)  # never beyond its own next work
