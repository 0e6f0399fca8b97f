"""Stream filtered log entries as CSV or JSON. The export of an exercise is labelled as such."""

from collections.abc import Iterator
from datetime import datetime
from itertools import chain
from typing import Any

import orjson
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.during.crisis import queries
from boucle.during.crisis.log import display
from boucle.during.crisis.log.actions import entries as log_entries
from boucle.during.crisis.log.display import DisplayEntry
from boucle.during.crisis.models import LogEntry, Room
from boucle.foundation.core import csv_writer

CHUNK_SIZE = 1000


def build_filename(room: Room, extension: str) -> str:
    """Return the export's file name, prefixed for an exercise so that the file is never mistaken for real data."""
    mark = f"{pgettext('file', 'exercise')}-" if queries.is_exercise(room) else ""
    return f"{mark}{pgettext('file', 'log')}-{room.situation.slug}-{timezone.localdate()}.{extension}"


def _iter_entries(entries: QuerySet[LogEntry], *, hides_notes: bool) -> Iterator[DisplayEntry]:
    for entry in display.prefetch_annotations(entries).iterator(chunk_size=CHUNK_SIZE):
        if hides_notes and entry.is_private:
            entry.text = entry.discreet_text
            entry.reason = ""
        yield display.build_display_entry(entry, "")


def stream_csv(room: Room, entries: QuerySet[LogEntry], *, hides_notes: bool = False) -> Iterator[bytes]:
    """Stream entries as CSV, with the semicolons and byte-order mark that French spreadsheets need."""
    mark = _("exercise") if queries.is_exercise(room) else ""
    rows = (
        [*_build_csv_row(shown), mark, _get_author(shown.entry)]
        for shown in _iter_entries(entries, hides_notes=hides_notes)
    )
    yield from csv_writer.stream_rows(chain([_list_headers()], rows), for_excel=True)


def _list_headers() -> list[str]:
    headers = _(
        "number,when,written at,kind,direction,channel,from,to,what,priority,reason,rests on,due,to tick by,ticked,"
        "settles,settled by,signal,role,struck out because,corrected by,files,uid,exercise"
    )
    return [*headers.split(","), pgettext("log column", "author")]


def _get_author(entry: LogEntry) -> str:
    return entry.written_by.signature if entry.written_by else "Boucle"


def _build_csv_row(shown: DisplayEntry) -> list[Any]:
    entry = shown.entry
    strike = shown.strike
    return [
        entry.number,
        _format_local_time(entry.happened_at),
        _format_local_time(entry.written_at),
        entry.get_kind_display(),
        entry.get_direction_display(),
        entry.get_channel_display(),
        entry.sender,
        entry.recipient,
        entry.text,
        entry.get_priority_display(),
        entry.reason,
        entry.rests_on,
        _format_local_time(entry.due_at),
        ", ".join(entry.asked_roles),
        ", ".join(f"{role} {_format_local_time(tick.at)}" for role, tick in shown.asked if tick),
        entry.settles.number if entry.settles else "",
        ", ".join(str(number) for number in shown.settled_by),
        entry.signal_id or "",
        entry.role,
        strike.reason if strike else "",
        strike.correction.number if strike and strike.correction else "",
        ", ".join(file.name for file in entry.files.all()),
        str(entry.uid),
    ]


def _format_local_time(value: datetime | None) -> str:
    return f"{timezone.localtime(value):%Y-%m-%d %H:%M:%S}" if value else ""


def stream_json(room: Room, entries: QuerySet[LogEntry], *, hides_notes: bool = False) -> Iterator[bytes]:
    head = {"situation": room.situation.name, "exercise": queries.is_exercise(room)}
    yield orjson.dumps(head)[:-1] + b',"lines":['
    separator = b"\n"
    for shown in _iter_entries(entries, hides_notes=hides_notes):
        yield separator + orjson.dumps(_serialize_for_export(shown))
        separator = b",\n"
    yield b"\n]}\n"


def _serialize_for_export(shown: DisplayEntry) -> dict[str, Any]:
    strike = shown.strike
    return {
        **log_entries.serialize_entry(shown.entry, [file.name for file in shown.entry.files.all()]),
        "ticks": {role: tick.at.isoformat() for role, tick in shown.asked if tick},
        "settled_by": shown.settled_by,
        "struck": {
            "reason": strike.reason,
            "at": strike.at.isoformat(),
            "correction": strike.correction.number if strike.correction else None,
        }
        if strike
        else None,
    }
