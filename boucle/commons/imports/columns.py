"""The columns that an importer declares, their common headers, and their matching with a file's headers."""

from collections.abc import Sequence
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
NAME = "nom|name"
FIRST_NAME = "prenom|prenoms|first name|firstname|prenom du contact"
FULL_NAME = "nom et prenom|nom prenom|prenom nom|prenom et nom"
ADDRESS = "adresse|address|rue"
PHONE = "telephone|tel|phone"  # these do not say whose number it is
LANDLINE = "telephone fixe|tel fixe|fixe"
PRIVATE_PHONE = "telephone prive|portable|mobile|telephone du contact|telephone contact|tel portable|gsm"
PHONE_WORDS = f"{PHONE}|telephones|portable|mobile|gsm"  # anywhere in a header
ANY_PHONE = rf"{PHONE_WORDS}|tel\d|telephonique|port|fixe|telefoon|telefon"  # a pattern, for lists of people
EMAIL = (
    "courriel|email|e mail|mail|mel|adresse courriel|adresse email|adresse e mail|adresse mail|adresse mel"
    "|adresse electronique"
)
EMAIL_HEADERS = (  # with those that belong to a person
    *EMAIL.split("|"),
    *(
        f"{word} {use}"
        for use in ("pro", "professionnel", "perso", "personnel")
        for word in ("mail", "email", "courriel", "mel")
    ),
)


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


def drop_copies(headers: Sequence[str], rows: Sequence[files.Row]) -> list[str]:
    """Return the headers whose column is neither empty nor a copy of an earlier one."""
    by_content: dict[tuple[str, ...], str] = {}
    for header in headers:
        if any(content := tuple(row.cells.get(header, "") for row in rows)):
            by_content.setdefault(content, header)
    return list(by_content.values())
