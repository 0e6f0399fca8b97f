"""Import log entries from a file exported by a device or filled in a spreadsheet."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from itertools import islice
from typing import Any, BinaryIO
from uuid import UUID, uuid5

from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.during.watch.enums import Channel, Direction, EntryKind, Priority
from boucle.during.watch.log.actions import annotations, entries
from boucle.during.watch.log.actions.submission import follow_as_emergency, submit_entry
from boucle.during.watch.log.forms import EntryForm
from boucle.during.watch.models import LogEntry, Room
from boucle.foundation import files
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, errors, text
from boucle.foundation.files.cells import dates, datetimes
from boucle.foundation.lifecycle.rules import NotAllowedError

MAX_ROWS = 2000
# The accepted column names of each field, normalised. The first is the name that exports use.
COLUMN_ALIASES = {
    "day": ("date", "jour", "day"),
    "happened_at": ("heure", "when", "time", "hour", "date heure", "date et heure", "quand"),
    "kind": ("nature", "kind", "type"),
    "direction": ("sens", "direction"),
    "channel": ("canal", "channel", "moyen"),
    "sender": ("de", "from", "sender", "emetteur", "expediteur"),
    "recipient": ("a", "to", "recipient", "destinataire"),
    "text": ("quoi", "what", "text", "texte", "message", "evenement", "fait"),
    "priority": ("priorite", "priority"),
    "reason": ("raison", "reason", "pourquoi", "why"),
    "rests_on": ("fonde sur", "rests on"),
    "due_at": ("echeance", "due", "due at"),
    "asked_roles": ("a pointer par", "to tick by"),
    "settles": ("regle la ligne", "settles"),
    "signal": ("signal",),
    "role": ("role", "fonction"),
    "uid": ("identifiant", "uid", "id"),
    "number": ("numero", "number"),
    "author": ("auteur", "author"),
    "struck": ("barre car", "struck out because"),
    "corrected_by": ("corrige par", "corrected by"),
}
# These fields are left out of a row's hash, so that rows imported by an earlier release are still recognised.
UNHASHED_FIELDS = ("uid", "number", "author", "struck", "corrected_by")
CHOICES: dict[str, Any] = {"kind": EntryKind, "direction": Direction, "channel": Channel, "priority": Priority}


@dataclass(frozen=True)
class RowResult:
    row_number: int  # in the file
    text: str
    number: int | None = None  # of the log entry
    is_duplicate: bool = False
    error: str = ""


def import_entries(
    *, room: Room, file: BinaryIO, name: str, user: User, role: str, notes: list[str] | None = None
) -> list[RowResult]:
    """Import a file's rows into the log, skipping those already there. Parsing notes are appended to `notes`.

    Raises NotAllowedError for an unusable file.
    """
    notes = [] if notes is None else notes
    rows = _read_file(file, name, notes)
    is_numbered = all(data.get("number", "").isdecimal() for _row_number, data in rows)
    if is_numbered:
        rows.sort(key=lambda row: int(row[1]["number"][:18]))  # the export lists the newest first
    uids = [_compute_uid(room, data) for _row_number, data in rows]
    stored = set(LogEntry.objects.filter(uid__in=uids, room=room).values_list("uid", flat=True))
    known = stored.copy()
    order = dates.detect_date_order(data.get("day") or data.get("happened_at", "") for _row_number, data in rows)
    results = []
    numbers: dict[str | None, int | None] = {}  # the file's numbers → this log's
    for (row_number, data), uid in zip(rows, uids, strict=True):
        links = {"settles": numbers.get(data.get("settles")), "signal": None} if is_numbered else {}
        fields = {**data, **_parse_datetimes(data, order), **links, "uid": uid}
        results.append(_import_row(room, row_number, fields, user, role, is_duplicate=uid in known))
        known |= {uid} if results[-1].number else set()
        if is_numbered:
            numbers[data["number"]] = results[-1].number
    for (_row_number, data), result in zip(rows, results, strict=True):
        if data.get("struck") and result.number and not room.situation.is_closed:
            correction = room.entries.filter(number=numbers.get(data.get("corrected_by")) or 0).first()
            entry = room.entries.get(number=result.number)
            annotations.restore_strike(entry=entry, user=user, reason=data["struck"], correction=correction)
    notes += _warn_about_corrections(room, set(uids) - stored, set(uids))
    return results


def _warn_about_corrections(room: Room, new_uids: set[UUID], file_uids: set[UUID]) -> Iterator[str]:
    """Yield a warning for each new row that has the same time or text as an entry that is not in the file.

    The log is append-only, so a corrected row becomes a second entry, and the user must strike out the first.
    """
    logged = list(room.entries.filter(strike=None).order_by("number"))
    earlier = [each for each in logged if each.uid not in file_uids]
    by_time, by_text = {each.happened_at: each for each in earlier}, {each.text: each for each in earlier}
    message = _("Entry %(new)d has the time or text of entry %(old)d. If it is a correction, strike out entry %(old)d.")
    for entry in logged:
        if entry.uid in new_uids and (old := by_text.get(entry.text) or by_time.get(entry.happened_at)):
            yield message % {"new": entry.number, "old": old.number}


def _read_file(file: BinaryIO, name: str, notes: list[str]) -> list[tuple[int, dict[str, Any]]]:
    """Return (row number, values by field) for each row. Raise NotAllowedError for an unusable file."""
    try:
        rows = list(islice(_parse_rows(file, name, notes), MAX_ROWS + 1))
    except errors.TranslatableError as error:
        raise NotAllowedError(_(error.message) % error.values) from error
    if len(rows) > MAX_ROWS:
        raise NotAllowedError(_("This file has more than %(limit)d rows: split it.") % {"limit": MAX_ROWS})
    if not any(data.get("text") for _row_number, data in rows):
        raise NotAllowedError(_("This file contains no log entries: it needs a “what” column describing the events."))
    return rows


def _parse_rows(file: BinaryIO, name: str, notes: list[str]) -> Iterator[tuple[int, dict[str, Any]]]:
    fields = {name: field for field, names in COLUMN_ALIASES.items() for name in names}
    table = files.read_table(file, name=name, known=list(fields), has_headings=False)
    columns = {column: fields.get(files.normalize_header(column), "") for column in table.columns}
    for row in table.rows:
        data: dict[str, Any] = {}
        for column, field in columns.items():
            if field and row.cells.get(column):
                data.setdefault(field, _parse_cell(field, row.cells[column]))
        if error := _find_row_error(row, data, has_date_column="day" in columns.values()):
            data["error"] = error
        if data:
            yield row.line, data
    notes += [_(note.message) % note.values for note in table.notes]
    if unused := [column for column, field in columns.items() if not field]:
        notes.append(_("Columns not imported: %(names)s.") % {"names": ", ".join(unused)})


def _find_row_error(row: files.Row, data: Mapping[str, Any], *, has_date_column: bool) -> str:
    if row.problem in ("quote", "cells", "table", "json"):
        return _("This row does not fit the columns: check its separators and quotation marks.")
    is_bare_time = datetimes.TRAILING_TIME.fullmatch(text.fold(data.get("happened_at", "")))
    if has_date_column and is_bare_time and "day" not in data:  # it would otherwise be dated today
        return _("This row has a time but no date.")
    return ""


def _parse_datetimes(data: Mapping[str, Any], order: str) -> dict[str, Any]:
    """Parse a row's date and time columns, including a bare time such as `23h10`.

    Values that cannot be parsed are left for the form to reject.
    """
    raw = {
        "happened_at": f"{data.get('day', '')} {data.get('happened_at', '')}".strip(),
        "due_at": data.get("due_at", ""),
    }
    zone = timezone.get_default_timezone()
    return {
        name: datetimes.parse_datetime(cell, zone, order, near=clock.today()).value or cell
        for name, cell in raw.items()
    }


def _parse_cell(field: str, raw: str) -> Any:
    if field == "asked_roles":
        return raw.split(", ")
    for choice in CHOICES.get(field, ()):
        if text.fold(raw) in (str(choice.value), text.fold(str(choice.label))):
            return str(choice.value)
    return raw


def _compute_uid(room: Room, data: Mapping[str, Any]) -> UUID:
    """Return the row's `uid`. A row typed in a spreadsheet has none, so derive one from its content."""
    try:
        return UUID(data.get("uid", ""))
    except ValueError:
        text = repr(sorted((name, value) for name, value in data.items() if name not in UNHASHED_FIELDS))
        return uuid5(UUID(int=room.pk), text)


def _import_row(
    room: Room, row_number: int, data: dict[str, Any], user: User, role: str, *, is_duplicate: bool
) -> RowResult:
    excerpt = str(data.get("text", ""))[:160]
    if "error" in data:
        return RowResult(row_number, excerpt, error=data["error"])
    # The importing user becomes the entry's author, so the original author's name is appended to the role.
    author_role = text.clean_line(", ".join(filter(None, (data.pop("role", ""), data.get("author")))))[:60]
    form = EntryForm(data, room=room)
    if not form.is_valid():
        return RowResult(row_number, excerpt, error=form.format_errors())
    try:
        save = entries.create_entry if data.get("struck") else submit_entry  # a struck entry raises no alarm
        entry = save(room=room, draft=form.build_draft(), user=user, role=author_role or role)
        if not data.get("struck") and entry.is_danger_asked:  # its author is not here to be asked
            follow_as_emergency(entry=entry, user=None)
    except NotAllowedError as error:
        return RowResult(row_number, excerpt, error=str(error))
    return RowResult(row_number, excerpt, entry.number, is_duplicate)
