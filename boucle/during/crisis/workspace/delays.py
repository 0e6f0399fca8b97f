"""Measure how long each step of a crisis took, such as verifying a report, and find the gaps in its log."""

import itertools
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from statistics import median
from typing import Any

from django.db.models import Min
from django.utils.translation import gettext as _

from boucle.during.crisis.enums import EntryKind, VerificationLevel
from boucle.during.crisis.models import Check, LogEntry, Notice, Room

ONE_MINUTE = timedelta(minutes=1)
MAX_BARS = 24
BIN_MINUTES = (10, 30, 60, 180, 360, 720, 1440)  # candidate bin widths


@dataclass(frozen=True)
class Delay:
    """The median and longest time taken by one step, such as verifying a signal or answering a question.

    `count` is the number of items that have completed the step. `pending_count` is the number that have not.
    """

    name: Any
    median_minutes: float
    max_minutes: float
    count: int
    pending_count: int


@dataclass(frozen=True)
class LogGap:
    minutes: int
    begins_at: datetime


def measure_delays(room: Room) -> list[Delay]:
    received = dict(room.signals.filter(merged_into=None).values_list("pk", "first_at"))
    claimed = _get_first_check_times(
        room, (VerificationLevel.CHECKING, VerificationLevel.CONFIRMED, VerificationLevel.DENIED)
    )
    decided = _get_first_check_times(room, (VerificationLevel.CONFIRMED, VerificationLevel.DENIED))
    public = Notice.objects.filter(signal__room=room, contribution__published_at__isnull=False)
    published = dict(public.order_by().values_list("signal").annotate(Min("contribution__published_at")))
    steps = [
        (_("Time to start checking a report"), received, claimed),
        (_("Time to check a report"), claimed, decided),
        (_("Time to publish a checked report"), decided, published),
        (_("Time to answer a question"), *_get_question_times(room)),
        (_("Time to make a log entry"), *_get_logging_times(room)),
    ]
    return [delay for delay in (_measure_step(*step) for step in steps) if delay is not None]


def _measure_step(name: Any, begins: dict[int, datetime], ends: dict[int, datetime]) -> Delay | None:
    minutes = [max((ends[key] - at) / ONE_MINUTE, 0) for key, at in begins.items() if key in ends]
    if not minutes:
        return None
    return Delay(name, round(median(minutes), 1), round(max(minutes), 1), len(minutes), len(begins) - len(minutes))


def _get_first_check_times(room: Room, targets: Iterable[str]) -> dict[int, datetime]:
    checks = Check.objects.filter(signal__room=room, target__in=targets).order_by().values_list("signal")
    return dict(checks.annotate(Min("at")))


def _get_question_times(room: Room) -> tuple[dict[int, datetime], dict[int, datetime]]:
    """Return two maps by question id: when each question was asked, and when it was first answered."""
    asked = room.entries.filter(kind=EntryKind.QUESTION, strike=None)
    answers = LogEntry.objects.filter(settles__in=asked, strike=None).order_by().values_list("settles")
    return dict(asked.values_list("pk", "happened_at")), dict(answers.annotate(Min("happened_at")))


def _get_logging_times(room: Room) -> tuple[dict[int, datetime], dict[int, datetime]]:
    """Return two maps by entry id: when each event happened, and when it was logged.

    Include only the entries written by a member. Leave out corrections and entries linked to a signal.
    """
    entries = (
        room.entries.exclude(written_by=None)
        .filter(corrects=None, signal=None)
        .values_list("pk", "happened_at", "written_at")
    )
    return {pk: at for pk, at, _written in entries}, {pk: at for pk, _happened, at in entries}


def find_longest_gap(timestamps: Iterable[datetime]) -> LogGap | None:
    ordered = sorted(timestamps)
    if len(ordered) < 3:
        return None
    start, end = max(itertools.pairwise(ordered), key=lambda pair: pair[1] - pair[0])
    return LogGap(round((end - start) / ONE_MINUTE), start)


def build_histogram(timestamps: Iterable[datetime]) -> tuple[int, list[tuple[datetime, int]]]:
    """Return the bin width in minutes and (start, count) for each bin, including empty ones."""
    ordered = sorted(timestamps)
    if not ordered:
        return BIN_MINUTES[0], []
    length = (ordered[-1] - ordered[0]) / ONE_MINUTE
    minutes = next((step for step in BIN_MINUTES if length / step < MAX_BARS), BIN_MINUTES[-1])
    step = timedelta(minutes=minutes)
    bars = [0] * (min(int((ordered[-1] - ordered[0]) / step), 10 * MAX_BARS) + 1)
    for at in ordered:
        bars[min(int((at - ordered[0]) / step), len(bars) - 1)] += 1
    return minutes, [(ordered[0] + step * number, count) for number, count in enumerate(bars)]
