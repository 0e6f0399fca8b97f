"""Record what staff, teams and residents say about a case."""

from dataclasses import dataclass, replace
from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.cases import engine, events, queries
from boucle.during.cases.actions import status
from boucle.during.cases.enums import CaseKind, CaseStatus, Instruction, StatusSource
from boucle.during.cases.models import Case, StatusUpdate
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, fast_select
from boucle.foundation.core.languages import site_language
from boucle.foundation.danger import detector


@dataclass(frozen=True, kw_only=True)
class Report:
    source: StatusSource
    status: str = ""  # empty: only a note, or nobody answered
    seen_at: datetime | None = None  # the date of the status that the author's page showed
    user: User | None = None
    team: str = ""
    place: str = ""
    note: str = ""
    details: str = ""  # kept with the note, but already understood, so they raise no alarm
    is_unanswered: bool = False
    may_wait: bool = False
    asks_visit: bool = False
    counts: dict[str, int] | None = None
    is_displaced: bool | None = None
    is_notified: bool | None = None


@transaction.atomic
@site_language()
def record(*, case: Case, report: Report) -> Case:
    """Add the report to the history, and return the case as it now is. A report is never refused.

    It is kept on the row that it was given for, and so leaves with that row if a link is undone.
    """
    row = fast_select.get_by_id(Case, case.continued_as_id or case.pk)
    root = fast_select.get_by_id(Case, row.merged_into_id) if row.merged_into_id else row
    if report.status == CaseStatus.WELL and root.is_lifted and not root.is_displaced:
        events.returning_home.send(Case, case=root, user=report.user)
    report = _keep_site_counts(root, replace(report, seen_at=_find_seen_at(root, report)))
    report = _read_as_notified(root, report)
    updates = build_updates(row, root, report)
    is_alarming = len(updates) > 1
    [saved] = status.add_updates(updates)
    if saved.taken_until and (saved.status != root.status or saved.status not in engine.GRAVE):
        Case.objects.filter(queries.match_group(root)).update(taken_by=None, taken_until=None)
    events.reported.send(Case, case=saved, former_status=root.status, report=report, is_alarming=is_alarming)
    return saved


@site_language()
def build_updates(row: Case, root: Case, report: Report) -> list[StatusUpdate]:
    """Return the report's unsaved update, followed by a call for help if its note is alarming."""
    values = dict(vars(report))
    now = clock.acted_at()
    values["note"] = f"{report.note} {values.pop('details')}".strip()
    updates = [StatusUpdate(case=row, at=now, **values)]
    if _is_alarming(root, report):
        note = _("Set automatically, because this note may describe a danger.")
        who = {"source": report.source, "user": report.user, "team": report.team}
        updates.append(StatusUpdate(case=row, at=now, status=CaseStatus.HELP, note=note, **who))
    return updates


def _find_seen_at(case: Case, report: Report) -> datetime | None:
    """Return the date of the status that the report may replace, even if that one is graver."""
    if case.counts and case.counts["missing"] and report.counts is None:
        return None  # only new counts say that a site's missing people were found
    if not report.team or case.status_at is None:
        return report.seen_at
    # A team that corrects its own mark knows it, even on a page that could not be reloaded since.
    if case.updates.filter(team=report.team, at=case.status_at, status=case.status).exists():
        return case.status_at
    return None if case.status in ("missing", *engine.CASUALTIES) else report.seen_at  # an empty house ends neither


def _keep_site_counts(case: Case, report: Report) -> Report:
    """Neither a team that finds a site empty, nor its reopening, says where the people who never left it are."""
    is_short = case.kind == CaseKind.SITE and case.counts and case.counts["left"] < case.headcount
    if not is_short or report.counts is not None:
        return report
    if report.team and report.status in engine.OUT:
        note = _("The team found the site empty: check its counts.")
    elif case.instruction == Instruction.CHECK and report.status in engine.SAFE:
        note = _("Some of this site’s people are still not accounted for: correct its counts.")
    else:
        return report
    return replace(report, status="", details=f"{report.details} {note}".strip())


def _read_as_notified(case: Case, report: Report) -> Report:
    """After the return, "warned" says that they were told of it, which does not undo what is known of them."""
    if not case.is_lifted or report.status != CaseStatus.WARNED or case.status == CaseStatus.TO_WARN:
        return report
    is_confirmed = case.status in engine.OUT and case.source != StatusSource.SHELTER and not case.counts
    if is_confirmed:
        return replace(report, status=case.status, place=report.place or case.place, is_notified=True)
    return replace(report, status="", is_notified=True)


def _is_alarming(case: Case, report: Report) -> bool:
    """Whoever ends an emergency has read it, and may well repeat its words in their note."""
    if report.is_displaced and case.evacuated >= case.headcount > 0:  # it is about a house that they have left
        return detector.is_plain_danger(report.note)
    if report.source == StatusSource.SELF and report.status in (CaseStatus.TRANSPORT, CaseStatus.REFUSES):
        is_emergency = report.status == CaseStatus.TRANSPORT and not report.may_wait
        check = detector.is_plain_danger if is_emergency else detector.may_be_in_danger
        return bool(report.note) and check(report.note)
    is_judged = report.status in engine.GRAVITY or (case.status in engine.GRAVE and report.seen_at == case.status_at)
    return bool(report.note) and not is_judged and detector.may_be_in_danger(report.note)


@transaction.atomic
def record_counts(*, site: Case, expected: int, counts: dict[str, int], user: User, seen_at: datetime | None) -> Case:
    Case.objects.filter(queries.match_group(site), kind=CaseKind.SITE).update(size=expected, is_size_unknown=False)
    # A site that needs a coach still needs it until everybody has left.
    waiting = site.status if site.status in ("help", "transport", "refuses") else CaseStatus.WARNED
    new = engine.get_site_status(expected, counts, waiting)
    return record(
        case=site, report=Report(source=StatusSource.STAFF, status=new, counts=counts, user=user, seen_at=seen_at)
    )
