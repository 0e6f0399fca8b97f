"""What stands on the wall: what changed in the last hour, the latest lines."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any
from urllib.parse import urlencode

from django.db.models import Count, QuerySet
from django.urls import reverse
from django.utils.translation import ngettext

from boucle.during.watch.enums import Rung
from boucle.during.watch.models import Check, LogEntry, Room
from boucle.foundation.core import clock
from boucle.foundation.tasks.enums import Standing
from boucle.foundation.tasks.models import Task

AN_HOUR = timedelta(hours=1)
MOST_LINES = 12


@dataclass(frozen=True)
class Change:
    """So many, since an hour ago; `address`: the page that shows them."""

    count: int
    what: Any
    address: str


def list_changes(room: Room) -> list[Change]:
    """Those that are not zero come first."""
    since = clock.now() - AN_HOUR
    log, signals = reverse("watch:log", args=[room.pk]), reverse("watch:signals", args=[room.pk])
    moves = Check.objects.filter(signal__room=room, at__gte=since).values_list("target").annotate(Count("id"))
    moved = dict(moves.order_by())
    done = urlencode({"show": "done", "since": since.isoformat()})
    finished = Task.objects.filter(situation=room.situation, standing=Standing.DONE, ended_at__gte=since).count()
    new = room.signals.filter(first_at__gte=since, merged_into=None).count()
    confirmed, denied = moved.get(Rung.CONFIRMED, 0), moved.get(Rung.DENIED, 0)
    written = room.entries.filter(written_at__gte=since).count()
    changes = [
        Change(new, ngettext("new signal", "new signals", new), signals),
        Change(
            confirmed, ngettext("signal confirmed", "signals confirmed", confirmed), f"{signals}?rung={Rung.CONFIRMED}"
        ),
        Change(denied, ngettext("signal denied", "signals denied", denied), f"{signals}?rung={Rung.DENIED}"),
        Change(written, ngettext("line of the log", "lines of the log", written), log),
        Change(
            finished,
            ngettext("task ended", "tasks ended", finished),
            f"{reverse('watch:report_tasks', args=[room.pk])}?{done}",
        ),
    ]
    return sorted(changes, key=lambda change: change.count == 0)


def list_latest_lines(room: Room) -> QuerySet[LogEntry]:
    return room.entries.filter(strike=None).order_by("-number")[:MOST_LINES]


def find_next_report(room: Room) -> datetime | None:
    """When the next situation report is expected."""
    report = room.reports.exclude(signed_at=None).order_by("-number").first()
    return report.next_at if report else None
