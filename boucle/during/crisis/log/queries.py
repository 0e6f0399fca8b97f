"""Queries on the log that other subjects share."""

from django.db.models import Exists, F, OuterRef, QuerySet

from boucle.during.crisis.enums import OPEN_ENTRY_KINDS
from boucle.during.crisis.models import LogEntry, Room


def select_open_entries(room: Room) -> QuerySet[LogEntry]:
    """Return the unresolved decisions, promises and questions, sorted by priority, then due date, then age.

    A question reopens if its answer is struck out, and likewise for the other kinds.
    """
    settled = LogEntry.objects.filter(settles=OuterRef("pk"), strike=None)
    entries = room.entries.filter(~Exists(settled), kind__in=OPEN_ENTRY_KINDS, strike=None)
    return entries.order_by("-priority", F("due_at").asc(nulls_last=True), "number")
