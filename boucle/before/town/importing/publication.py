"""Decide which imported sites and shelters the user may publish. All other rows stay private."""

import hashlib
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _

from boucle.before.town.enums import NEVER_OPEN_STAKES
from boucle.before.town.importing.row_parser import ParsedRow
from boucle.commons.opendata.engine import cells, privacy, synonyms
from boucle.foundation import files
from boucle.foundation.core import text
from boucle.foundation.files.cells import confidentiality, scalars
from boucle.foundation.files.engine.headers import ROLE_WORDS

# In a shelter's access field, the mere word is enough.
PRIVATE_ACCESS = re.compile(r"\b(cl[ée]f?s?|code|digicode|badge)\b", re.IGNORECASE)
HOME = re.compile(
    r"^(familles?|epoux|consorts|domicile)\b|\b(chez|particuliers?|habitant|chambres? d.amis?|nounou)\b"
    r"|\bassistante?s? (maternel|familial)"
)
SENTENCE = re.compile(r"\b[a-zà-ÿ]{2,} [a-zà-ÿ]{2,}\b")  # codes and proper names have no two words in lower case
# A column is harmless if its header has one of these words.
NEUTRAL_WORDS = ROLE_WORDS | frozenset(
    "cuisine douche douches sanitaires wc toilettes parking pmr chauffage electrogene inondable surface capacite"
    " commune ville cp quartier".split()
)


@dataclass(frozen=True)
class Offer:
    """An imported row that the user may choose to publish. `fields` holds the values that would become public."""

    line: int
    fields: tuple[tuple[str, str], ...]  # (label, value)

    @property
    def token(self) -> str:
        """The value of the row's "publish" checkbox. It hashes the row, so editing the file cancels the tick."""
        return hashlib.sha256(repr((self.line, self.fields)).encode()).hexdigest()[:16]


class PublicationCheck:
    def __init__(self, columns: Mapping[str, str], rows: Sequence[files.Row], country: str) -> None:
        self.columns = columns
        self.country = country
        self.flags = cells.list_flag_columns({column for row in rows for column in row.cells})

    def find_file_refusal(self, row: files.Row) -> str:
        """Return a note if the file forbids publishing the row, or "". A blank consent cell counts as a no."""
        answers = {**row.cells, **{column: "" for column in self.flags if column not in row.cells}}
        confidential = (column for column, cell in row.cells.items() if confidentiality.is_confidential(cell))
        column = cells.find_excluding_column(answers, self.flags) or next(confidential, "")
        return _format_private_note(column, answers[column]) if column else ""

    def find_privacy_reason(self, row: files.Row, parsed: ParsedRow) -> str:
        """Return a note that says why the row stays private, or "" if it may be offered."""
        data = parsed.data
        if refusal := self.find_file_refusal(row):
            return refusal
        if data.get("variety") in NEVER_OPEN_STAKES:
            return _("Priority sites and vulnerable people are never shown to the public.")
        if self.is_personal(data):
            return _("Not shown to the public: it may hold personal details, a code or a key’s place.")
        if row.is_withdrawn or parsed.closure:
            return _("Not shown to the public, since it may no longer apply.")
        return next((_format_private_note(*each) for each in row.cells.items() if self.is_free_text(*each)), "")

    def is_personal(self, data: Mapping[str, str]) -> bool:
        shown = [value for name, value in data.items() if not name.startswith("contact_")]
        return bool(
            privacy.find_personal_text(shown, self.country)
            or privacy.is_person_name(data.get("name", ""))
            or any(HOME.search(text.fold(value)) or confidentiality.find_mark(value) for value in shown)
            or PRIVATE_ACCESS.search(data.get("access", ""))
        )

    def is_free_text(self, column: str, cell: str) -> bool:
        """Return whether a cell holds text that could be sensitive or could forbid publication.

        This is the case for the `need` field, and for a mark, a remark or a sentence in a column that is not imported.
        """
        if field := self.columns.get(column):
            return field == "need"
        is_understood = column in self.flags and scalars.parse_consent(cell) is not None
        if is_understood or NEUTRAL_WORDS.intersection(text.tokenize(column)):
            return False
        header = files.normalize_header(column)
        if confidentiality.find_mark(cell, column):
            return True
        if confidentiality.SECTOR_HEADER.search(header) or synonyms.GEOCODING_HEADER.search(header):
            return False
        is_remark = synonyms.REMARK_HEADER.search(header) or cells.is_about_publication(header)
        return bool(is_remark or SENTENCE.search(cell))


def _format_private_note(column: str, cell: str) -> str:
    note = _("Not shown to the public, because of the cell “%(column)s”: “%(cell)s”.")
    return note % {"column": column, "cell": cell[:120]}
