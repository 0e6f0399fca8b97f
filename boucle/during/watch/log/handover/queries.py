"""What a shift leaves to the next one: read in one minute, the most pressing first."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db.models import Exists, F, OuterRef, QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.during.watch.enums import STAY_OPEN, EntryKind, Priority
from boucle.during.watch.models import LogEntry, Room, Seat, Tick
from boucle.during.watch.open_items.queries import ItemGroup, list_open_items
from boucle.foundation.core import clock
from boucle.foundation.core import text as texts

LAST_HOURS = timedelta(hours=6)  # an urgent line that is older is known, or open


@dataclass(frozen=True)
class Asked:
    """A line, and the roles that have still to tick it."""

    line: LogEntry
    roles: list[str]


@dataclass(frozen=True)
class Place:
    """A role of the room. Several may fill it; `left`: the last who did, where nobody does now."""

    role: str
    seats: list[Seat]
    left: Seat | None


@dataclass(frozen=True)
class Handover:
    decisions: list[LogEntry]
    promises: list[LogEntry]
    questions: list[LogEntry]
    asked: list[Asked]
    urgent: list[LogEntry]
    groups: list[ItemGroup]  # everything else that is open
    now: datetime

    @property
    def count(self) -> int:
        """Of what is open. An urgent line is news."""
        return sum(number for number, _words in self.tally)

    @property
    def tally(self) -> list[tuple[int, str]]:
        """What is open, by sort, in words; sorts of which nothing is open are left out."""
        ticks = len(self.asked)
        counts = [
            (len(self.decisions), ngettext("%(count)s decision", "%(count)s decisions", len(self.decisions))),
            (len(self.promises), ngettext("%(count)s promise", "%(count)s promises", len(self.promises))),
            (len(self.questions), ngettext("%(count)s question", "%(count)s questions", len(self.questions))),
            (ticks, ngettext("%(count)s line to tick", "%(count)s lines to tick", ticks)),
        ]
        entries = [(count, words % {"count": count}) for count, words in counts if count]
        return entries + [(group.count, f"{group.label.lower()} ({group.count})") for group in self.groups]

    @property
    def summary(self) -> str:
        """`2 decisions, 1 question`."""
        return ", ".join(words for _count, words in self.tally) or _("nothing")


def read_handover(room: Room) -> Handover:
    now = clock.now()
    lines = list(select_open_lines(room))
    by_kind = {kind: [line for line in lines if line.kind == kind] for kind in STAY_OPEN}
    return Handover(
        decisions=by_kind[EntryKind.DECISION],
        promises=by_kind[EntryKind.PROMISE],
        questions=by_kind[EntryKind.QUESTION],
        asked=list_asked(room),
        urgent=list_urgent(room, now, but=lines),
        groups=[group for group in list_open_items(situation=room.situation, limit=10) if group.kind != "log_entry"],
        now=now,
    )


def select_open_lines(room: Room) -> QuerySet[LogEntry]:
    """What no line settles; a line that was struck out settles nothing. By when they are due, then the oldest."""
    settled = LogEntry.objects.filter(settles=OuterRef("pk"), strike=None)
    lines = room.entries.filter(~Exists(settled), kind__in=STAY_OPEN, strike=None)
    return lines.order_by("-priority", F("due_at").asc(nulls_last=True), "number")


def list_asked(room: Room) -> list[Asked]:
    """In the order of the log."""
    found = []
    asked = room.entries.filter(strike=None).exclude(asked_roles=[])
    ticked = set(Tick.objects.filter(entry__in=asked).order_by().values_list("entry", "role"))
    for line in asked.order_by("number"):
        roles = [role for role in line.asked_roles if (line.pk, role) not in ticked]
        if roles:
            found.append(Asked(line, roles))
    return found


def list_urgent(room: Room, now: datetime, *, but: Iterable[LogEntry] = ()) -> list[LogEntry]:
    """Of the last hours, the latest first; without those that stand elsewhere on the page."""
    lines = room.entries.filter(priority=Priority.URGENT, happened_at__gte=now - LAST_HOURS, strike=None)
    return list(lines.exclude(pk__in=[line.pk for line in but]).order_by("-happened_at", "-number"))


def list_places(room: Room) -> list[Place]:
    """Who sits where, by role; roles that nobody fills now come last."""
    seats: defaultdict[str, list[Seat]] = defaultdict(list)
    for seat in room.seats.select_related("user").order_by("since", "id"):
        seats[seat.role].append(seat)
    places = []
    for role in seats:
        there = [seat for seat in seats[role] if seat.until is None]
        left = None if there else max(seats[role], key=lambda seat: (seat.until, seat.pk))
        places.append(Place(role, there, left))
    return sorted(places, key=lambda place: (not place.seats, texts.fold(place.role)))
