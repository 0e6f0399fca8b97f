"""SQLite has planner statistics, and uses the right index for selective queries."""

import pytest
from django.db import connection

from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.server.actions.statistics import refresh_statistics
from tests.factories import contributions

pytestmark = pytest.mark.django_db


@pytest.mark.skipif(connection.vendor != "sqlite", reason="PostgreSQL keeps its statistics by itself")
def test_pending_rows_are_found_through_their_index() -> None:
    for _ in range(3):
        contributions.contribution(State.PUBLISHED)
    contributions.proposed()
    refresh_statistics()
    plan = Contribution.objects.filter(state=State.PROPOSED).order_by().values("pk").explain()
    assert "contribution_proposed" in plan
