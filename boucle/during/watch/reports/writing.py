"""A report is begun from the last one, written by whoever is there, and offered for its signature."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.watch import actions, rules
from boucle.during.watch.alerts import approvers
from boucle.during.watch.enums import CapCertainty, CapSeverity
from boucle.during.watch.models import Room, SituationReport
from boucle.during.watch.reports import engine, figures, finding, sections
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as texts
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.live import actions as live

FIVE_MINUTES = timedelta(minutes=5)


@dataclass(frozen=True)
class Typed:
    """What a form brings back for one section. `base`: digest of the text that it was opened with."""

    text: str
    base: str
    is_read: bool = False  # what was taken over is still true


@dataclass(frozen=True)
class ReportDraft:
    texts: Mapping[str, Typed] = field(default_factory=dict)  # by name of section
    severity: CapSeverity = CapSeverity.UNKNOWN
    confidence: CapCertainty = CapCertainty.UNKNOWN
    next_at: datetime | None = None
    lines: Collection[int] = ()  # of the log, to take over
    is_ready: bool = False  # the words are there: it awaits its signature


@transaction.atomic
def begin_report(*, room: Room, user: User) -> SituationReport:
    """The one that is being written already, if there is one: pressed twice, it is one report."""
    rules.check_enter(room, user)
    locked = actions.lock_room(room)
    check_open(locked)
    there = finding.find_draft(locked)
    if there is not None:
        return there
    last, now = finding.find_last(locked), clock.now()
    since = finding.find_start(locked, last)
    report = SituationReport.objects.create(
        room=locked,
        from_at=since,
        to_at=now,
        figures=figures.store_figures(figures.count_figures(locked, user, since, now)),
        sentences=sections.store_sentences(sections.carry_sentences(last)) if last else {},
        severity=last.severity if last else CapSeverity.UNKNOWN,
        confidence=last.confidence if last else CapCertainty.UNKNOWN,
        next_at=expect_next(last, now),
        written_by=user,
        written_at=now,
    )
    tell_room(report)
    return report


def expect_next(last: SituationReport | None, now: datetime) -> datetime | None:
    """After as long as the last one announced, on a round minute."""
    if last is None or last.next_at is None or last.signed_at is None or last.next_at <= last.signed_at:
        return None
    moment = now + (last.next_at - last.signed_at) + FIVE_MINUTES / 2
    return moment.replace(minute=moment.minute // 5 * 5, second=0, microsecond=0)


@transaction.atomic
def write_report(*, report: SituationReport, user: User, draft: ReportDraft) -> list[str]:
    """Gives the names of the sections where somebody else wrote at the same moment: both texts stand there."""
    locked = lock_draft(report, user)
    sentences, joined = sections.read_sentences(locked), []
    for name, typed in draft.texts.items():
        there = sentences[name]
        text, is_joined = engine.settle_text(typed.base, texts.clean(typed.text), there.text)
        sentences[name] = sections.change_sentences(there, text, user=user.pk, is_read=typed.is_read)
        joined += [name] if is_joined else []
    for entry in locked.room.entries.filter(number__in=draft.lines, strike=None).order_by("number"):
        name = sections.find_place(entry)
        there = sentences[name]
        if not sections.is_line_named(entry.number, there.text):
            text = f"{there.text}\n{sections.quote_line(entry)}".strip()
            sentences[name] = sections.change_sentences(there, text, user=user.pk, is_read=False)
    if long := [name for name, each in sentences.items() if len(each.text) > sections.LONGEST]:
        title = sections.BY_NAME[long[0]].title
        raise NotPossible(_("“%(title)s” becomes too long: shorten it first.") % {"title": title})
    now = clock.now()
    locked.sentences = sections.store_sentences(sentences)
    locked.severity, locked.confidence, locked.next_at = draft.severity, draft.confidence, draft.next_at
    locked.written_by_id = sections.find_main_writer(sentences, user.pk)
    locked.written_at, locked.ready_at = now, now if draft.is_ready else None
    save_draft(locked)
    if draft.is_ready:
        request_signature(locked)
    return joined


def request_signature(report: SituationReport) -> None:
    approvers.notify_approvers(
        room=report.room,
        uid=report.uid,
        writer_id=report.written_by_id,
        subject=_("Situation report awaiting your signature"),
        path=reverse("watch:report", args=[report.room_id, report.uid]),
    )


@transaction.atomic
def take_figures(*, report: SituationReport, user: User) -> SituationReport:
    """Counts them again, up to now; the sentences stay."""
    locked = lock_draft(report, user)
    locked.to_at = clock.now()
    locked.figures = figures.store_figures(figures.count_figures(locked.room, user, locked.from_at, locked.to_at))
    save_draft(locked)
    return locked


def lock_draft(report: SituationReport, user: User) -> SituationReport:
    """As it is by now, held until the transaction ends. Raises NotPossible for a report that is signed."""
    rules.check_enter(report.room, user)
    room = actions.lock_room(report.room)
    check_open(room)
    locked = finding.select_reports(room).get(pk=report.pk)
    if locked.signed_at is not None:
        raise NotPossible(
            _("This report is signed: it changes no more. Say what was wrong in the next one; your words are below.")
        )
    locked.room = room
    return locked


def check_open(room: Room) -> None:
    if room.situation.is_closed:
        raise NotPossible(_("This situation is closed: its reports stay as they are."))


def save_draft(report: SituationReport) -> None:
    report.version += 1
    report.save()
    tell_room(report)


def tell_room(report: SituationReport) -> None:
    """Open pages learn that somebody wrote, or that they are awaited."""
    state = "signed" if report.signed_at else "ready" if report.ready_at else "writing"
    live.tell_channel(
        report.room.channel,
        what="report",
        uid=str(report.uid),
        number=report.number,
        state=state,
        version=report.version,
    )
