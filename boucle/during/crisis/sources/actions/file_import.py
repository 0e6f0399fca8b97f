"""Import messages from an uploaded CSV, spreadsheet or JSON Lines file, guessing the columns from their names."""

from dataclasses import dataclass
from typing import Any

from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.commons.imports.columns import EVENT, HOUR, LATITUDE, LINK, LONGITUDE, PLACE, TEXT, Column
from boucle.commons.imports.importer import Importer
from boucle.commons.imports.report import Display, Row
from boucle.commons.imports.sheets import Sheet
from boucle.during.crisis import actions, queries
from boucle.during.crisis.enums import Channel, Direction, Origin
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Message
from boucle.during.crisis.signals.actions import ingest
from boucle.during.crisis.signals.actions.ingest import MessageDraft
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, formatting, ids
from boucle.foundation.core.columns import fit
from boucle.foundation.core.text import clean_line
from boucle.foundation.files.cells import dates, datetimes, numbers
from boucle.foundation.lifecycle.rules import NotAllowedError

COLUMNS = (
    Column(
        "text",
        gettext_lazy("Message"),
        f"{TEXT}|texte du message|full text|contenu|content|tweet|tweet text|post|corps|body|verbatim"
        f"|signalement|propos|information|{EVENT}|description|commentaire|comment|message text",
        required=True,
    ),
    Column("title", gettext_lazy("Title"), "titre|title|objet|sujet|subject"),
    Column(
        "id",
        gettext_lazy("Identifier"),
        "id|identifiant|id str|tweet id|id tweet|message id|id message|uid|uuid|guid|uri|numero|n|no",
    ),
    Column(
        "at",
        gettext_lazy("Date"),
        "date et heure|date heure|datetime|date time|created at|horodatage|timestamp|published at|posted at|sent at"
        "|date de publication|date du message|recu le|moment|quand|date|jour",
    ),
    Column("hour", gettext_lazy("Time"), f"{HOUR}|heure d appel|heure locale"),
    Column(
        "author",
        gettext_lazy("Author"),
        "auteur|author|compte|screen name|user screen name|user name|username|account acct|utilisateur|user"
        "|expediteur|sender|appelant|telephone|from|de",
    ),
    Column("place", gettext_lazy("Location"), PLACE),
    Column("lat", gettext_lazy("Latitude"), LATITUDE),
    Column("lon", gettext_lazy("Longitude"), LONGITUDE),
    Column("link", gettext_lazy("Link"), f"{LINK}|source"),
)
MIN_MESSAGE_LENGTH = 12  # on average, in a column that is taken for the messages


@dataclass
class MessageImporter(Importer[MessageDraft]):
    user: User
    columns = COLUMNS
    keeps_withdrawn = True

    def guess_mapping(self, sheet: Sheet) -> dict[str, str]:
        """If no header names the messages, take the titles, or else the column with the most text."""
        mapping = super().guess_mapping(sheet)
        rows = sheet.rows[:200]
        if "text" in mapping.values():
            return mapping
        sizes = {each: sum(len(row.cells.get(each, "")) for row in rows) for each in mapping if not mapping[each]}
        wordy = [each for each, size in sizes.items() if size >= MIN_MESSAGE_LENGTH * len(rows)]
        title = next((header for header, name in mapping.items() if name == "title"), "")
        header = title or max(wordy, key=sizes.__getitem__, default="")
        return mapping | {header: "text"} if header else mapping

    def prepare(self, rows: list[Row[MessageDraft]]) -> None:
        self.order = dates.detect_date_order(row["at"] for row in rows)
        if not self.matcher.find(self.mapping)["text"]:
            note = _("The messages were read in the column “%(column)s”: none is called “message”.")
            self.report.notes += [note % {"column": header} for header, name in self.mapping.items() if name == "text"]

    def parse(self, row: Row[MessageDraft]) -> MessageDraft:
        values = {column.name: clean_line(row[column.name]) for column in COLUMNS}
        text = "\n".join(dict.fromkeys(filter(None, [values["title"], row["text"].strip()])))
        if not text:
            raise NotAllowedError(_("There is no message on this row."))
        raw_date = f"{values['at']} {values['hour']}".strip()
        zone = timezone.get_default_timezone()
        at = datetimes.parse_datetime(raw_date, zone, self.order, near=clock.today()) if raw_date else None
        if at and at.is_unclear and values["at"]:  # e.g. a time such as “in the morning”
            at = datetimes.parse_datetime(values["at"], zone, self.order)
        if at and at.is_unclear:
            row.doubts.append(_("The date cannot be read, and counts as now."))
        lat, lon = _parse_coordinates(values["lat"], values["lon"])
        if lat is None and (values["lat"] or values["lon"]):
            row.doubts.append(_("The coordinates are incomplete or invalid, and are left out."))
        link = values["link"]
        return MessageDraft(
            text=fit(Message, "text", text),
            origin=Origin.FILE,
            said_at=min(at.value, clock.now()) if at and at.value else None,
            external_id=ids.hash_secret("\n".join([values["id"], text, values["author"], raw_date])),
            author=values["author"],
            address=link if link.startswith(("http://", "https://")) and len(link) <= 500 else "",
            place=fit(Message, "place", values["place"]),
            lat=lat,
            lon=lon,
        )

    def describe(self, record: MessageDraft) -> Display:
        when = formatting.format_numeric_datetime(record.said_at) if record.said_at else ""
        return Display(record.text, [when, record.place], record.lat, record.lon)

    def get_key(self, record: MessageDraft) -> str:
        return record.external_id

    def find_known(self, keys: list[Any]) -> set[str]:
        stored = Message.objects.filter(room__situation=self.options["situation"], origin=Origin.FILE)
        return set(stored.filter(external_id__in=keys).values_list("external_id", flat=True))

    def save(self, rows: list[Row[MessageDraft]]) -> list[int]:
        """Ingest the messages and log the import. They join signals at once, so this cannot be undone."""
        room = actions.get_or_create_room(self.options["situation"])
        if ingest.ingest_messages(room=room, drafts=[row.record for row in rows]):
            seat = queries.find_seat(room, self.user)
            name = self.options["file"].name
            note = _("%(count)s messages imported from the file “%(name)s”") % {"count": len(rows), "name": name}
            draft = entries.EntryDraft(note, direction=Direction.IN, channel=Channel.OTHER)
            entries.create_entry(room=room, draft=draft, user=self.user, role=seat.role if seat else "")
        return []

    def summarize(self, count: int) -> str:
        return ngettext("%(number)s new message", "%(number)s new messages", count) % {"number": count}


def _parse_coordinates(lat: str, lon: str) -> tuple[float | None, float | None]:
    found = numbers.parse_number(lat, units={}).value, numbers.parse_number(lon, units={}).value
    if found[0] is None or found[1] is None or not any(found):
        return None, None
    return found if abs(found[0]) <= 90 and abs(found[1]) <= 180 else (None, None)
