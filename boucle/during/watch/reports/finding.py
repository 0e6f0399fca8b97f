"""Reports of a room: the one that is being written, those that are signed, and who is awaited."""

from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from django.db.models import Q, QuerySet

from boucle.during.watch import queries
from boucle.during.watch.enums import EntryKind, Priority
from boucle.during.watch.models import LogEntry, Room, Seat, SituationReport
from boucle.during.watch.reports import sections
from boucle.foundation.accounts import queries as accounts
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import Scope, User

MOST_LINES = 20


def select_reports(room: Room) -> QuerySet[SituationReport]:
    """With who wrote and signed them, the newest first."""
    return room.reports.select_related("room__situation__territory", "written_by", "signed_by")


def find_report(room: Room, uid: UUID) -> SituationReport | None:
    return select_reports(room).filter(uid=uid).first()


def find_draft(room: Room) -> SituationReport | None:
    return select_reports(room).filter(signed_at=None).first()


def find_last(room: Room, before: SituationReport | None = None) -> SituationReport | None:
    """The latest that is signed; `before`: the one that it follows."""
    signed = select_reports(room).exclude(signed_at=None)
    if before is not None and before.number is not None:
        signed = signed.filter(number__lt=before.number)
    return signed.order_by("-number").first()


def find_start(room: Room, last: SituationReport | None) -> datetime:
    """From when on the next report tells what happened."""
    return last.to_at if last else room.situation.activated_at


@dataclass(frozen=True)
class Awaited:
    """Who comes next: somebody who writes, or those who may sign. `is_here`: they sit in the room."""

    is_to_sign: bool
    names: list[str]
    is_here: bool = True


def find_awaited(report: SituationReport) -> Awaited:
    """Of a report that is not signed yet."""
    if report.ready_at is None:
        return Awaited(False, [name_member(report.room, report.written_by, report.written_at)])
    room, writer = report.room, report.written_by
    here = room.situation.territory_id
    able = Scope.objects.filter(accounts.covering(here, None), accounts.having(Right.DECIDE)).exclude(user=writer)
    rows = able.filter(user__is_active=True).order_by("user__name").values_list("user", "user__name", "user__email")
    people = {pk: name or email for pk, name, email in rows}
    seats = [seat for seat in queries.list_seats(room) if seat.user_id in people]
    if seats:
        return Awaited(True, [f"{seat.user.name} ({seat.role})" for seat in seats])
    return Awaited(True, list(people.values()), is_here=False)


def name_member(room: Room, user: User, at: datetime) -> str:
    """With what they did in the room at that moment."""
    seats = Seat.objects.filter(room=room, user=user, since__lte=at).order_by("-since")
    role = seats.filter(Q(until=None) | Q(until__gte=at)).values_list("role", flat=True).first()
    return f"{user.name} ({role})" if role else user.name


def list_offered_lines(report: SituationReport) -> list[LogEntry]:
    """Decisions and urgent lines of its hours that are in none of its sentences yet, the first ones first."""
    said = "\n".join(each.text for each in sections.read_sentences(report).values())
    told = Q(kind=EntryKind.DECISION) | Q(priority=Priority.URGENT)
    found = report.room.entries.filter(told, written_at__gt=report.from_at, strike=None).order_by("number")
    return [entry for entry in found[: MOST_LINES * 5] if not sections.is_line_named(entry.number, said)][:MOST_LINES]
