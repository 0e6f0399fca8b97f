"""Parse a social service's spreadsheet of vulnerable people. Unrecognised columns go into each person's remarks."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import timedelta
from functools import partial
from itertools import chain, islice, takewhile
from typing import BinaryIO

from django.utils.translation import gettext as _

from boucle.during.mutual_aid.register import columns, labels
from boucle.foundation import files
from boucle.foundation.core import clock, phones, text
from boucle.foundation.core.columns import fit
from boucle.foundation.files.cells import dates, refusals, scalars
from boucle.foundation.files.engine.readers import MAX_TABLE_BYTES
from boucle.foundation.files.queries import describe_sections
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories.addresses.values import Address

MAX_PEOPLE = 5000
MAX_WORKSHEETS = 50
SAMPLE_ROWS = 50
# Used to find phone numbers in free text. Incomplete numbers match too, so that staff can be warned.
_GAP = r"[ ./()\-\u00a0\u202f]{0,2}"
PHONE = re.compile(
    rf"(?<![\d+])(?<!\d\d\.)(?:(?:(?:\+|00)3[23]{_GAP}(?:\(?0\)?{_GAP})?|0)[1-9](?:{_GAP}\d){{7,8}}"
    rf"|(?:\+|00)\d(?:{_GAP}\d){{7,13}})(?!\d)"
)
HOUSE_NUMBER = re.compile(r"\d{1,4} ?(bis|ter|[a-z]|/\w+)?", re.IGNORECASE)
STREET_HEADING = re.compile(
    r"(rue|ruelle|quai|avenue|boulevard|bd|place|impasse|allee|chemin|route|chaussee|square|cite|venelle|lotissement"
    r"|lieu.dit) \w"
)
ISO_DATE = re.compile(r"(\d{4})-(\d\d)-(\d\d)")
BIRTH_DATE_COLUMN = re.compile(
    r"^(date (de )?)?naissance|^ne(e| e)? le\b|^ddn$|date of birth|birth ?date|geboortedatum"
)
BIRTH_SERIAL = re.compile(r"(?!19\d\d$|20\d\d$)[1-4]?\d{4}")  # a spreadsheet's day count, but not a year
SECTION_HEADING = re.compile(r"(quartier|secteur|hameau|zone|tournee|village|residence|commune|section)\b")
CONTACT_CONSENT = re.compile(rf"{columns.CONSENT.pattern}|^(sms|textos?|appels?|inscri\w+|a (appeler|contacter))\b")
DECEASED = re.compile(r"\b(dcd|decedee?|deces)\b|†|✝")
MOVED = re.compile(rf"\b(demenag(ement|ee?s?)\b|{refusals.MOVED_OUT})")
EXIT_DATE_COLUMN = re.compile(r"(date (de )?)?(sortie|radiation)( du registre)?|(sortie?|radiee?)( e)? le")
PRIVATE_COLUMN = re.compile(
    r"\b(niss|nir|iban|(registre|numero|n|no)\W+national|securite sociale|secu)\b"
)  # callers do not need these columns
# A French social security number, a Belgian national number or an IBAN, written in any cell.
PRIVATE_NUMBER = re.compile(
    r"(?<![\d+])(?<!\d[ .])(?:[12][ .]?\d\d[ .]?[01]\d[ .]?\d[\dAB](?:[ .]?\d{3}){2}(?:[ ./]?\d\d)?"
    r"|\d\d\.\d\d\.\d\d-\d{3}\.\d\d)(?!\d)"
    r"|\b[A-Z]{2}\d\d(?: ?\d{4}){3}(?: ?[\dA-Z]{4}\b){0,4}(?: ?\d{1,3}\b)?"
)


@dataclass(frozen=True)
class ListedPerson:
    name: str
    address: str = ""
    phones: tuple[str, ...] = ()
    remarks: str = ""
    source: str = ""  # position in the file
    section: str = field(default="", compare=False)  # its worksheet and heading
    cells: dict[str, str] = field(default_factory=dict, compare=False)  # the row, with its blank cells
    unread_phones: tuple[str, ...] = field(default=(), compare=False)  # the phone cells that could not be fully parsed
    line: int = field(default=0, compare=False)
    location: Address | None = field(default=None, compare=False, repr=False)  # of `address`, once it has been read


@dataclass
class ParsedRegister:
    people: list[ListedPerson] = field(default_factory=list)
    # People listed on a worksheet, or under a heading, of refusals or former entries.
    skipped: list[ListedPerson] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    call_warnings: list[str] = field(default_factory=list)
    columns: dict[str, str] = field(default_factory=dict)  # header → how it was read
    chosen: Mapping[str, str] = field(default_factory=dict)  # header → the role that the user gave it
    worksheets: tuple[str, ...] = ()

    def describe_sections(self, imported: Iterable[ListedPerson]) -> list[str]:
        listed = self.people + self.skipped
        return describe_sections((each.section for each in imported), (each.section for each in listed))


def parse_register(
    file: BinaryIO, name: str, country: str = "FR", chosen: Mapping[str, str] | None = None, worksheet: str = ""
) -> ParsedRegister:
    """Parse one worksheet, or all. Raise NotAllowedError if the file is unreadable, or lists nobody or too many.

    `name` is the file's name. `chosen` maps a header to the column role that the user selected in the preview.
    """
    parsed = ParsedRegister(chosen=chosen or {})
    read = partial(files.read_table, name=name, known=columns.KnownHeaders(), has_headings=False, lists_people=True)
    try:
        first = read(file)
    except files.UnreadableFileError as error:
        raise NotAllowedError(_(error.message) % error.values) from error
    if len(first.worksheets) > MAX_WORKSHEETS:
        raise NotAllowedError(_("This workbook has more than %(limit)d sheets: split it.") % {"limit": MAX_WORKSHEETS})
    if len(first.worksheets) < 2:
        _parse_table(first, "", country, parsed)
    bytes_left = MAX_TABLE_BYTES
    parsed.worksheets = first.worksheets
    wanted = [each for each in first.worksheets if worksheet in ("", each)]
    for sheet in wanted if len(first.worksheets) > 1 else ():
        try:
            table = read(file, sheet=sheet, max_bytes=bytes_left)
            rows = list(table.rows)
            bytes_left -= sum(row.size for row in rows)
            _parse_table(replace(table, rows=iter(rows)), sheet, country, parsed)
        except files.UnreadableFileError as error:
            if error.is_about_limits:  # the sheet may well list people
                raise NotAllowedError(_(error.message)) from error
            parsed.warnings.append(_format_skipped_worksheet(sheet))
    if parsed.skipped and not parsed.people:
        title = _("Not imported: on a sheet or under a heading of refusals or former entries")
        advice = _("To import them, rename that sheet or heading and import the file again.")
        left_out = ", ".join(f"{each.name} ({each.section})" for each in parsed.skipped)
        raise NotAllowedError(f"{title}. {left_out}. {advice}")
    if not parsed.people:
        raise NotAllowedError(
            _("No person was found. The first row should name the columns: Name, Address, Telephone.")
        )
    return parsed


def parse_phones(cell: str, country: str) -> list[str]:
    """Return the dialable numbers, restoring a leading zero that the spreadsheet dropped."""
    rest = " / ".join(scalars.parse_phones(PHONE.sub("/", cell), country))
    return PHONE.findall(cell) + PHONE.findall(rest)


def _list_row_warnings(person: ListedPerson, roles: dict[str, str], country: str) -> list[str]:
    warnings = []
    filled = [(roles.get(column), column, cell) for column, cell in person.cells.items() if cell]
    if {role for role, _column, _cell in filled} & columns.NAME_ROLES == {
        "first_name"
    } and "last_name" in roles.values():
        warnings.append(_("%(name)s (%(source)s): the surname is missing. Nothing is copied from the row above."))
    streets = [(column, cell) for role, column, cell in filled if role == "street"]
    if any(columns.is_second_address(column, cell, streets[0][1]) for column, cell in streets[1:]):
        warnings.append(_("%(name)s (%(source)s): the row has two addresses. The second is kept as a remark."))
    if "[…]" in f"{person.name} {person.address} {person.remarks}":
        warnings.append(_("%(name)s (%(source)s): a social security or bank number was left out."))
    if DECEASED.search(text.fold(f"{person.name} {person.address} {person.remarks}")):
        warnings.append(_("%(name)s (%(source)s): the row mentions a death. Check it before calling."))
    if any(_suggests_departure(column, cell) for _role, column, cell in filled):
        warnings.append(_("%(name)s (%(source)s): the row mentions a move or a past exit date. Check it."))
    if HOUSE_NUMBER.fullmatch(person.address):
        warnings.append(_("%(name)s (%(source)s): the address has no street."))
    if not all(phones.to_e164(phone, country) for phone in person.phones):
        warnings.append(_("%(name)s (%(source)s): a phone number seems to lack a digit."))
    return [warning % {"name": person.name, "source": person.source} for warning in warnings]


def _suggests_departure(column: str, cell: str) -> bool:
    day = dates.parse_date(cell).value if EXIT_DATE_COLUMN.fullmatch(files.normalize_header(column)) else None
    return day <= clock.today() if day else bool(MOVED.search(text.fold(cell)))


def _list_call_warnings(person: ListedPerson) -> list[str]:
    """Return warnings about unreadable phone numbers, and about refusals to be registered or contacted."""
    who = {"name": person.name, "source": person.source, "phones": ", ".join(person.phones)}
    warnings = [
        _choose_phone_warning(cell, person) % {**who, "cell": text.truncate(cell)} for cell in person.unread_phones
    ]
    warning = _("%(name)s (%(source)s): the column “%(column)s” says no. Check their consent before contacting them.")
    refused = [column for column, cell in person.cells.items() if text.fold(cell).startswith(("non", "refus", "no "))]
    return warnings + [warning % {**who, "column": each} for each in refused if CONTACT_CONSENT.search(text.fold(each))]


def _choose_phone_warning(cell: str, person: ListedPerson) -> str:
    if labels.remove_not_theirs(cell, PHONE) == cell:
        return _("%(name)s (%(source)s): check the phone number “%(cell)s”, which was not read in full.")
    warning = (
        _("%(name)s (%(source)s): “%(cell)s” says that a number does not answer. The cell is kept as a remark.")
        if labels.NO_ANSWER.search(text.fold(cell))
        else _("%(name)s (%(source)s): “%(cell)s” has an old number or somebody else’s. It is kept as a remark.")
    )
    calls = _("Numbers to call: %(phones)s.") if person.phones else _("This person has no number to call.")
    return f"{warning} {calls}"


def _parse_own_phones(cell: str, country: str) -> list[str]:
    return parse_phones(labels.remove_not_theirs(cell, PHONE), country)


def _is_unread_phone(cell: str, role: str | None, country: str) -> bool:
    if role == "unlabelled":
        return labels.remove_not_theirs(cell, PHONE) != cell
    if role != "phone" or not cell or scalars.parse_boolean(cell) is not None:
        return False
    numbers = _parse_own_phones(cell, country)
    return not numbers or _has_unread_digits(cell, numbers)


def _format_skipped_worksheet(sheet: str) -> str:
    return _("The sheet “%(sheet)s” has no names or phone numbers, and was not imported.") % {"sheet": sheet}


def _parse_table(table: files.Table, sheet: str, country: str, parsed: ParsedRegister) -> None:
    rows = iter(table.rows)
    first = list(islice(rows, SAMPLE_ROWS))
    by_header = {each: parsed.chosen.get(each, role) for each, role in columns.classify_columns(table.columns).items()}
    roles = _guess_roles(by_header, [row.cells for row in first], parsed, country)
    roles |= _ignore_hidden_remarks(table, roles, parsed)
    people: list[ListedPerson] = []
    former: list[ListedPerson] = []
    title, street = table.first_heading, ""
    for row in chain(first, rows):
        source = _("line %(line)d") % {"line": row.line}
        source = f"{sheet}, {source}" if sheet else source
        if row.problem in ("quote", "cells", "json"):
            parsed.warnings.append(
                _("Check %(source)s in your file: part of it could not be read.") % {"source": source}
            )
        if heading := _find_heading(row):
            warning = _("“%(heading)s” (%(source)s) was read as a heading, not as a person.")
            parsed.warnings.append(warning % {"heading": heading, "source": source})
            title = heading
            street = heading if STREET_HEADING.match(text.fold(heading)) else ""
        elif row.cells:
            own_roles = columns.classify_columns(list(row.cells)) if row.problem == "table" else roles
            person = _parse_row_in_street(row.cells, own_roles, source, country, street)
            excluded = next(filter(refusals.is_excluded_section, (table.worksheet, "" if street else title)), "")
            section = excluded or ", ".join(filter(None, (sheet, title)))
            person = replace(person, section=PRIVATE_NUMBER.sub("[…]", section), line=row.line)
            (former if excluded else people).append(person)
            parsed.warnings += _list_row_warnings(person, own_roles, country)
            parsed.call_warnings += _list_call_warnings(person)
        if len(parsed.people) + len(parsed.skipped) + len(people) + len(former) > MAX_PEOPLE:
            raise NotAllowedError(
                _("The list has more than %(limit)d people: split it by district.") % {"limit": MAX_PEOPLE}
            )
    if not columns.NAME_ROLES & set(by_header.values()) and not any(each.phones for each in people + former):
        parsed.warnings.append(_format_skipped_worksheet(sheet))
        return
    parsed.people += people
    parsed.skipped += former
    _report_columns(table, roles, sheet, parsed)


def _guess_roles(
    roles: dict[str, str], rows: list[dict[str, str]], parsed: ParsedRegister, country: str
) -> dict[str, str]:
    def is_phone(cell: str) -> bool:
        return not re.search(r"[^\W\d_]{3}", cell) and any(
            phones.to_e164(each, country) for each in parse_phones(cell, country)
        )

    return columns.guess_phone_columns(
        columns.guess_name_column(roles, rows, parsed.chosen), rows, parsed.chosen, is_phone
    )


def _ignore_hidden_remarks(table: files.Table, roles: dict[str, str], parsed: ParsedRegister) -> dict[str, str]:
    """Return {column: "ignored"} for the workbook's hidden columns that would otherwise become remarks.

    Remarks are shown to the staff who make the calls, and a hidden column was not meant to be seen. A column whose role
    the user chose is left alone. Each ignored column adds a warning to `parsed`.
    """
    hidden = [note.values["hidden_column"] for note in table.notes if "hidden_column" in note.values]
    ignored = [each for each in hidden if roles.get(each) in ("other", "remarks") and each not in parsed.chosen]
    parsed.warnings += [_("The hidden column “%(column)s” was not imported.") % {"column": each} for each in ignored]
    return dict.fromkeys(ignored, "ignored")


def _report_columns(table: files.Table, roles: dict[str, str], sheet: str, parsed: ParsedRegister) -> None:
    for column, role in roles.items():
        label = columns.ROLE_LABELS.get(role) or _("a remark")
        if role == "number" and not _is_next_to_street(column, roles):
            label = _("a remark") if "street" in roles.values() else _("a remark, or a house number under a street")
        if not PRIVATE_COLUMN.search(text.fold(column)):
            parsed.columns.setdefault(column, str(label))
    warning = _("The column “%(column)s” is not needed for calls, and was not imported.")
    parsed.warnings += [warning % {"column": each} for each in table.columns if PRIVATE_COLUMN.search(text.fold(each))]
    notes = [_(note.message) % note.values for note in table.notes if note.code not in ("sheet", "unnamed")]
    notes = [PRIVATE_NUMBER.sub("[…]", note) for note in notes]  # notes quote the file's cells and comments
    parsed.warnings += [f"{sheet} · {note}" if sheet else note for note in notes]


def _find_heading(row: files.Row) -> str:
    cell = next(iter(row.cells.values())) if len(row.cells) == 1 else ""
    patterns = (SECTION_HEADING, STREET_HEADING)
    return cell if row.heading or any(each.match(text.fold(cell)) for each in patterns) else ""


def _parse_row_in_street(
    cells: dict[str, str], roles: dict[str, str], source: str, country: str, street: str
) -> ListedPerson:
    """Parse a row. If its address is only a house number, add the street from the heading above it."""
    if street and "street" not in roles.values():
        houses = [each for each, cell in cells.items() if roles.get(each) == "number" and HOUSE_NUMBER.fullmatch(cell)]
        roles = roles | dict.fromkeys(houses[:1], "street")
    person = _parse_row(cells, roles, source, country)
    number, comma, rest = person.address.partition(",")
    is_lone = street and HOUSE_NUMBER.fullmatch(number) and not STREET_HEADING.search(text.fold(rest))
    return replace(person, address=fit(Contact, "street", f"{number} {street}{comma}{rest}")) if is_lone else person


def _format_cell(column: str, cell: str) -> str:
    """Format a boolean as yes or no, and an ISO date or a numeric date of birth as dd/mm/yyyy."""
    if BIRTH_SERIAL.fullmatch(cell) and BIRTH_DATE_COLUMN.search(" ".join(text.tokenize(column))):
        return f"{dates.EPOCH + timedelta(days=int(cell)):%d/%m/%Y} ({cell})"
    if cell in ("true", "false"):
        return _("yes") if cell == "true" else _("no")
    return "/".join(found.groups()[::-1]) if (found := ISO_DATE.fullmatch(cell)) else text.clean_line(cell)


def _group_cells_by_role(cells: dict[str, str], roles: dict[str, str], country: str) -> dict[str, list[str]]:
    """Group a row's values by column role.

    If a phone cell holds anything besides phone numbers, the whole cell is also kept as a remark.
    """
    parts: dict[str, list[str]] = {role: [] for role in columns.COLUMN_ROLES}
    for column, cell in cells.items():
        role = roles.get(column, "other")
        if role == "street" and parts[role] and columns.is_second_address(column, cell, parts[role][0]):
            role = "other"
        numbers = _parse_own_phones(cell, country) if role in ("phone", "number", "unlabelled") else []
        parts["phone"] += numbers
        if numbers and not re.search(r"[^\W\d_]{3}", cell) and not _has_unread_digits(cell, numbers):
            continue
        if role == "number" and HOUSE_NUMBER.fullmatch(cell) and _is_next_to_street(column, roles):
            parts["number"].append(cell)
        elif role in ("other", "phone", "number", "unlabelled", "third_party", "consent"):
            value = (
                scalars.restore_phone_prefix(cell, country)
                if re.search(columns.COLUMN_ROLES["phone"], text.fold(column))
                else cell
            )
            who = _label_third_party(column, list(roles)) if role == "third_party" else column
            parts["other"].append(
                value if who.startswith("#") else _("%(who)s: %(words)s") % {"who": who, "words": value}
            )
        else:
            parts[role].append(f"{column} {cell}" if role == "flat" else cell)
    return parts


def _label_third_party(column: str, headers: list[str]) -> str:
    owner = columns.find_third_party(column, headers) or _("Emergency contact")
    return column if owner == column or columns.NAMES_CONTACT.search(text.fold(column)) else f"{owner}, {column}"


def _has_unread_digits(cell: str, numbers: list[str]) -> bool:
    return sum(map(str.isdigit, cell.removesuffix(".0"))) > sum(map(str.isdigit, "".join(numbers)))


def _guess_unlabelled_name(cells: dict[str, str]) -> str:
    """Guess a name from the columns that have no header. Use the first one or two adjacent cells without digits."""
    values = [cell if column.startswith("#") and not re.search(r"\d|@", cell) else "" for column, cell in cells.items()]
    start = next((index for index, value in enumerate(values) if value), 0)
    return " ".join(takewhile(bool, values[start : start + 2]))


def _parse_row(raw: dict[str, str], roles: dict[str, str], source: str, country: str) -> ListedPerson:
    cells = {
        column: PRIVATE_NUMBER.sub("[…]", _format_cell(column, cell))
        for column, cell in raw.items()
        if not PRIVATE_COLUMN.search(text.fold(column)) and roles.get(column) != "ignored"
    }
    parts = _group_cells_by_role(cells, roles, country)
    name = " ".join(parts["first_name"] + parts["last_name"] + parts["full_name"])
    if not name and not {"full_name", "last_name"} & set(roles.values()):
        name = _guess_unlabelled_name(cells)
    name = columns.add_title(name, _find_title(cells))
    street = ", ".join(parts["street"])
    if re.match(r"\d", street):  # the street already starts with a house number, so this may be a row number
        numbers = [each for each in parts["number"] if not street.startswith(f"{each} ")]
        parts["other"] += [_("%(who)s: %(words)s") % {"who": "N°", "words": each} for each in numbers]
        parts["number"] = []
    address = ", ".join(
        filter(None, [" ".join([*parts["number"], street]).strip(), *parts["flat"], " ".join(parts["town"])])
    )
    overflow = [value for value, field in ((name, "name"), (address, "street")) if fit(Contact, field, value) != value]
    return ListedPerson(
        name=fit(Contact, "name", name) or _("No name (%(source)s)") % {"source": source},
        address=fit(Contact, "street", address),
        phones=tuple({phones.normalize(phone, country): phone for phone in parts["phone"]}.values()),
        remarks="\n".join(parts["remarks"] + parts["other"] + overflow),
        source=source,
        cells=dict.fromkeys(roles, "") | cells,
        unread_phones=tuple(
            cell for column, cell in cells.items() if _is_unread_phone(cell, roles.get(column), country)
        ),
    )


def _find_title(cells: dict[str, str]) -> str:
    """Return the cell that gives the person's title (M., Mme) or sex, or "".

    Columns after one about a relative or another third party are ignored, because they may describe that person.
    """
    own = takewhile(lambda column: not columns.THIRD_PARTY.search(text.fold(column)), cells)
    return next((cells[each] for each in own if columns.TITLE_COLUMN.fullmatch(" ".join(text.tokenize(each)))), "")


def _is_next_to_street(column: str, roles: dict[str, str]) -> bool:
    """Return whether a column of numbers is next to the street column. If so, it holds house numbers."""
    position = list(roles).index(column)
    return "street" in list(roles.values())[max(0, position - 1) : position + 2]
