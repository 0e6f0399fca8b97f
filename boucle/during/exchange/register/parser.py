"""Parse a social service's spreadsheet of vulnerable people. Unrecognised columns go into each person's remarks."""

import re
from dataclasses import dataclass, field
from typing import BinaryIO

from django.utils.translation import gettext as _

from boucle.foundation import files
from boucle.foundation.core import phones, text
from boucle.foundation.files.cells import scalars
from boucle.foundation.lifecycle.rules import NotAllowedError

MAX_PEOPLE = 5000
MAX_WORKSHEETS = 50
# Finds numbers in free text, including those that lack a digit, so that staff are warned about them.
_GAP = r"[ ./()\-\u00a0\u202f]{0,2}"
PHONE = re.compile(
    rf"(?<![\d+])(?<!\d\d\.)(?:(?:(?:\+|00)3[23]{_GAP}(?:\(?0\)?{_GAP})?|0)[1-9](?:{_GAP}\d){{7,8}}"
    rf"|(?:\+|00)\d(?:{_GAP}\d){{7,13}})(?!\d)"
)
HOUSE_NUMBER = re.compile(r"\d{1,4} ?(bis|ter|[a-z]|/\w+)?", re.IGNORECASE)
# This must not match "Sorties d'hôpital", which lists some of the frailest people.
ARCHIVE_WORKSHEET = re.compile(r"\b(archives?|archivee?s|decedee?s?|deces|radiee?s?|radiations?)\b|^sortie?s( \d+)?$")
SECTION_HEADING = re.compile(r"(quartier|secteur|hameau|zone|tournee|village|residence|commune|section)\b")
FORMER_HEADING = re.compile(
    r"(personnes )?(decedee?s|radiee?s|sortie?s (du registre|de la liste))\b|(archives|radiations|anciens inscrits)\b"
)
DECEASED = re.compile(r"\b(dcd|decedee?|deces)\b|†|✝")
PRIVATE_COLUMN = re.compile(
    r"\b(niss|nir|iban|(registre|numero|n|no)\W+national|securite sociale|secu)\b"
)  # callers do not need these columns
# A French social security number, a Belgian national number or an IBAN, written in any cell.
PRIVATE_NUMBER = re.compile(
    r"(?<![\d+])(?<!\d[ .])(?:[12][ .]?\d\d[ .]?[01]\d[ .]?\d[\dAB](?:[ .]?\d{3}){2}(?:[ ./]?\d\d)?"
    r"|\d\d\.\d\d\.\d\d-\d{3}\.\d\d)(?!\d)"
    r"|\b[A-Z]{2}\d\d(?: ?\d{4}){3}(?: ?[\dA-Z]{4}\b){0,4}(?: ?\d{1,3}\b)?"
)
THIRD_PARTY = re.compile(
    r"prevenir|urgence|referent|medecin|tut(eur|rice)|voisin|aidant|proche|confiance|\blien\b|infirmi"
    r"|\b(aides?|soins?|repas) (a domicile|menagere)|auxiliaire|^contact (pre)?nom"
)
# The first pattern that matches a folded header gives the role of its column.
COLUMN_ROLES = {
    "other": r"prevenir|urgence|referent|medecin|tut(eur|rice|elle)|voisin|aidant|proche|infirmi|confiance|\bfille\b"
    r"|\bfils\b|enfant|conjoint|(?<!nom de )famille|(nom|tel|telephone|prenom|adresse) (du )?contact"
    r"|contact (name|phone|nom|prenom)|\b(aides?|soins?|repas|visites?) a domicile"
    r"|emergency|\bkin\b|mail|courriel|naissance|dossier|secu|acces|digicode|mobilite|service|organisme",
    "phone": r"\b(tel\d?|telephones?|telephonique|phone|portable|port|mobile|gsm|fixe|telefoon|telefon)\b",
    "number": r"^(n|no|num|numero|nr)( de| dans la)?( maison| rue| voie| voirie)?$|^(huis|haus)(nummer|nr)$",
    "flat": r"^(n |no |numero )?(de |d )?(bte|boite|bus|app?t|appart|appartement|etage|bat|batiment|esc|escalier|porte"
    r"|chambre|complement( d adresse)?)$",
    "street": r"adres|address|\b(rue|voie|domicile|lieu dit|hameau|street|straat|strasse)\b",
    "full_name": r"\bnoms?\b.*\bprenoms?\b|\bprenoms?\b.*\bnoms?\b|nom complet|full name",
    "first_name": r"\b(prenoms?|first name|voornaam|vorname)\b",
    "town": r"\b(commune|ville|localite|village|cp|code postal|town|city|gemeente)\b",
    "last_name": r"\b(noms?|name|surname|naam|achternaam|nachname|patronyme)\b"
    r"|^(personne|beneficiaire|identite|usager|administre|habitant|resident|inscrit)s?( concernee?s?)?$",
    "remarks": r"^(remarque|note|observation|commentaire|a savoir|remark|comment)s?$",
    "unlabelled": r"^(\d*|contact|coordonnees)$",
}


class _KnownHeaders:
    def __contains__(self, header: object) -> bool:
        return _classify_header(str(header)) in ("phone", "full_name", "first_name", "last_name") or header in (
            "adresse",
            "rue",
            "observations",
        )


@dataclass(frozen=True)
class ListedPerson:
    name: str
    address: str = ""
    phones: tuple[str, ...] = ()
    remarks: str = ""
    source: str = ""  # position in the file

    def build_key(self, country: str) -> tuple[str, ...]:
        """Return the person's deduplication key, made of their name and address.

        Without an address, the first phone number is used instead.
        """
        place = text.tokenize(self.address) or [phones.normalize(phone, country) for phone in self.phones[:1]]
        return (*sorted(text.tokenize(self.name)), "@", *sorted(place))


@dataclass
class ParsedRegister:
    people: list[ListedPerson] = field(default_factory=list)
    skipped: list[ListedPerson] = field(default_factory=list)  # from a worksheet or a section of former entries
    warnings: list[str] = field(default_factory=list)


def parse_register(file: BinaryIO, name: str, country: str = "FR") -> ParsedRegister:
    """Parse every worksheet. Raise NotAllowedError if the file lists nobody, or too many people."""
    parsed = ParsedRegister()
    try:
        first = files.read_table(file, name=name, known=_KnownHeaders(), has_headings=False)
    except files.UnreadableFileError as error:
        raise NotAllowedError(_(error.message) % error.values) from error
    if len(first.worksheets) > MAX_WORKSHEETS:
        raise NotAllowedError(_("This workbook has more than %(most)d sheets: split it.") % {"most": MAX_WORKSHEETS})
    if len(first.worksheets) < 2:
        _parse_table(first, "", country, parsed)
    for sheet in first.worksheets if len(first.worksheets) > 1 else ():
        try:
            _parse_table(
                files.read_table(file, name=name, sheet=sheet, known=_KnownHeaders(), has_headings=False),
                sheet,
                country,
                parsed,
            )
        except files.UnreadableFileError:
            parsed.warnings.append(_format_skipped_worksheet(sheet))
    if not parsed.people:
        raise NotAllowedError(
            _("No person was found. The first row should name the columns: Name, Address, Telephone.")
        )
    return parsed


def parse_phones(cell: str, country: str) -> list[str]:
    """Return the dialable numbers, restoring a leading zero that the spreadsheet dropped."""
    rest = " / ".join(scalars.parse_phones(PHONE.sub("/", cell), country))
    return PHONE.findall(cell) + PHONE.findall(rest)


def _classify_header(header: str) -> str:
    folded = " ".join(text.tokenize(header))
    return next((role for role, pattern in COLUMN_ROLES.items() if re.search(pattern, folded)), "other")


def _classify_columns(columns: list[str]) -> dict[str, str]:
    """Map each column to the kind of data it holds.

    A "Nom" or "Tél." column repeated after "Personne à prévenir" describes the emergency contact.
    """
    roles: dict[str, str] = {}
    before_third_party: set[str] = set()
    for column in columns:
        role = _classify_header(column)
        if THIRD_PARTY.search(text.fold(column)):
            before_third_party = set(roles.values()) - {"remarks", "unlabelled"}
        roles[column] = "other" if role in before_third_party else role
    return roles


def _list_row_warnings(person: ListedPerson, country: str) -> list[str]:
    warnings = []
    if "[…]" in f"{person.name} {person.address} {person.remarks}":
        warnings.append(_("%(name)s (%(source)s): a social security or bank number was left out."))
    if DECEASED.search(text.fold(f"{person.name} {person.address} {person.remarks}")):
        warnings.append(_("%(name)s (%(source)s): the row mentions a death. Check it before calling."))
    if not all(phones.to_e164(phone, country) for phone in person.phones):
        warnings.append(_("%(name)s (%(source)s): a phone number seems to lack a digit."))
    return [warning % {"name": person.name, "source": person.source} for warning in warnings]


def _format_skipped_worksheet(sheet: str) -> str:
    return _("The sheet “%(sheet)s” has no names or phone numbers, and was not imported.") % {"sheet": sheet}


def _parse_table(table: files.Table, sheet: str, country: str, parsed: ParsedRegister) -> None:
    roles = _classify_columns(table.columns)
    people: list[ListedPerson] = []
    former: list[ListedPerson] = []
    section = people
    for row in table.rows:
        source = _("line %(line)d") % {"line": row.line}
        source = f"{sheet}, {source}" if sheet else source
        if row.problem in ("quote", "cells", "json"):
            parsed.warnings.append(
                _("Check %(source)s in your file: part of it could not be read.") % {"source": source}
            )
        if heading := _find_heading(row):
            warning = _("“%(heading)s” (%(source)s) was read as a heading, not as a person.")
            parsed.warnings.append(warning % {"heading": heading, "source": source})
            section = former if FORMER_HEADING.match(text.fold(heading)) else people
        elif row.cells:
            own_roles = _classify_columns(list(row.cells)) if row.problem == "table" else roles
            section.append(_parse_row(row.cells, own_roles, source, country))
            parsed.warnings += _list_row_warnings(section[-1], country)
        if len(parsed.people) + len(parsed.skipped) + len(people) + len(former) > MAX_PEOPLE:
            raise NotAllowedError(
                _("The list has more than %(most)d people: cut it by district.") % {"most": MAX_PEOPLE}
            )
    if not {"full_name", "last_name", "first_name"} & set(roles.values()) and not any(each.phones for each in people):
        parsed.warnings.append(_format_skipped_worksheet(sheet))
        return
    (parsed.skipped if ARCHIVE_WORKSHEET.search(text.fold(sheet)) else parsed.people).extend(people)
    parsed.skipped += former
    warning = _("The column “%(column)s” is not needed for calls, and was not imported.")
    parsed.warnings += [warning % {"column": each} for each in table.columns if PRIVATE_COLUMN.search(text.fold(each))]
    notes = [_(note.message) % note.values for note in table.notes if note.code not in ("sheet", "unnamed")]
    notes = [PRIVATE_NUMBER.sub("[…]", note) for note in notes]  # they quote cells and comments
    parsed.warnings += [f"{sheet} · {note}" if sheet else note for note in notes]


def _find_heading(row: files.Row) -> str:
    cell = next(iter(row.cells.values())) if len(row.cells) == 1 else ""
    return (
        cell if row.heading or SECTION_HEADING.match(text.fold(cell)) or FORMER_HEADING.match(text.fold(cell)) else ""
    )


def _parse_row(cells: dict[str, str], roles: dict[str, str], source: str, country: str) -> ListedPerson:
    parts: dict[str, list[str]] = {role: [] for role in COLUMN_ROLES}
    for column, raw in cells.items():
        role, cell = roles.get(column, "other"), PRIVATE_NUMBER.sub("[…]", text.clean_line(raw))
        if PRIVATE_COLUMN.search(text.fold(column)):
            continue
        numbers = parse_phones(cell, country) if role in ("phone", "number", "unlabelled") else []
        parts["phone"] += numbers
        if numbers and not re.search(r"[^\W\d_]{3}", cell) and len(re.findall(r"\d", cell)) <= 12 * len(numbers):
            continue
        if role == "number" and HOUSE_NUMBER.fullmatch(cell) and _is_next_to_street(column, roles):
            parts["number"].append(cell)
        elif role in ("other", "phone", "number", "unlabelled"):
            value = (
                scalars.restore_phone_prefix(cell, country)
                if re.search(COLUMN_ROLES["phone"], text.fold(column))
                else cell
            )
            parts["other"].append(
                value if column.startswith("#") else _("%(who)s: %(words)s") % {"who": column, "words": value}
            )
        else:
            parts[role].append(f"{column} {cell}" if role == "flat" else cell)
    name = " ".join(parts["first_name"] + parts["last_name"] + parts["full_name"])
    if not name and not {"full_name", "last_name"} & set(roles.values()):
        name = " ".join([cell for cell in cells.values() if not re.search(r"\d", cell)][:2])
    street = ", ".join(parts["street"])
    if re.match(r"\d", street):  # the street already starts with a house number, so the number column holds row numbers
        parts["number"] = []
    address = ", ".join(
        filter(None, [" ".join([*parts["number"], street]).strip(), *parts["flat"], " ".join(parts["town"])])
    )
    overflow = [value for value, limit in ((name, 80), (address, 200)) if len(value) > limit]
    return ListedPerson(
        name=name[:80] or _("No name (%(source)s)") % {"source": source},
        address=address[:200],
        phones=tuple({phones.normalize(phone, country): phone for phone in parts["phone"]}.values()),
        remarks="\n".join(parts["remarks"] + parts["other"] + overflow),
        source=source,
    )


def _is_next_to_street(column: str, roles: dict[str, str]) -> bool:
    """Return whether a column of numbers is next to the street column. If so, it holds house numbers."""
    position = list(roles).index(column)
    return "street" in list(roles.values())[max(0, position - 1) : position + 2]
