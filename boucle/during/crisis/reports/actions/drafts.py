"""Create a draft situation report from the previous report, edit it and submit it for signature."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Any

from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.crisis import actions, rules
from boucle.during.crisis.alerts import approvers
from boucle.during.crisis.enums import CapCertainty, CapSeverity
from boucle.during.crisis.models import Room, SituationReport
from boucle.during.crisis.reports import citations, engine, figures, queries, sections
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import actions as live_actions

FIVE_MINUTES = timedelta(minutes=5)


@dataclass(frozen=True)
class SectionEdit:
    """The submitted text of one section. `base` is the hash of the text that the form first showed."""

    text: str
    base: str
    is_read: bool = False  # True if the writer confirmed the text copied from the last report


@dataclass(frozen=True)
class ReportDraft:
    texts: Mapping[str, SectionEdit] = field(default_factory=dict)  # by section name
    severity: CapSeverity = CapSeverity.UNKNOWN
    confidence: CapCertainty = CapCertainty.UNKNOWN
    next_at: datetime | None = None
    evacuated: int | None = None
    lines: Collection[int] = ()  # numbers of log entries to quote
    is_ready: bool = False  # submit for signature


@transaction.atomic
def get_or_create_draft(*, room: Room, user: User) -> SituationReport:
    rules.check_operate(room, user)
    locked = actions.lock_room(room)
    _check_situation_open(locked)
    current = queries.find_draft(locked)
    if current is not None:
        return current
    last = queries.find_last_signed(locked)
    now = clock.now()
    since = queries.get_period_start(locked, last)
    evacuated = last.evacuated if last else None
    report = SituationReport.objects.create(
        room=locked,
        from_at=since,
        to_at=now,
        figures=figures.serialize_figures(figures.compute_figures(locked, user, since, now, evacuated)),
        evacuated=evacuated,
        sentences=serialize_marked_texts(locked, sections.carry_over_texts(last)) if last else {},
        severity=last.severity if last else CapSeverity.UNKNOWN,
        confidence=last.confidence if last else CapCertainty.UNKNOWN,
        next_at=_estimate_next_report_time(last, now),
        written_by=user,
        written_at=now,
    )
    _broadcast_report(report)
    return report


def _estimate_next_report_time(last: SituationReport | None, now: datetime) -> datetime | None:
    """Suggest a time for the next report, rounded to five minutes.

    The suggestion reuses the interval that the last report announced.
    """
    if last is None or last.next_at is None or last.signed_at is None or last.next_at <= last.signed_at:
        return None
    due_at = now + (last.next_at - last.signed_at) + FIVE_MINUTES / 2
    return due_at.replace(minute=due_at.minute // 5 * 5, second=0, microsecond=0)


@transaction.atomic
def update_draft(*, report: SituationReport, user: User, draft: ReportDraft) -> list[str]:
    """Save the edits to a draft report, and return the names of the sections that had an edit conflict.

    A section with a conflict keeps both versions of its text.
    """
    locked = lock_draft(report, user)
    section_texts = sections.load_texts(locked)
    conflicts = []
    for name, edit in draft.texts.items():
        current = section_texts[name]
        text, has_conflict = engine.merge_edit(edit.base, core_text.clean(edit.text), current.text)
        section_texts[name] = sections.apply_edit(current, text, user=user.pk, is_read=edit.is_read)
        conflicts += [name] if has_conflict else []
    for entry in locked.room.entries.filter(number__in=draft.lines, strike=None).order_by("number"):
        name = sections.choose_section(entry)
        current = section_texts[name]
        if not sections.is_entry_cited(entry.number, current.text) and (quotable := citations.get_quotable_text(entry)):
            text = f"{current.text}\n{sections.quote_entry(entry, quotable)}".strip()
            section_texts[name] = sections.apply_edit(current, text, user=user.pk, is_read=False)
    if too_long := [name for name, each in section_texts.items() if len(each.text) > sections.MAX_TEXT_LENGTH]:
        title = sections.BY_NAME[too_long[0]].title
        raise NotAllowedError(_("“%(title)s” becomes too long: shorten it first.") % {"title": title})
    now = clock.now()
    locked.sentences = serialize_marked_texts(locked.room, section_texts)
    locked.severity = draft.severity
    locked.confidence = draft.confidence
    locked.next_at = draft.next_at
    _set_evacuated(locked, draft.evacuated)
    locked.written_by_id = sections.find_main_writer(section_texts, user.pk)
    locked.written_at = now
    locked.ready_at = now if draft.is_ready else None
    save_draft(locked)
    if draft.is_ready:
        _request_signature(locked)
    return conflicts


def serialize_marked_texts(room: Room, section_texts: Mapping[str, sections.SectionText]) -> dict[str, dict[str, Any]]:
    """Serialize a report's section texts, adding a warning after each quoted log entry that is now in doubt."""
    return sections.serialize_texts(
        {name: replace(each, text=citations.mark_outdated(room, each.text)) for name, each in section_texts.items()}
    )


def _set_evacuated(report: SituationReport, count: int | None) -> None:
    if count != report.evacuated:
        figure = figures.build_evacuated_figure(report.room, count)
        others = [each for each in figures.load_figures(report) if each.name != figure.name]
        report.evacuated = count
        report.figures = figures.serialize_figures([figure, *others])


def _request_signature(report: SituationReport) -> None:
    approvers.notify_approvers(
        room=report.room,
        uid=report.uid,
        writer_id=report.written_by_id,
        subject=_("Situation report awaiting your signature"),
        path=reverse("crisis:report", args=[report.room_id, report.uid]),
    )


@transaction.atomic
def refresh_figures(*, report: SituationReport, user: User) -> SituationReport:
    """Recompute the figures up to now; the texts are unchanged."""
    locked = lock_draft(report, user)
    recount(locked, user)
    save_draft(locked)
    return locked


def recount(report: SituationReport, user: User) -> None:
    """Recompute the figures and end the report's period now. The report is not saved."""
    report.to_at = clock.now()
    computed = figures.compute_figures(report.room, user, report.from_at, report.to_at, report.evacuated)
    report.figures = figures.serialize_figures(computed)


def lock_draft(report: SituationReport, user: User) -> SituationReport:
    """Reload the draft under the room's lock. Raises NotAllowedError if it is signed."""
    rules.check_operate(report.room, user)
    room = actions.lock_room(report.room)
    _check_situation_open(room)
    locked = queries.select_reports(room).get(pk=report.pk)
    if locked.signed_at is not None:
        raise NotAllowedError(
            _(
                "This report is signed and can no longer be edited. Add a correction to the next one; your input "
                "is below."
            )
        )
    locked.room = room
    return locked


def _check_situation_open(room: Room) -> None:
    if room.situation.is_closed:
        raise NotAllowedError(_("This situation is closed: its reports can no longer be edited."))


def save_draft(report: SituationReport) -> None:
    report.version += 1
    report.save()
    _broadcast_report(report)


def _broadcast_report(report: SituationReport) -> None:
    if report.signed_at:
        state = "signed"
    elif report.ready_at:
        state = "ready"
    else:
        state = "writing"
    live_actions.broadcast(
        report.room.channel,
        what="report",
        uid=str(report.uid),
        number=report.number,
        state=state,
        version=report.version,
    )
