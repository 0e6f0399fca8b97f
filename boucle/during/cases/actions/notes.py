"""Answer the notes that await a person: a resident's words, and those that the danger detector flags."""

from collections.abc import Collection
from dataclasses import replace

from django.db import transaction

from boucle.during.cases import events, queries
from boucle.during.cases.actions import reports, status
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseStatus
from boucle.during.cases.models import Case, StatusUpdate
from boucle.foundation.core.languages import site_gettext


@transaction.atomic
def answer(*, case: Case, note_id: int, is_danger: bool, author: Report) -> None:
    """Mark a note as read. If its reader sees a danger in it, the case is to rescue on their word."""
    events.list_changing.send(Case, situation=case.situation)
    was_unread = mark_read(case=case, note_ids=[note_id])
    if is_danger and Case.objects.get(pk=case.pk).status != CaseStatus.HELP:
        reports.record(case=case, report=replace(author, status=CaseStatus.HELP))
    elif was_unread and author.user:
        reports.record(case=case, report=replace(author, details=site_gettext("Note read.")))


def mark_read(*, case: Case, note_ids: Collection[int]) -> int:
    """Mark these notes of a case as read, and return how many were not."""
    count = queries.select_unread_notes(case).filter(pk__in=note_ids).update(is_unread=False) if note_ids else 0
    if count:
        status.announce(case.situation_id)
    return count


def flag(*, note_id: int) -> None:
    """Make an unread note a possible danger, because the optional danger model fears for somebody in it."""
    unread = StatusUpdate.objects.filter(pk=note_id, is_unread=True)
    if unread.update(is_flagged=True):
        status.announce(*unread.values_list("case__situation", flat=True))
