"""Split a .pb file into sections of numbered rows, and parse numeric cells."""

import csv
import io
import re
from collections.abc import Iterator
from decimal import Decimal, InvalidOperation

from boucle.together.consultations.engine import errors
from boucle.together.consultations.engine.errors import gettext_noop as _

SECTIONS = ("META", "PROJECTS", "VOTES")
REQUIRED_COLUMNS = {"META": ("key", "value"), "PROJECTS": ("project_id", "cost"), "VOTES": ("voter_id", "vote")}

DUPLICATE_SECTION = _("Line %(line)s: the section %(section)s begins a second time.")
NO_SECTION = _("Line %(line)s comes before the first section: the file begins with a line “META”.")
SECTION_MISSING = _("The section %(section)s is missing: a line that holds this word alone.")
MALFORMED_ROW = _("%(section)s, line %(line)s: more cells than columns, or a quotation mark that is not closed.")
COLUMN_MISSING = _("%(section)s, line %(line)s: the column “%(column)s” is missing from the first line of the section.")
EMPTY_CELL = _("%(section)s, line %(line)s: “%(column)s” is empty.")
DUPLICATE_VALUE = _("%(section)s, line %(line)s: “%(value)s” appears twice.")
INVALID_NUMBER = _("%(section)s, line %(line)s: “%(value)s” is not a valid number here.")

META_HEADER = re.compile(r"^\"?key\"?([;,\t])\"?value\"?", re.IGNORECASE | re.MULTILINE)
Row = tuple[int, dict[str, str]]


def split_sections(text: str) -> dict[str, list[Row]]:
    sections: dict[str, list[Row]] = {}
    section, columns = "", None
    for line, cells in _iter_rows(text):
        if cells[0].strip().upper() in SECTIONS and not any(cell.strip() for cell in cells[1:]):
            section, columns = cells[0].strip().upper(), None
            if section in sections:
                raise errors.TranslatableError(DUPLICATE_SECTION, section=section, line=line)
            sections[section] = []
        elif not section:
            raise errors.TranslatableError(NO_SECTION, line=line)
        elif columns is None:
            columns = _parse_header(cells, section, line)
        else:
            sections[section].append((line, _to_row_dict(columns, cells, section, line)))
    if missing := [name for name in SECTIONS if name not in sections]:
        raise errors.TranslatableError(SECTION_MISSING, section=missing[0])
    return sections


def _iter_rows(text: str) -> Iterator[tuple[int, list[str]]]:
    text = text.removeprefix("\ufeff")
    header_match = META_HEADER.search(text)  # a spreadsheet may have changed the delimiter
    reader = csv.reader(io.StringIO(text, newline=""), delimiter=header_match[1] if header_match else ";")
    try:
        for cells in reader:
            if any(cell.strip() for cell in cells):
                yield reader.line_num, cells
    except csv.Error:
        raise errors.TranslatableError(MALFORMED_ROW, section="", line=reader.line_num) from None


def _parse_header(cells: list[str], section: str, line: int) -> list[str]:
    columns = [cell.strip().lower() for cell in cells]
    while columns and not columns[-1]:
        columns.pop()
    for name in REQUIRED_COLUMNS[section]:
        if name not in columns:
            raise errors.TranslatableError(COLUMN_MISSING, section=section, line=line, column=name)
    return columns


def _to_row_dict(columns: list[str], cells: list[str], section: str, line: int) -> dict[str, str]:
    """Map a row's cells to columns. Trailing empty cells may be omitted, and a META value may contain semicolons."""
    if section == "META":
        cells = [cells[0], ";".join(cells[1:]).rstrip("; ")]
    if any(cells[len(columns) :]):
        raise errors.TranslatableError(MALFORMED_ROW, section=section, line=line)
    padded = [*cells, *[""] * (len(columns) - len(cells))]
    return dict(zip(columns, (cell.strip() for cell in padded), strict=False))


def iter_unique_rows(parsed: list[Row], section: str, column: str) -> Iterator[Row]:
    seen = set()
    for line, row in parsed:
        if not row[column]:
            raise errors.TranslatableError(EMPTY_CELL, section=section, line=line, column=column)
        if row[column] in seen:
            raise errors.TranslatableError(DUPLICATE_VALUE, section=section, line=line, value=row[column])
        seen.add(row[column])
        yield line, row


def compute_unit(sections: dict[str, list[Row]]) -> int:
    """Return the power of ten that makes every amount in the file an integer."""
    amounts = [parse_decimal(row["cost"], "PROJECTS", line) for line, row in sections["PROJECTS"]]
    amounts += [parse_decimal(row["value"], "META", line) for line, row in sections["META"] if row["key"] == "budget"]
    exponents = (amount.normalize().as_tuple().exponent for amount in amounts)
    return int(10 ** max([0, *(-exponent for exponent in exponents if isinstance(exponent, int))]))


def parse_int(cell: str, section: str, line: int) -> int:
    parsed = parse_decimal(cell, section, line, minimum=None)
    if parsed != parsed.to_integral_value():
        raise errors.TranslatableError(INVALID_NUMBER, section=section, line=line, value=cell)
    return int(parsed)


def parse_decimal(cell: str, section: str, line: int, minimum: int | None = 0) -> Decimal:
    try:
        parsed = Decimal(cell)
    except InvalidOperation:
        raise errors.TranslatableError(INVALID_NUMBER, section=section, line=line, value=cell) from None
    if not parsed.is_finite() or abs(parsed.adjusted()) > 15 or (minimum is not None and parsed < minimum):
        raise errors.TranslatableError(INVALID_NUMBER, section=section, line=line, value=cell)
    return parsed
