"""The overview lists open items on each change, however long the log is."""

import pytest
from django.db import connection

from boucle.during.crisis.open_items import sources


@pytest.mark.django_db
@pytest.mark.skipif(connection.vendor != "sqlite", reason="PostgreSQL scans any table this small")
def test_open_log_entries_are_found_without_reading_the_whole_log():
    [source] = [each for each in sources.list_work_sources() if each.kind == "log_entry"]
    plan = source.rows.explain()
    assert "log_kind" in plan and "log_danger_asked" in plan
