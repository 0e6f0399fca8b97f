"""Helpers that `test_report_citations.py` shares with other tests."""

from boucle.during.crisis.reports import queries
from boucle.during.crisis.reports.actions import drafts


def quote_all(crew):
    report = drafts.get_or_create_draft(room=crew.room, user=crew.phone)
    lines = [entry.number for entry in queries.list_suggested_entries(report)]
    drafts.update_draft(report=report, user=crew.phone, draft=drafts.ReportDraft(lines=lines, is_ready=True))
    return report
