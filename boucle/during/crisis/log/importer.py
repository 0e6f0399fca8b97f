"""Import log entries from a file exported by a device or filled in a spreadsheet."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any
from uuid import UUID, uuid5

from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.commons.imports.columns import DAY, EVENT, HOUR, TEXT, Column
from boucle.commons.imports.importer import Importer
from boucle.commons.imports.report import Display, Outcome, Row
from boucle.commons.imports.sheets import Sheet
from boucle.during.crisis.enums import Channel, Direction, EntryKind, Priority
from boucle.during.crisis.log.actions import annotations, entries
from boucle.during.crisis.log.actions.submission import follow_as_emergency, submit_entry
from boucle.during.crisis.log.forms import EntryForm
from boucle.during.crisis.models import LogEntry, Room
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, formatting, text
from boucle.foundation.core.columns import fit
from boucle.foundation.files.cells import dates, datetimes
from boucle.foundation.lifecycle.rules import NotAllowedError

COLUMNS = (
    Column("day", gettext_lazy("Date"), DAY),
    Column("happened_at", gettext_lazy("Time"), f"{HOUR}|when|date heure|date et heure|quand"),
    Column("kind", gettext_lazy("Type"), "nature|kind|type"),
    Column("direction", gettext_lazy("Direction"), "sens|direction"),
    Column("channel", gettext_lazy("Channel"), "canal|channel|moyen"),
    Column("sender", gettext_lazy("Sender"), "de|from|sender|emetteur|expediteur"),
    Column("recipient", gettext_lazy("Recipient"), "a|to|recipient|destinataire"),
    Column("text", gettext_lazy("Event"), f"{EVENT}|{TEXT}", required=True),
    Column("priority", gettext_lazy("Priority"), "priorite|priority"),
    Column("reason", gettext_lazy("Reason"), "raison|reason|pourquoi|why"),
    Column("rests_on", gettext_lazy("Based on"), "fonde sur|rests on"),
    Column("due_at", gettext_lazy("Deadline"), "echeance|due|due at"),
    Column("asked_roles", gettext_lazy("To tick by"), "a pointer par|to tick by"),
    Column("settles", gettext_lazy("Settles entry"), "regle la ligne|settles"),
    Column("signal", gettext_lazy("Signal"), "signal"),
    Column("role", gettext_lazy("Role"), "role|fonction"),
    Column("uid", gettext_lazy("Identifier"), "identifiant|uid|id"),
    Column("number", gettext_lazy("Number"), "numero|number"),
    Column("author", gettext_lazy("Author"), "auteur|author"),
    Column("struck", gettext_lazy("Struck out because"), "barre car|struck out because"),
    Column("corrected_by", gettext_lazy("Corrected by"), "corrige par|corrected by"),
)
# These fields are left out of a row's hash, so that rows imported by an earlier release are still recognised.
UNHASHED_FIELDS = ("uid", "number", "author", "struck", "corrected_by")
CHOICES: dict[str, Any] = {"kind": EntryKind, "direction": Direction, "channel": Channel, "priority": Priority}


@dataclass
class LogImporter(Importer[entries.EntryDraft]):
    room: Room
    user: User
    role: str
    columns = COLUMNS
    max_rows = 2000
    keeps_withdrawn = True

    def guess_mapping(self, sheet: Sheet) -> dict[str, str]:
        """Map every recognised header: a row's hash covers the first filled cell of each field."""
        matcher = self.matcher
        return {header: matcher.classify(header) or "" for header in sheet.table.columns}

    def prepare(self, rows: list[Row[entries.EntryDraft]]) -> None:
        self.order = dates.detect_date_order(row["day"] or row["happened_at"] for row in rows)
        self.is_numbered = all(row["number"].isdecimal() for row in rows)

    def parse(self, row: Row[entries.EntryDraft]) -> entries.EntryDraft:
        is_bare_time = datetimes.TRAILING_TIME.fullmatch(text.fold(row["happened_at"]))
        if "day" in self.mapping.values() and is_bare_time and not row["day"]:  # it would otherwise be dated today
            raise NotAllowedError(_("This row has a time but no date."))
        draft = self._build_draft(row, settles=None)  # the entry that it settles may be in this file
        entries.check_draft(self.room, draft)
        return draft

    def describe(self, record: entries.EntryDraft) -> Display:
        when = formatting.format_numeric_datetime(record.happened_at) if record.happened_at else ""
        return Display(record.text, [when, str(EntryKind(record.kind).label), record.sender])

    def get_key(self, record: entries.EntryDraft) -> UUID:
        return record.uid

    def find_known(self, keys: list[Any]) -> set[UUID]:
        return set(self.room.entries.filter(uid__in=keys).values_list("uid", flat=True))

    def save(self, rows: list[Row[entries.EntryDraft]]) -> list[int]:
        """Go through the known rows too, since a new row may settle or correct one. The log cannot be undone."""
        listed = self.report.select(Outcome.NEW, Outcome.KNOWN)
        if listed and self.is_numbered:
            listed.sort(key=lambda row: int(row["number"][:18]))  # the export lists the newest first
        saved: list[tuple[Row[entries.EntryDraft], LogEntry]] = []
        by_number: dict[str, LogEntry] = {}  # the file's numbers
        for row in listed:
            settled = by_number.get(row["settles"])
            try:
                entry = self._save_row(row, (settled and settled.number) if self.is_numbered else row["settles"])
            except NotAllowedError as error:
                row.leave_out(str(error))
                continue
            saved.append((row, entry))
            if self.is_numbered:
                by_number[row["number"]] = entry
        for row, entry in saved:
            if row["struck"] and not self.room.situation.is_closed:
                correction = by_number.get(row["corrected_by"])
                annotations.restore_strike(entry=entry, user=self.user, reason=row["struck"], correction=correction)
        new, in_file = ({row.record.uid for row in each} for each in (rows, listed))
        self.report.notes += _warn_about_corrections(self.room, new, in_file)
        return []

    def summarize(self, count: int) -> str:
        return ngettext("%(count)d entry imported", "%(count)d entries imported", count) % {"count": count}

    def _build_draft(self, row: Row[entries.EntryDraft], settles: object) -> entries.EntryDraft:
        data = {name: _parse_cell(name, cell) for name, cell in row.values.items()}
        data |= {**_parse_datetimes(data, self.order), "uid": _compute_uid(self.room, data), "settles": settles}
        form = EntryForm(data | {"signal": None} if self.is_numbered else data, room=self.room)
        if not form.is_valid():
            raise NotAllowedError(form.format_errors())
        return form.build_draft()

    def _save_row(self, row: Row[entries.EntryDraft], settles: object) -> LogEntry:
        draft = self._build_draft(row, settles) if settles else row.record
        # The importing user becomes the entry's author, so the original author's name is appended to the role.
        role = fit(LogEntry, "role", text.clean_line(", ".join(filter(None, (row["role"], row["author"])))))
        role = role or self.role
        if row["struck"]:  # it raises no alarm
            return entries.create_entry(room=self.room, draft=draft, user=self.user, role=role)
        entry = submit_entry(room=self.room, draft=draft, user=self.user, role=role, is_imported=True)
        if entry.is_danger_asked:  # its author is not here to be asked
            follow_as_emergency(entry=entry, user=None)
        return entry


def _warn_about_corrections(room: Room, new_uids: set[UUID], file_uids: set[UUID]) -> Iterator[str]:
    """Yield a warning for each new row that has the same time or text as an entry that is not in the file.

    The log is append-only, so a corrected row becomes a second entry, and the user must strike out the first.
    """
    logged = list(room.entries.filter(strike=None).order_by("number"))
    earlier = [each for each in logged if each.uid not in file_uids]
    by_time = {each.happened_at: each for each in earlier}
    by_text = {each.text: each for each in earlier}
    message = _("Entry %(new)d has the time or text of entry %(old)d. If it is a correction, strike out entry %(old)d.")
    for entry in logged:
        if entry.uid in new_uids and (old := by_text.get(entry.text) or by_time.get(entry.happened_at)):
            yield message % {"new": entry.number, "old": old.number}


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
