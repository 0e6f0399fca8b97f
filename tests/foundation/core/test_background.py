"""Background work started by the worker."""

import threading

import pytest
from django.core.management import call_command
from django.db import transaction

from boucle.foundation.core import background, clock
from boucle.foundation.lifecycle import registry
from boucle.foundation.server.models import Heartbeat

pytestmark = pytest.mark.django_db(transaction=True)


def test_background_work_starts_on_commit_and_is_busy_until_done() -> None:
    found: list[bool] = []
    door = threading.Event()

    def work() -> None:
        found.append(Heartbeat.objects.filter(name="written").exists())
        door.wait(60)

    with transaction.atomic():
        background.start("some", work)
        Heartbeat.objects.create(name="written", at=clock.now())
        assert (found, background.is_running("some")) == ([], False)
    assert background.is_running("some")
    door.set()
    assert background.join_all() <= 1
    assert (found, background.is_running("some"), background.join_all()) == ([True], False, 0)


def test_a_rolled_back_transaction_starts_nothing() -> None:
    found: list[str] = []
    with transaction.atomic():
        background.start("undone", lambda: found.append("begun"))
        transaction.set_rollback(True)
    assert (found, background.is_running("undone"), background.join_all()) == ([], False, 0)


def test_a_single_run_worker_waits_for_its_background_work(monkeypatch: pytest.MonkeyPatch) -> None:
    done: list[str] = []
    monkeypatch.setattr(registry, "PERIODIC_TASKS", {})
    turn = registry.PeriodicTask("long", 60, lambda: background.start("long", lambda: done.append("done")))
    registry.register_periodic(turn)
    call_command("work", once=True)
    assert done == ["done"]
