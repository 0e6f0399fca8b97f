"""Load the open items that one shift hands over to the next, most urgent first."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db.models import Q
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.enums import OPEN_ENTRY_KINDS, EntryKind, Priority
from boucle.during.crisis.log.queries import select_open_entries
from boucle.during.crisis.models import LogEntry, Notice, PublicAlert, Room, Tick
from boucle.during.crisis.open_items.queries import ItemGroup, list_open_items
from boucle.during.crisis.signals.notices import queries as notices_queries
from boucle.foundation.core import clock
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task

SHIFT = timedelta(hours=12)
URGENT_WINDOW = timedelta(hours=6)  # older urgent entries are already known, or still listed as open


@dataclass(frozen=True)
class PendingAcknowledgement:
    line: LogEntry
    roles: list[str]


@dataclass(frozen=True)
class Handover:
    decisions: list[LogEntry]
    promises: list[LogEntry]
    questions: list[LogEntry]
    asked: list[PendingAcknowledgement]
    urgent: list[LogEntry]
    groups: list[ItemGroup]  # all other open items
    alerts: list[PublicAlert]  # in force
    notices: list[Notice]  # in force
    done_tasks: list[Task]  # recent, with a note
    now: datetime

    @property
    def count(self) -> int:
        """Return the number of open items, not counting the recent urgent entries."""
        return sum(number for number, _label in self.tally)

    @property
    def tally(self) -> list[tuple[int, str]]:
        """Return (count, label) for each type of open item."""
        ticks = len(self.asked)
        counts = [
            (len(self.decisions), ngettext("%(count)s decision", "%(count)s decisions", len(self.decisions))),
            (len(self.promises), ngettext("%(count)s promise", "%(count)s promises", len(self.promises))),
            (len(self.questions), ngettext("%(count)s question", "%(count)s questions", len(self.questions))),
            (ticks, ngettext("%(count)s entry to acknowledge", "%(count)s entries to acknowledge", ticks)),
        ]
        entries = [(count, label % {"count": count}) for count, label in counts if count]
        return entries + [(group.count, f"{group.label.lower()} ({group.scoped})") for group in self.groups]

    @property
    def summary(self) -> str:
        return ", ".join(label for _count, label in self.tally) or _("nothing")


def load_handover(room: Room, *, limit: int = 10) -> Handover:
    """Load the handover, with at most `limit` open items of each kind."""
    now = clock.now()
    entries = list(select_open_entries(room))
    by_kind = {kind: [entry for entry in entries if entry.kind == kind] for kind in OPEN_ENTRY_KINDS}
    done = Task.objects.filter(situation=room.pk, status=TaskStatus.DONE, ended_at__gte=now - SHIFT)
    return Handover(
        decisions=by_kind[EntryKind.DECISION],
        promises=by_kind[EntryKind.PROMISE],
        questions=by_kind[EntryKind.QUESTION],
        asked=_list_pending_acknowledgements(room),
        urgent=_list_recent_urgent(room, now, exclude=entries),
        groups=[group for group in list_open_items(situation=room.situation, limit=limit) if group.kind != "log_entry"],
        alerts=[alert for alert in alerts_queries.list_room_alerts(room) if alerts_queries.is_shown(alert)],
        notices=list(notices_queries.select_in_force().filter(Q(signal__room=room) | Q(zone__room=room))),
        done_tasks=list(done.exclude(evidence="").order_by("-ended_at")),
        now=now,
    )


def _list_pending_acknowledgements(room: Room) -> list[PendingAcknowledgement]:
    found = []
    asked = room.entries.filter(strike=None).exclude(asked_roles=[])
    ticked = set(Tick.objects.filter(entry__in=asked).order_by().values_list("entry", "role"))
    for entry in asked.order_by("number"):
        roles = [role for role in entry.asked_roles if (entry.pk, role) not in ticked]
        if roles:
            found.append(PendingAcknowledgement(entry, roles))
    return found


def _list_recent_urgent(room: Room, now: datetime, *, exclude: Iterable[LogEntry] = ()) -> list[LogEntry]:
    entries = room.entries.filter(priority=Priority.URGENT, happened_at__gte=now - URGENT_WINDOW, strike=None)
    return list(entries.exclude(pk__in=[entry.pk for entry in exclude]).order_by("-happened_at", "-number"))
