"""Lines that were kept on a device, or typed in a spreadsheet, come back as a file."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from itertools import islice
from typing import Any, BinaryIO
from uuid import UUID, uuid5

from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.during.watch.enums import Channel, Direction, EntryKind, Priority
from boucle.during.watch.log.entry import submit_entry
from boucle.during.watch.log.forms import LineForm
from boucle.during.watch.models import LogEntry, Room
from boucle.foundation import files
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, sentences
from boucle.foundation.core import text as texts
from boucle.foundation.files.cells import days, moments
from boucle.foundation.lifecycle.rules import NotPossible

MOST_ROWS = 2000
# What the file calls each field, then other names that people give it, as `fold_name` writes them.
COLUMNS = {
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
}
CHOICES: dict[str, Any] = {"kind": EntryKind, "direction": Direction, "channel": Channel, "priority": Priority}


@dataclass(frozen=True)
class Brought:
    """What became of one row. `refusal`: why it is no line of the log."""

    place: int  # in the file
    text: str
    number: int | None = None
    was_there: bool = False
    refusal: str = ""


def bring_file(*, room: Room, file: BinaryIO, name: str, user: User, role: str) -> list[Brought]:
    """Each row on its own. Brought again, nothing is written twice. Raises NotPossible for a file without lines."""
    try:
        rows = list(islice(read_rows(file, name), MOST_ROWS + 1))
    except sentences.Refusal as refusal:
        raise NotPossible(_(refusal.sentence) % refusal.values) from refusal
    if len(rows) > MOST_ROWS:
        raise NotPossible(_("This file has more than %(most)d lines: cut it in two.") % {"most": MOST_ROWS})
    if not any(data.get("text") for _place, data in rows):
        raise NotPossible(_("This file holds no line of a log: a column called “what” says what happened."))
    uids = [make_uid(room, data) for _place, data in rows]
    known = set(LogEntry.objects.filter(uid__in=uids, room=room).values_list("uid", flat=True))
    order = days.find_day_order(data.get("day") or data.get("happened_at", "") for _place, data in rows)
    brought = []
    for (place, data), uid in zip(rows, uids, strict=True):
        brought.append(
            bring_row(room, place, {**data, **read_hours(data, order), "uid": uid}, user, role, was_there=uid in known)
        )
    return brought


def read_rows(file: BinaryIO, name: str) -> Iterator[tuple[int, dict[str, Any]]]:
    """The fields of each row, by the names of the form."""
    fields = {name: field for field, names in COLUMNS.items() for name in names}
    table = files.read_table(file, name=name, known=list(fields))
    columns = {column: fields.get(files.fold_name(column), "") for column in table.columns}
    for row in table.rows:
        data: dict[str, Any] = {}
        for column, field in columns.items():
            if field and row.cells.get(column):
                data.setdefault(field, find_value(field, row.cells[column]))
        if data:
            yield row.line, data


def read_hours(data: Mapping[str, Any], order: str) -> dict[str, Any]:
    """As people write them: a day and an hour in two columns, `23h10` alone. What is unclear is refused later."""
    typed = {
        "happened_at": f"{data.get('day', '')} {data.get('happened_at', '')}".strip(),
        "due_at": data.get("due_at", ""),
    }
    zone = timezone.get_default_timezone()
    return {
        name: moments.read_moment(cell, zone, order, near=clock.today()).value or cell for name, cell in typed.items()
    }


def find_value(field: str, typed: str) -> Any:
    """What a cell means: a choice by its value or by its name."""
    if field == "asked_roles":
        return typed.split(", ")
    for choice in CHOICES.get(field, ()):
        if texts.fold(typed) in (str(choice.value), texts.fold(str(choice.label))):
            return str(choice.value)
    return typed


def make_uid(room: Room, data: Mapping[str, Any]) -> UUID:
    """That of the device; where somebody typed the line in a spreadsheet, one that the same row gives again."""
    try:
        return UUID(data.get("uid", ""))
    except ValueError:
        said = repr(sorted((name, value) for name, value in data.items() if name != "uid"))
        return uuid5(UUID(int=room.pk), said)


def bring_row(room: Room, place: int, data: dict[str, Any], user: User, role: str, *, was_there: bool) -> Brought:
    said, writer = str(data.get("text", ""))[:160], texts.clean_line(str(data.pop("role", "")))[:60]
    form = LineForm(data, room=room)
    if not form.is_valid():
        return Brought(place, said, refusal=form.say_refusal())
    try:
        entry = submit_entry(room=room, draft=form.read_draft(), user=user, role=writer or role)
    except NotPossible as refusal:
        return Brought(place, said, refusal=str(refusal))
    return Brought(place, said, entry.number, was_there)
