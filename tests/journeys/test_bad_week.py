"""A bad week in half a minute: people write while mail hangs, refuses and is slow, and while the worker is killed."""

from pathlib import Path

import pytest

from benchmarks import bad_week
from tests.journeys import servers

pytestmark = [pytest.mark.django_db, pytest.mark.exhaustive]


def test_acknowledged_writes_are_stored_and_every_email_arrives(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(bad_week, "WRITE_INTERVAL_SECONDS", 1.0)
    monkeypatch.setattr(
        bad_week, "MAX_WRITE_SECONDS", 10.0
    )  # a machine that runs the whole suite; mail hangs for longer
    monkeypatch.setattr(bad_week, "MIN_HANG_SECONDS", 12.0)
    with servers.own_database(tmp_path) as environment:
        key = servers.small_commune(environment)
        assert bad_week.run_faults(environment, key, 2, (bad_week.disrupt_mail, bad_week.kill_worker)) == []
