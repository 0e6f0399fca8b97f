"""Helpers that `test_reports.py` shares with other tests."""

from boucle.during.crisis.models import SituationReport
from boucle.during.crisis.reports import engine, sections
from boucle.during.crisis.reports.actions import drafts as reports_drafts
from boucle.during.crisis.reports.actions import signatures
from boucle.during.crisis.reports.actions.drafts import ReportDraft, SectionEdit
from boucle.foundation.accounts.models import User
from tests.factories.rooms import Crew


def write(report: SituationReport, user: User, **texts: str) -> list[str]:
    """Overwrite the current text."""
    there = sections.load_texts(SituationReport.objects.get(pk=report.pk))
    typed = {name: SectionEdit(text, engine.hash_text(there[name].text)) for name, text in texts.items()}
    return reports_drafts.update_draft(report=report, user=user, draft=ReportDraft(typed, is_ready=True))


def sign(report: SituationReport, user: User) -> SituationReport:
    version = SituationReport.objects.get(pk=report.pk).version
    return signatures.sign_report(report=report, user=user, version=version)


def signed(crew: Crew, **texts: str) -> SituationReport:
    report = reports_drafts.get_or_create_draft(room=crew.room, user=crew.phone)
    write(report, crew.phone, **(texts or {"worries": "La Vesdre monte."}))
    return sign(report, crew.mayor)


def read(report: SituationReport) -> dict[str, sections.SectionText]:
    return sections.load_texts(SituationReport.objects.get(pk=report.pk))
