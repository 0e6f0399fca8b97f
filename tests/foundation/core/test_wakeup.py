"""The worker notices SQLite's commits."""

import pytest
from django.db import connection

from boucle.foundation.core import wakeup


@pytest.mark.only_on("sqlite", reason="PostgreSQL notifies after the commit")
def test_the_worker_looks_again_while_a_written_commit_waits_for_the_disk(tmp_path, monkeypatch):
    monkeypatch.setitem(connection.settings_dict, "NAME", tmp_path / "db")
    monkeypatch.setattr(wakeup, "MAX_SYNC_SECONDS", 600)
    listener = wakeup.CommitListener()
    assert not listener.wait(0)
    (tmp_path / "db-wal").write_bytes(b"frame")
    assert [listener.wait(0), listener.wait(0)] == [True, True]
    monkeypatch.setattr(wakeup, "MAX_SYNC_SECONDS", 0)
    assert not listener.wait(0)
