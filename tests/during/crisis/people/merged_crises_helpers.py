"""Helpers that `test_merged_crises.py` shares with other tests."""

from boucle.standby.journals.actions import reconcile, repair, rows


def hand_back(*journal, since=None):
    merged = rows.Merge({})
    assert merged.apply_all(journal) == []
    repair.repair_derived_data(merged)
    reconcile.reconcile(merged, since)
