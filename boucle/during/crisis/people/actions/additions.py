"""Add to the list what a member types about somebody whom they may have picked from it."""

from dataclasses import replace
from uuid import UUID

from django.db import transaction

from boucle.during.cases.actions import links, picks, reports
from boucle.during.cases.enums import CaseKind, CaseStatus
from boucle.during.cases.models import Case
from boucle.during.crisis.people.actions import new_cases
from boucle.during.crisis.shelters.queries import select_offered
from boucle.foundation.situations.models import Situation


@transaction.atomic
def add_entry(
    *, situation: Situation, draft: new_cases.CaseDraft, report: reports.Report, form_key: UUID, pick: picks.Pick
) -> Case:
    """Return the case to open. News of fewer people than the picked case has stays apart, as it is not true of all."""
    picked = select_offered(situation, is_by_link=False).filter(pk=pick.case_id or 0).first()
    news = "" if report.status == CaseStatus.TO_WARN else report.status  # the form's default says nothing
    if picked is None or (news and draft.size < picked.headcount):
        row = new_cases.add_case(situation=situation, draft=draft, report=report, form_key=form_key)
        picks.drop_answered_questions(row, pick)
        return row
    household = replace(draft, kind=CaseKind.HOUSEHOLD)  # linked persons would be added up
    note = replace(report, status="", place="")
    row = new_cases.add_case(situation=situation, draft=household, report=note, form_key=form_key)
    case = links.link(case=row, other=picked)
    if news:
        reports.record(case=row, report=replace(report, note="", seen_at=pick.seen_at))
    return case
