"""Import messages from an uploaded CSV, spreadsheet or JSON Lines file, guessing the columns from their names."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import islice
from typing import BinaryIO

from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.during.watch.enums import Channel, Direction, Origin
from boucle.during.watch.log.actions import entries
from boucle.during.watch.models import Room
from boucle.during.watch.signals.actions import ingest
from boucle.during.watch.signals.actions.ingest import MessageDraft
from boucle.foundation import files
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, errors, ids
from boucle.foundation.core.text import clean_line
from boucle.foundation.files.cells import dates, datetimes, numbers
from boucle.foundation.lifecycle.rules import NotAllowedError

MAX_ROWS = 5000
COLUMN_ALIASES: Mapping[str, str] = {  # normalised names, likeliest first
    "text": "message|texte|text|texte du message|full text|contenu|content|tweet|tweet text|post|corps|body|verbatim"
    "|signalement|propos|information|fait|evenement|description|commentaire|comment|message text",
    "title": "titre|title|objet|sujet|subject",
    "id": "id|identifiant|id str|tweet id|id tweet|message id|id message|uid|uuid|guid|uri|numero|n|no",
    "at": "date et heure|date heure|datetime|date time|created at|horodatage|timestamp|published at|posted at|sent at"
    "|date de publication|date du message|recu le|moment|quand|date|jour",
    "hour": "heure|hour|time|heure d appel|heure locale",
    "author": "auteur|author|compte|screen name|user screen name|user name|username|account acct|utilisateur|user"
    "|expediteur|sender|appelant|telephone|from|de",
    "place": "lieu|place|adresse|address|localisation|location|endroit|rue|quartier|commune|ville|city",
    "lat": "lat|latitude|y",
    "lon": "lon|lng|long|longitude|x",
    "link": "lien|url|link|permalien|permalink|adresse web|source",
}


@dataclass
class ParsedFile:
    drafts: list[MessageDraft] = field(default_factory=list)
    skipped: list[tuple[int, str]] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)


def parse_file(file: BinaryIO, name: str) -> ParsedFile:
    """Parse the messages in a file, or raise NotAllowedError if it holds none."""
    aliases = {each: field_name for field_name, names in COLUMN_ALIASES.items() for each in names.split("|")}
    parsed = ParsedFile()
    try:
        table = files.read_table(file, name=name, known=aliases, has_headings=False)
        rows = list(islice(table.rows, MAX_ROWS + 1))
    except errors.TranslatableError as error:
        raise NotAllowedError(_(error.message) % error.values) from error
    if len(rows) > MAX_ROWS:
        raise NotAllowedError(_("The file has more than %(limit)s rows: split it.") % {"limit": MAX_ROWS})
    columns = _map_columns(table.columns)
    if "text" not in columns:
        columns["text"] = columns.pop("title", "") or _guess_text_column(rows, set(columns.values()))
        note = _("The messages were read in the column “%(column)s”: none is called “message”.")
        parsed.notes.append(note % {"column": columns["text"]})
    order = dates.detect_date_order(row.cells.get(columns.get("at", ""), "") for row in rows)
    unclear = [row.line for row in rows if not _add_row(parsed, row, columns, order)]
    if unclear:
        note = _("Some dates could not be read, and count as now. Lines: %(lines)s.")
        parsed.notes.append(note % {"lines": _format_row_numbers(unclear)})
    parsed.notes += [_(each.message) % each.values for each in table.notes]
    return parsed


def _map_columns(columns: Sequence[str]) -> dict[str, str]:
    folded = {files.normalize_header(column): column for column in reversed(columns)}
    found: dict[str, str] = {}
    for field_name, names in COLUMN_ALIASES.items():
        column = next((folded[each] for each in names.split("|") if each in folded), "")
        if column and column not in found.values():
            found[field_name] = column
    return found


def _guess_text_column(rows: Sequence[files.Row], used_columns: set[str]) -> str:
    """Return the column with the most text. Raises NotAllowedError if none has more than a few words."""
    lengths: dict[str, int] = {}
    for row in rows[:200]:
        for column, cell in row.cells.items():
            lengths[column] = lengths.get(column, 0) + len(cell) * (column not in used_columns)
    longest = max(lengths, key=lengths.__getitem__, default="")
    if not longest or lengths[longest] < 12 * min(len(rows), 200):
        raise NotAllowedError(_("No column holds messages: call it “message”, then import the file again."))
    return longest


def _add_row(parsed: ParsedFile, row: files.Row, columns: Mapping[str, str], order: str) -> bool:
    """Add the row to `parsed`, as a draft or as a skipped row. Return False if its date could not be read."""
    values = {field_name: clean_line(row.cells.get(column, "")) for field_name, column in columns.items()}
    text = "\n".join(dict.fromkeys(filter(None, [values.get("title", ""), row.cells.get(columns["text"], "").strip()])))
    if row.problem or not text:
        parsed.skipped.append((row.line, _format_row_error(row.problem)))
        return True
    now = clock.now()
    raw_date = " ".join(filter(None, [values.get("at", ""), values.get("hour", "")]))
    zone = timezone.get_default_timezone()
    parsed_date = datetimes.parse_datetime(raw_date, zone, order, near=clock.today()) if raw_date else None
    if parsed_date and parsed_date.is_unclear and values.get("at"):  # e.g. a time such as “in the morning”
        parsed_date = datetimes.parse_datetime(values["at"], zone, order)
    author, link = values.get("author", ""), values.get("link", "")
    lat, lon = _parse_coordinates(values.get("lat", ""), values.get("lon", ""))
    parsed.drafts.append(
        MessageDraft(
            text=text[:4000],
            origin=Origin.FILE,
            said_at=min(parsed_date.value, now) if parsed_date and parsed_date.value else None,
            external_id=ids.hash_secret("\n".join([values.get("id", ""), text, author, raw_date])),
            author=author,
            address=link if link.startswith(("http://", "https://")) and len(link) <= 500 else "",
            place=values.get("place", "")[:200],
            lat=lat,
            lon=lon,
        )
    )
    return parsed_date is None or not parsed_date.is_unclear


def _format_row_error(problem: str) -> str:
    return {
        "quote": _("A quotation mark opens on this row and never closes."),
        "cells": _("This row has more cells than there are columns."),
        "table": _(files.OTHER_TABLE_ERROR),
        "json": _("This line is cut short."),
    }.get(problem, _("There is no message on this row."))


def _parse_coordinates(lat: str, lon: str) -> tuple[float | None, float | None]:
    found = numbers.parse_number(lat, units={}).value, numbers.parse_number(lon, units={}).value
    if found[0] is None or found[1] is None or not any(found):
        return None, None
    return found if abs(found[0]) <= 90 and abs(found[1]) <= 180 else (None, None)


def _format_row_numbers(numbers: Iterable[int]) -> str:
    values = list(numbers)
    return ", ".join(map(str, values[:10])) + ("…" if len(values) > 10 else "")


def import_messages(*, room: Room, user: User, role: str, name: str, drafts: Sequence[MessageDraft]) -> int:
    """Ingest the messages that were not imported before, log the import, and return their number."""
    new = {draft.external_id: draft for draft in drafts}
    known = room.messages.filter(origin=Origin.FILE, external_id__in=list(new)).values_list("external_id", flat=True)
    for key in list(known):
        del new[key]
    pending = list(new.values())
    ingest.ingest_messages(room=room, drafts=pending)
    if pending:
        note = _("%(count)s messages imported from the file “%(name)s”") % {"count": len(pending), "name": name}
        draft = entries.EntryDraft(note, direction=Direction.IN, channel=Channel.OTHER)
        entries.create_entry(room=room, draft=draft, user=user, role=role)
    return len(pending)
