"""Parse a file of outage schedules, separating new cuts from those that the inventory already has."""

import math
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from datetime import date
from typing import BinaryIO

from boucle.before.dominos.engine import cells, reading_plan, table_reader
from boucle.before.dominos.engine.table_reader import Problem
from boucle.before.dominos.files.parsed_rows import INVALID_DATE, NewCut, NewOutageSchedule, ParsedFiles
from boucle.before.dominos.models import Inventory, Schedule, Service
from boucle.foundation.core import errors, text
from boucle.foundation.core.columns import fit
from boucle.foundation.files import queries as files_queries
from boucle.foundation.files.cells import dates, statuses, weekly_hours

HEADER_ALIASES = {
    **reading_plan.SCHEDULE_HEADERS,
    "horaire": "event",
    "scenario": "event",
    "schedule": "event",
    "jour": "day",
    "date": "day",
    "saison": "season",
}
COLUMNS = ("event", "day", "season", "tranche", "service", "from", "to")

CANCELLED = re.compile(r"annul|supprim")

CANCELLED_CUT = errors.gettext_noop(
    "The row says “%(value)s”, so its cut is not imported. If it was imported earlier, delete it from the schedule."
)
REMARKED_CUT = errors.gettext_noop("The row says “%(value)s”: check that this cut takes place.")
MISSING_NAME = errors.gettext_noop("The row names no schedule: enter its name in the “event” column.")
MISSING_DAY = errors.gettext_noop(
    "Schedule “%(value)s” does not exist yet: a new one needs a date, such as 2026-11-18."
)
AMBIGUOUS_NAME = errors.gettext_noop("Several schedules are named “%(value)s”: specify the date.")
MISSING_END = errors.gettext_noop("The cut has no end.")
OVERLAPPING_CUT = errors.gettext_noop("Another cut of the same item has not ended by then.")
DUPLICATE_ROW = errors.gettext_noop("The row duplicates row %(line)s.")
FORMER_CUT = errors.gettext_noop(
    "“%(value)s” already has a cut that this file does not list (%(times)s). It is kept: if this row corrects it, "
    "delete it from the schedule."
)

Target = tuple[str, str]  # (tranche, service code); exactly one is set
TimeSpan = tuple[int, int]  # minutes from midnight of the schedule's day


@dataclass
class KnownSchedule:
    """A schedule's stored and imported cuts, grouped by the tranche or service that they affect.

    `lines` gives the line number of each cut that is in the file.
    """

    imported: NewOutageSchedule
    cuts: dict[Target, list[TimeSpan]] = field(default_factory=dict)
    lines: dict[tuple[Target, TimeSpan], int] = field(default_factory=dict)


def parse_cuts(
    inventory: Inventory, services_by_code: dict[str, Service], file: BinaryIO, file_contents: ParsedFiles
) -> None:
    problems: list[Problem] = []
    tranches = {service.tranche for service in services_by_code.values()} - {""}
    known_schedules = [
        _build_known_schedule(schedule) for schedule in inventory.schedules.prefetch_related("cuts__service")
    ]
    lines = 0
    for block in table_reader.iter_blocks(file, HEADER_ALIASES, ("from",), problems, has_clock_times=True):
        lines += len(block.lines)
        problems += reading_plan.list_overnight_notes(block)
        columns = {name: block.get(name) for name in COLUMNS}
        ignored = [name[1:] for name in block.columns if name.startswith("#")]
        for index, line in enumerate(block.lines.tolist()):
            cell = {name: column[index] for name, column in columns.items()}
            try:
                warnings = _check_remarks({name: block.columns[f"#{name}"][index] for name in ignored}, line)
                _add_cut(known_schedules, cell, line, _parse_target(cell, tranches, services_by_code), file_contents)
                problems += warnings
            except errors.TranslatableError as error:
                problems.append(Problem(line, error.message, error.values))
    if not lines and not problems:
        problems.append(Problem(1, reading_plan.EMPTY_SCHEDULE, is_kept=True))
    problems += [problem for known_schedule in known_schedules for problem in _warn_about_unlisted_cuts(known_schedule)]
    file_contents.schedules = [
        known_schedule.imported for known_schedule in known_schedules if known_schedule.imported.cuts
    ]
    file_contents.problems += [("schedules", problem) for problem in sorted(problems, key=lambda problem: problem.line)]


def _check_remarks(remarks: dict[str, str], line: int) -> list[Problem]:
    """Return a warning that quotes a row's ignored cells. Raise TranslatableError if they cancel the cut."""
    words = files_queries.quote_unmapped_cells(remarks, {})
    if any(CANCELLED.match(text.fold(statuses.find_closure(cell))) for cell in remarks.values()):
        raise errors.TranslatableError(CANCELLED_CUT, value=words)
    return [Problem(line, REMARKED_CUT, {"value": words}, is_kept=True)] if words else []


def _warn_about_unlisted_cuts(schedule: KnownSchedule) -> Iterator[Problem]:
    """Yield a warning if the file adds a cut but omits a stored cut of the same tranche or service.

    The user may have meant to change that cut's times, whereas the import keeps both.
    """
    for cut in schedule.imported.cuts:
        target = cut.tranche, cut.service
        if former := [span for span in schedule.cuts[target] if (target, span) not in schedule.lines]:
            times = ", ".join("–".join(map(weekly_hours.format_time, span)) for span in former)
            line = schedule.lines[target, (cut.start, cut.end)]
            yield Problem(line, FORMER_CUT, {"value": cut.tranche or cut.service, "times": times}, is_kept=True)


def _build_known_schedule(schedule: Schedule) -> KnownSchedule:
    known_schedule = KnownSchedule(NewOutageSchedule(schedule.name, schedule.day, schedule.season, schedule.pk))
    for cut in schedule.cuts.all():
        target = ("", cut.service.code) if cut.service else (cut.tranche, "")
        known_schedule.cuts.setdefault(target, []).append((cut.start, cut.end))
    return known_schedule


def _parse_target(cell: dict[str, str], tranches: Iterable[str], services_by_code: dict[str, Service]) -> Target:
    tranche = cell["tranche"]
    service = cell["service"]
    if bool(tranche) == bool(service):
        raise errors.TranslatableError(reading_plan.AMBIGUOUS_TARGET if tranche else reading_plan.MISSING_TARGET)
    if service and service not in services_by_code:
        raise errors.TranslatableError(reading_plan.UNKNOWN_SERVICE, value=service)
    if tranche and tranche not in tranches:
        raise errors.TranslatableError(reading_plan.UNKNOWN_TRANCHE, value=tranche)
    return tranche, service


def _add_cut(
    known_schedules: list[KnownSchedule], cell: dict[str, str], line: int, target: Target, file_contents: ParsedFiles
) -> None:
    time = _parse_time_span(cell)
    known_schedule = _get_or_add_schedule(known_schedules, cell)
    if (target, time) in known_schedule.lines:
        raise errors.TranslatableError(DUPLICATE_ROW, line=known_schedule.lines[target, time])
    others = known_schedule.cuts.setdefault(target, [])
    if time in others:
        file_contents.unchanged_cuts += 1
    elif any(start < time[1] and time[0] < end for start, end in others):
        raise errors.TranslatableError(OVERLAPPING_CUT)
    else:
        others.append(time)
        known_schedule.imported.cuts.append(NewCut(*target, *time))
    known_schedule.lines[target, time] = line
    file_contents.rows["schedules", line] = known_schedule.imported, NewCut(*target, *time)


def _parse_time_span(cell: dict[str, str]) -> TimeSpan:
    start = cells.parse_hour(cell["from"])
    end = cells.parse_hour(cells.resolve_overnight(cell["from"], cell["to"]))
    if not 0 <= start <= cells.MAX_HOURS:
        raise errors.TranslatableError(reading_plan.INVALID_START, value=cell["from"])
    if math.isnan(end):
        raise errors.TranslatableError(MISSING_END)
    times = round(60 * start), round(60 * min(end, cells.MAX_HOURS + 1))
    if end > cells.MAX_HOURS or times[1] <= times[0]:
        raise errors.TranslatableError(reading_plan.INVALID_END, value=cell["to"])
    return times


def _get_or_add_schedule(known_schedules: list[KnownSchedule], cell: dict[str, str]) -> KnownSchedule:
    name = fit(Schedule, "name", text.clean_line(cell["event"]))
    if not name:
        raise errors.TranslatableError(MISSING_NAME)
    day = _parse_day(cell["day"])
    same = [
        known_schedule
        for known_schedule in known_schedules
        if known_schedule.imported.name == name and day in (None, known_schedule.imported.day)
    ]
    if len(same) > 1 and day is None:
        raise errors.TranslatableError(AMBIGUOUS_NAME, value=name)
    if same:
        return same[0]
    if day is None:
        raise errors.TranslatableError(MISSING_DAY, value=name)
    new_schedule = KnownSchedule(NewOutageSchedule(name, day, fit(Schedule, "season", text.clean_line(cell["season"]))))
    known_schedules.append(new_schedule)
    return new_schedule


def _parse_day(raw: str) -> date | None:
    parsed = dates.parse_date(raw)
    if parsed.is_unclear or parsed.note == dates.NO_DAY_NOTE:  # a month alone would put the cuts on its first day
        raise errors.TranslatableError(INVALID_DATE, value=raw)
    return parsed.value
