"""The overview lists open items on each change, however long the log is."""

import pytest
from django.db import connection

from boucle.during.crisis.open_items import queries, sources


@pytest.mark.django_db
@pytest.mark.skipif(connection.vendor != "sqlite", reason="PostgreSQL scans any table this small")
def test_open_log_entries_are_found_without_reading_the_whole_log():
    [source] = [each for each in sources.list_work_sources() if each.kind == "log_entry"]
    plan = source.rows.explain()
    assert "log_kind" in plan and "log_danger_asked" in plan


def test_no_two_sources_share_a_kind_so_that_an_empty_table_hides_only_its_own(db):
    kinds = [source.kind for provider in queries._list_providers() for source in provider()]
    assert len(kinds) == len(set(kinds))
