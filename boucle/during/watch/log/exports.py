"""The lines of a filter as files: CSV for a spreadsheet, JSON for a program. Each says when it is an exercise."""

from collections.abc import Iterator
from datetime import datetime
from itertools import chain
from typing import Any

import orjson
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.during.watch import queries
from boucle.during.watch.log import lines, showing
from boucle.during.watch.log.showing import ShownLine
from boucle.during.watch.models import LogEntry, Room
from boucle.foundation.core import csv_writer

AT_ONCE = 1000  # lines read from the database


def name_file(room: Room, ending: str) -> str:
    """`exercise-` stands first: a file outlives the page that it came from."""
    mark = f"{pgettext('file', 'exercise')}-" if queries.is_exercise(room) else ""
    return f"{mark}{pgettext('file', 'log')}-{room.situation.slug}-{timezone.localdate()}.{ending}"


def stream_lines(entries: QuerySet[LogEntry]) -> Iterator[ShownLine]:
    for entry in showing.with_marks(entries).iterator(chunk_size=AT_ONCE):
        yield showing.show_line(entry, "")


def stream_csv(room: Room, entries: QuerySet[LogEntry]) -> Iterator[bytes]:
    """With semicolons and a byte-order mark, which a French spreadsheet needs to open it by a double click."""
    mark = _("exercise") if queries.is_exercise(room) else ""
    rows = ([*list_line_cells(line), mark] for line in stream_lines(entries))
    yield from csv_writer.stream_rows(chain([name_columns()], rows), for_excel=True)


def name_columns() -> list[str]:
    """In the reader's language, in the order of `list_line_cells`."""
    named = _(
        "number,when,written at,kind,direction,channel,from,to,what,priority,reason,rests on,due,to tick by,ticked,"
        "settles,settled by,signal,role,struck out because,corrected by,files,uid,exercise"
    )
    return named.split(",")


def list_line_cells(line: ShownLine) -> list[Any]:
    entry, strike = line.entry, line.strike
    return [
        entry.number,
        write_local(entry.happened_at),
        write_local(entry.written_at),
        entry.get_kind_display(),
        entry.get_direction_display(),
        entry.get_channel_display(),
        entry.sender,
        entry.recipient,
        entry.text,
        entry.get_priority_display(),
        entry.reason,
        entry.rests_on,
        write_local(entry.due_at),
        ", ".join(entry.asked_roles),
        ", ".join(f"{role} {write_local(tick.at)}" for role, tick in line.asked if tick),
        entry.settles.number if entry.settles else "",
        ", ".join(str(number) for number in line.settled_by),
        entry.signal_id or "",
        entry.role,
        strike.reason if strike else "",
        strike.correction.number if strike and strike.correction else "",
        ", ".join(file.name for file in entry.files.all()),
        str(entry.uid),
    ]


def write_local(value: datetime | None) -> str:
    """As a spreadsheet reads it, at the hour of the place."""
    return f"{timezone.localtime(value):%Y-%m-%d %H:%M:%S}" if value else ""


def stream_json(room: Room, entries: QuerySet[LogEntry]) -> Iterator[bytes]:
    """One line of the file for each line of the log."""
    head = {"situation": room.situation.name, "exercise": queries.is_exercise(room)}
    yield orjson.dumps(head)[:-1] + b',"lines":['
    between = b"\n"
    for line in stream_lines(entries):
        yield between + orjson.dumps(describe_whole(line))
        between = b",\n"
    yield b"\n]}\n"


def describe_whole(line: ShownLine) -> dict[str, Any]:
    strike = line.strike
    return {
        **lines.describe_line(line.entry, [file.name for file in line.entry.files.all()]),
        "ticks": {role: tick.at.isoformat() for role, tick in line.asked if tick},
        "settled_by": line.settled_by,
        "struck": {
            "reason": strike.reason,
            "at": strike.at.isoformat(),
            "correction": strike.correction.number if strike.correction else None,
        }
        if strike
        else None,
    }
