"""What saves PostgreSQL work in a rush: prepared inserts and fewer notifications."""

import math
from contextlib import closing

import pytest
from django.db import connection

from boucle.foundation.core import actions, wakeup
from boucle.foundation.live.models import Channel

pytestmark = [
    pytest.mark.django_db(transaction=True),
    pytest.mark.only_on("postgresql", reason="SQLite has no NOTIFY or server-side statements"),
]


@pytest.mark.parametrize("is_pooled", [False, True])
def test_inserts_are_prepared_except_behind_a_pooler(is_pooled, monkeypatch):
    connection.close()
    connection.connect()
    monkeypatch.setitem(connection.settings_dict, "DISABLE_SERVER_SIDE_CURSORS", is_pooled)
    for number in range(5):
        actions.insert(Channel(name=f"l'été %s $1 {number}"))
        assert Channel.objects.filter(name=f"l'été %s $1 {number}").exists()
    with connection.cursor() as cursor:
        found = cursor.execute("SELECT left(statement, 6) FROM pg_prepared_statements").fetchall()
    assert found == ([] if is_pooled else [("INSERT",)])


def test_the_worker_looks_again_for_commits_that_sent_no_notification(monkeypatch, django_assert_num_queries):
    monkeypatch.setattr(wakeup, "_notified_at", -math.inf)
    with closing(wakeup.CommitListener()) as listener:
        assert not listener.wait(0)
        with monkeypatch.context() as patch, django_assert_num_queries(1):
            patch.setattr(wakeup, "POLL_INTERVAL_SECONDS", 600)
            for _ in range(3):
                wakeup.wake_workers()
        assert [listener.wait(10), listener.wait(0), listener.wait(0)] == [True, True, False]
