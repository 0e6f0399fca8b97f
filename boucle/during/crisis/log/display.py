"""Prepare log entries for display, with their acknowledgements, corrections and resolving entries."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import timedelta

from django.db.models import Prefetch, QuerySet

from boucle.during.crisis.enums import OPEN_ENTRY_KINDS
from boucle.during.crisis.models import LogEntry, LogFile, Strike, Tick
from boucle.foundation.core import clock, text

# An entry is flagged as late if it is written more than this long after the event.
LATE_THRESHOLD = timedelta(minutes=2)


@dataclass(frozen=True)
class DisplayEntry:
    entry: LogEntry
    strike: Strike | None
    corrects: int | None  # number of the entry it replaces
    settled_by: list[int]  # entry numbers
    asked: list[tuple[str, Tick | None]]  # each role that must acknowledge the entry, with its acknowledgement
    awaits_viewer: bool  # True if the viewer's role has not acknowledged the entry yet

    @property
    def is_late(self) -> bool:
        return self.entry.written_at - self.entry.happened_at > LATE_THRESHOLD

    @property
    def is_open(self) -> bool:
        return self.entry.kind in OPEN_ENTRY_KINDS and self.strike is None and not self.settled_by

    @property
    def looks_urgent(self) -> bool:
        return self.strike is None and not self.settled_by and bool(self.entry.is_danger_asked)

    @property
    def is_due(self) -> bool:
        return self.is_open and self.entry.due_at is not None and self.entry.due_at < clock.now()


def prefetch_annotations(entries: QuerySet[LogEntry]) -> QuerySet[LogEntry]:
    settling = LogEntry.objects.filter(strike=None).only("number", "settles_id").order_by("number")
    return entries.select_related("strike__correction", "corrects__entry", "settles", "written_by").prefetch_related(
        "ticks",
        Prefetch("settled_by", settling, to_attr="settling"),
        Prefetch("files", LogFile.objects.defer("content")),
    )


def build_display_entries(entries: Iterable[LogEntry], role: str = "") -> list[DisplayEntry]:
    """Prepare entries for a viewer who has this `role`. Load the entries with `prefetch_annotations`."""
    return [build_display_entry(entry, role) for entry in entries]


def build_display_entry(entry: LogEntry, role: str) -> DisplayEntry:
    ticks = {tick.role: tick for tick in entry.ticks.all()}
    strike = getattr(entry, "strike", None)
    corrects = getattr(entry, "corrects", None)
    waiting = [text.fold(name) for name in entry.asked_roles if name not in ticks]
    return DisplayEntry(
        entry=entry,
        strike=strike,
        corrects=corrects.entry.number if corrects else None,
        settled_by=[each.number for each in entry.settling],  # type: ignore[attr-defined]  # set by the prefetch
        asked=[(name, ticks.get(name)) for name in entry.asked_roles],
        awaits_viewer=bool(role) and strike is None and text.fold(role) in waiting,
    )
