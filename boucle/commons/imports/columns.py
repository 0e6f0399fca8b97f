"""The columns that an importer declares, their common headers, and their matching with a file's headers."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from boucle.foundation import files

DAY = "date|jour|day"
HOUR = "heure|hour|time"
TEXT = "message|texte|text"
EVENT = "fait|evenement|quoi|what"
PLACE = "lieu|place|adresse|address|localisation|location|endroit|rue|quartier|commune|ville|city"
LATITUDE = "lat|latitude|y"
LONGITUDE = "lon|lng|long|longitude|x"
LINK = "lien|url|link|permalien|permalink|adresse web"


@dataclass(frozen=True)
class Column:
    name: str
    label: Any  # lazy translation
    headers: str  # normalised, likeliest first, separated by "|"
    required: bool = False

    def find_headers(self, headers: Sequence[str]) -> list[str]:
        """Return those of a file's headers that may name this column, likeliest first."""
        folded = {header: files.normalize_header(header) for header in headers}
        return [header for name in self.headers.split("|") for header in headers if folded[header] == name]


def match_headers(columns: Sequence[Column], headers: Sequence[str], rows: Sequence[files.Row]) -> dict[str, str]:
    """Map each header to a column's name, or to "". A column takes its likeliest header that has values."""
    mapping = dict.fromkeys(headers, "")
    filled = {header for row in rows for header in row.cells}
    for column in columns:
        if free := [header for header in column.find_headers(headers) if not mapping[header]]:
            mapping[next((header for header in free if header in filled), free[0])] = column.name
    return mapping


def find_rivals(column: Column, mapping: Mapping[str, str], rows: Sequence[files.Row]) -> list[str]:
    """Return the headers that compete for a column. An empty column, or a copy of another, does not compete."""
    by_content: dict[tuple[str, ...], str] = {}
    for header in column.find_headers([each for each, name in mapping.items() if name in ("", column.name)]):
        if any(content := tuple(row.cells.get(header, "") for row in rows)):
            by_content.setdefault(content, header)
    return list(by_content.values()) if len(by_content) > 1 else []
