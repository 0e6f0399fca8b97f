"""Find the header and data rows among lines of cells, skipping titles, totals and footnotes."""

import re
from collections import Counter
from collections.abc import Container, Iterable, Iterator, Sequence
from itertools import chain, islice, zip_longest

from boucle.foundation.core import text
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.engine.table import Line, Note, Row, UnreadableFileError

HEADER_SEARCH_LINES = 60
MAX_FOOTER_LINES = 20
PREAMBLE_NOTE = _("Read from line %(line)s on: what stands above is no part of the list.")
FOOTER_NOTE = _("Line %(line)s stands under the list and is no row: “%(said)s”.")
HIDDEN_COLUMN_NOTE = _("The column “%(hidden_column)s” is hidden in the workbook.")
NO_HEADER_NOTE = _("The first line holds no names of columns: say what each column is.")
TOTAL = re.compile(r"(sous[- ]?)?tota(l|ux)( general| generaux)?|grand total|somme|sum")
REMARK = re.compile(r"\*|source|nb\b|note|remarque|mise a jour|mis a jour|fait |export|edit")
SINGLE_CELL_TOTAL = re.compile(r"tota(l|ux)( general)? ?:? ?\d[\d ]*( \w+){0,2}")  # “Total : 42 associations”
AMOUNT = re.compile(r"[\d\s.,:€%+-]+")
DATA_VALUE = re.compile(r"[+-]?[\d\s.,/()-]*\d[\d\s.,/()-]*|\S+@\S+\.\S+|https?://\S+")  # cannot be a column name
MIN_VALUE_DIGITS = 5  # a column may be named “2025”
# Spreadsheet formula errors and database nulls.
NULL_VALUES = frozenset(
    "#N/A #REF! #VALUE! #VALEUR! #NAME? #NOM? #DIV/0! #NUM! #NOMBRE! #NULL! #NUL! NULL null NaN nan".split()
)
UNIT_CELL = re.compile(r"[-–—.]+|\([^)]*\)|\[[^\]]*\]|%|€")


def normalize_header(name: str) -> str:
    """Normalize for comparison: `Code_Postal (obligatoire) *` becomes `code postal`."""
    return " ".join(text.tokenize(re.sub(r"\([^)]*\)", " ", name))) or " ".join(text.tokenize(name))


def extract_table(
    lines: Iterable[Line], known: Container[str], notes: list[Note], *, hidden: Container[int] = ()
) -> tuple[list[str], Iterator[Row]]:
    """Return the column names and the rows, or raise UnreadableFileError.

    `known` lists likely column names, and `hidden` the indexes of the columns that a workbook hides.
    """
    rest = iter(lines)
    sample = list(islice(rest, HEADER_SEARCH_LINES))
    if not any(line.cells for line in sample):
        raise UnreadableFileError("empty")
    header_index = _find_header(sample, known)
    header = sample[header_index].cells
    if header_index:
        notes.append(Note("above", PREAMBLE_NOTE, {"line": sample[header_index].number}))
    if _is_data_row(header, known):
        notes.append(Note("unnamed", NO_HEADER_NOTE))
        names, header, first_row = _name_columns([""] * len(header)), [], header_index
    elif header_index + 1 < len(sample) and _is_subheader(header, sample[header_index + 1].cells):
        names, first_row = _name_columns(_join_headers(header, sample[header_index + 1].cells)), header_index + 2
    else:
        names, first_row = (
            _name_columns(header, sample[header_index - 1].cells if header_index else []),
            header_index + 1,
        )
    filled = {index for line in sample[first_row:] for index, cell in enumerate(line.cells) if cell}
    columns = [name for index, name in enumerate(names) if index in filled or not name.startswith("#")]
    unseen = [name for index, name in enumerate(names) if index in hidden and name in columns]
    notes += [Note("hidden", HIDDEN_COLUMN_NOTE, {"hidden_column": name}) for name in unseen]
    return columns, _iter_rows(chain(sample[first_row:], rest), names, header, notes)


def _find_header(sample: Sequence[Line], known: Container[str]) -> int:
    """Return the index of the header: the first line with many known names, or else the first nearly full line."""
    content = [sum(normalize_header(cell) in known for cell in line.cells if cell) for line in sample]
    counts = [sum(map(bool, line.cells)) for line in sample]
    widest = sorted(counts)[-2 if len(counts) > 3 else -1]
    if widest < 2 and not max(content):
        raise UnreadableFileError("columns")
    if max(content) >= min(2, widest):
        return next(index for index, count in enumerate(content) if count > max(content) / 2)
    first = next(index for index, count in enumerate(counts) if count >= max(2, 0.6 * widest))
    fuller = (index for index, count in enumerate(counts) if index > first and count > counts[first])
    better = next((index for index in fuller if not _is_data_row(sample[index].cells, known)), first)
    return better if _is_data_row(sample[first].cells, known) else first


def _is_data_row(cells: Sequence[str], known: Container[str]) -> bool:
    values = [cell for cell in cells if DATA_VALUE.fullmatch(cell)]
    has_values = any(not cell[-1].isdecimal() or sum(map(str.isdecimal, cell)) >= MIN_VALUE_DIGITS for cell in values)
    return has_values and not any(normalize_header(cell) in known for cell in cells if cell)


def _is_subheader(header: Sequence[str], below: Sequence[str]) -> bool:
    """Return whether `below` is a second header line, which names the columns under the first line's merged cells.

    For example, `Nom;Adresse;;Téléphone` is followed by `;rue;commune;`.
    """
    width = max((index + 1 for cells in (header, below) for index, cell in enumerate(cells) if cell), default=0)
    upper, lower = [[*cells, *[""] * width][:width] for cells in (header, below)]
    grouped = [not cell or (index + 1 < width and not upper[index + 1]) for index, cell in enumerate(upper)]
    return 0 < sum(grouped) < width and all(bool(cell) == group for cell, group in zip(lower, grouped, strict=True))


def _join_headers(header: Sequence[str], below: Sequence[str]) -> list[str]:
    return [lower or upper for upper, lower in zip_longest(header, below, fillvalue="")]


def _name_columns(cells: Sequence[str], groups: Sequence[str] = ()) -> list[str]:
    """Return unique, non-empty column names. A repeated name is prefixed with the group heading above it."""
    group, names = "", []
    duplicates = {name for name, count in Counter(cells).items() if name and count > 1}
    for index, cell in enumerate(cells, start=1):
        group = (groups[index - 1] if index <= len(groups) else "") or group
        name = " ".join((f"{group} {cell}" if cell in duplicates else cell).split()) or f"#{index}"
        names.append(name if name not in names else f"{name} ({index})")
    return names


def _iter_rows(lines: Iterable[Line], names: Sequence[str], header: Sequence[str], notes: list[Note]) -> Iterator[Row]:
    """Yield the rows, skipping repeated headers, totals and trailing remarks."""
    pending: list[Row] = []  # single-cell lines: remarks if no row follows
    last, by_header = 0, [cell.lower() for cell in header]
    name_of = dict(zip(by_header, names, strict=False))
    for line in lines:
        if len(line.cells) == len(header) and sorted(map(str.lower, line.cells)) == sorted(by_header):
            if len(set(by_header)) == len(header):  # a pasted second list may have its columns in another order
                names = [name_of[cell.lower()] for cell in line.cells]
            continue
        row = _build_row(line, names)
        if not row.problem and _is_non_data_row(row):
            first = next(iter(row.cells.values()), "#")
            notes += [] if first[0] == "#" or UNIT_CELL.fullmatch(first) else [_build_footer_note(row)]
            continue
        if len(row.cells) == 1 and len(names) > 2 and not row.problem and len(pending) < MAX_FOOTER_LINES:
            pending.append(row)
            continue
        yield from pending
        pending, last = [], line.number
        yield row
    is_apart = bool(pending) and last > 0 and pending[0].line > last + 1
    for row in pending:
        if is_apart or REMARK.match(text.fold(next(iter(row.cells.values())))):
            notes.append(_build_footer_note(row))
        else:
            yield row


def _build_row(line: Line, names: Sequence[str]) -> Row:
    cells = {name: cell for name, cell in zip(names, line.cells, strict=False) if cell and cell not in NULL_VALUES}
    is_wide = len(line.cells) > len(names) and any(line.cells[len(names) :])
    return Row(line.number, cells, line.problem or ("cells" if is_wide else ""))


def _is_non_data_row(row: Row) -> bool:
    values = list(row.cells.values())
    if all(value[0] == "#" for value in values) or all(map(UNIT_CELL.fullmatch, values)):
        return True
    if values[0][0] not in "tTsSgG":
        return False
    content = text.fold(values[0]).strip(" :")
    if len(values) == 1 and SINGLE_CELL_TOTAL.fullmatch(content):
        return True
    return bool(TOTAL.fullmatch(content)) and all(AMOUNT.fullmatch(value) for value in values[1:])


def _build_footer_note(row: Row) -> Note:
    return Note("below", FOOTER_NOTE, {"line": row.line, "said": " ".join(row.cells.values())[:80]})
