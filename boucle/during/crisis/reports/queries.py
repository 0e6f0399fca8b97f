"""Queries on a room's reports: the draft, signed reports and who must act next."""

from dataclasses import dataclass
from datetime import datetime

from django.db.models import Case, Exists, OuterRef, Q, QuerySet, When

from boucle.during.crisis import queries
from boucle.during.crisis.enums import Direction, EntryKind, Priority, VerificationLevel
from boucle.during.crisis.models import Check, LogEntry, Room, Seat, SituationReport
from boucle.during.crisis.reports import privacy, sections
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import Scope, User

MAX_SUGGESTED_ENTRIES = 20


def select_reports(room: Room) -> QuerySet[SituationReport]:
    return room.reports.select_related("room__situation__territory", "written_by", "signed_by")


def find_draft(room: Room) -> SituationReport | None:
    return select_reports(room).filter(signed_at=None).first()


def find_last_signed(room: Room, before: SituationReport | None = None) -> SituationReport | None:
    signed = select_reports(room).exclude(signed_at=None)
    if before is not None and before.number is not None:
        # Compare periods as well as numbers: reports from the standby laptop may overlap those of the site.
        signed = signed.filter(number__lt=before.number, to_at__lte=before.from_at)
    return signed.order_by("-number").first()


def get_period_start(room: Room, last: SituationReport | None) -> datetime:
    return last.to_at if last else room.situation.activated_at


@dataclass(frozen=True)
class PendingStep:
    """The members who must act next on a draft: its writer, or those who may sign it.

    `is_here` is False if none of the possible signers holds a role in the room.
    """

    needs_signature: bool
    names: list[str]
    is_here: bool = True


def get_pending_step(report: SituationReport) -> PendingStep:
    if report.ready_at is None:
        return PendingStep(False, [format_member(report.room, report.written_by, report.written_at)])
    room = report.room
    writer = report.written_by
    territory_id = room.situation.territory_id
    signers = Scope.objects.filter(
        accounts_queries.match_covering(territory_id, None), accounts_queries.match_right(Right.DECIDE)
    ).exclude(user=writer)
    rows = signers.filter(user__is_active=True).order_by("user__name").values_list("user", "user__name", "user__email")
    people = {pk: name or email for pk, name, email in rows}
    seats = [seat for seat in queries.list_seats(room) if seat.user_id in people]
    if seats:
        return PendingStep(True, [f"{seat.user.name} ({seat.role})" for seat in seats])
    return PendingStep(True, list(people.values()), is_here=False)


def format_member(room: Room, user: User, at: datetime) -> str:
    """Return "Name (role)", with the role that the user held at time `at`."""
    seats = Seat.objects.filter(room=room, user=user, since__lte=at).order_by("-since")
    role = seats.filter(Q(until=None) | Q(until__gte=at)).values_list("role", flat=True).first()
    return f"{user.name} ({role})" if role else user.name


def list_suggested_entries(report: SituationReport) -> list[LogEntry]:
    """Return the log entries that were written during the report's period and are not quoted yet, oldest first.

    If there are too many, prefer decisions, urgent entries, confirmations and publications to other notes.
    """
    full_text = "\n".join(each.text for each in sections.load_texts(report).values())
    is_notable = Q(kind=EntryKind.DECISION) | Q(priority=Priority.URGENT) | Q(direction=Direction.OUT)
    later_checks = Check.objects.filter(signal=OuterRef("signal"), at__gt=OuterRef("written_at"))
    is_notable |= Q(
        ~Exists(later_checks), signal__verification_level=VerificationLevel.CONFIRMED, written_by__isnull=False
    )
    is_note = Q(written_by__isnull=False, signal=None, recipient="")
    rows = report.room.entries.filter(is_notable | is_note, written_at__gt=report.from_at, strike=None)
    rows = rows.exclude(kind=EntryKind.QUESTION, written_by=None).select_related("signal")  # reminders to staff
    for approved in (report.room.alerts, report.room.reports):  # a self-approval is logged as a decision
        rows = rows.exclude(kind=EntryKind.DECISION, reason__in=approved.values("override_reason"))
    rows = rows.order_by(Case(When(is_notable, then=0), default=1), "-number")[: MAX_SUGGESTED_ENTRIES * 5]
    found = [
        each for each in _keep_latest_per_signal(list(rows)) if not sections.is_entry_cited(each.number, full_text)
    ]
    return sorted(found[:MAX_SUGGESTED_ENTRIES], key=lambda entry: entry.number)


def _keep_latest_per_signal(entries: list[LogEntry]) -> list[LogEntry]:
    """Keep only the latest log entry about each signal (a reported event), because that entry gives the status.

    Always keep decisions and publications.
    """
    plain = LogEntry.objects.filter(signal__in={each.signal_id for each in entries} - {None}, strike=None)
    plain = plain.exclude(kind=EntryKind.DECISION).exclude(privacy.IS_PUBLICATION).select_related("signal")
    by_id = {each.pk: each for each in plain.order_by("number")}
    latest = {each.signal_id: each for each in by_id.values()}
    return list(dict.fromkeys(latest[each.signal_id] if each.pk in by_id else each for each in entries))
