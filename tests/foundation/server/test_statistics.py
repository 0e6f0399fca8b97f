"""SQLite has planner statistics, and uses the right index for selective queries."""

import pytest
from django.db import connection

from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.server.actions.statistics import follow_growth, refresh_statistics
from boucle.foundation.server.models import Heartbeat
from tests.factories import contributions

pytestmark = pytest.mark.django_db


@pytest.mark.only_on("sqlite", reason="PostgreSQL keeps its statistics by itself")
def test_pending_rows_are_found_through_their_index() -> None:
    for _ in range(3):
        contributions.contribution(State.PUBLISHED)
    contributions.proposed()
    refresh_statistics()
    plan = Contribution.objects.filter(state=State.PROPOSED).order_by().values("pk").explain()
    assert "contribution_proposed" in plan


@pytest.mark.only_on("sqlite", reason="PostgreSQL keeps its statistics by itself")
def test_a_small_table_that_fills_up_is_analysed_again_for_every_connection() -> None:
    def read(sql):
        return connection.cursor().execute(sql).fetchone()[0]

    Heartbeat.objects.create(name="first", at=clock.now())
    refresh_statistics()
    version = read("PRAGMA schema_version")
    assert follow_growth() == 0 and read("PRAGMA schema_version") == version
    Heartbeat.objects.bulk_create(Heartbeat(name=str(number), at=clock.now()) for number in range(300))
    assert (follow_growth(), follow_growth()) == (1, 0)
    assert read(f"SELECT stat FROM sqlite_stat1 WHERE tbl = '{Heartbeat._meta.db_table}'").startswith("301")
    assert read("PRAGMA schema_version") > version
