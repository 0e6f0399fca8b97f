"""Find the header and data rows among lines of cells, skipping titles, totals and footnotes."""

import re
from collections.abc import Container, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain, islice

from boucle.foundation.core import text
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.cells import confidentiality, refusals
from boucle.foundation.files.engine import headers
from boucle.foundation.files.engine.table import Line, Note, Row, UnreadableFileError

HEADER_SEARCH_LINES = 60
MAX_FOOTER_LINES = 20
PREAMBLE_NOTE = _("Read from line %(line)s on: what stands above is no part of the list.")
FOOTER_NOTE = _("Line %(line)s stands under the list and is no row: “%(said)s”.")
CONFIDENTIAL_NOTE = _("A line above the list says “%(said)s”: the list may be confidential.")
HIDDEN_COLUMN_NOTE = _("The column “%(hidden_column)s” is hidden in the workbook.")
NO_HEADER_NOTE = _("The first line holds no names of columns: say what each column is.")
TOTAL = re.compile(r"tota(l|ux)( general| generaux| (de|des|du) .*)?|sous[- ]?tota(l|ux)\b.*|grand total|somme|sum")
FOOTNOTE = re.compile(r"\*|\(\d\) |n\.?b\b|(derniere )?mise? a jour|maj\b|legende|en (rouge|jaune|gris|gras|italique)")
REMARK = re.compile(
    rf"{FOOTNOTE.pattern}|source|note|remarque|fait |export|edit|attention|merci d|pour tou|(liste|document) \w+e+ "
)
SINGLE_CELL_TOTAL = re.compile(  # “Total : 42 associations”
    r"((sous[- ]?)?tota(l|ux)( general)? ?[:=]?|(nombre|nb|(sous[- ]?)?total)\b[^:=]*[:=]|soit) ?\d[\d ]*( \w+){0,2}"
)
AMOUNT = re.compile(r"[\d\s.,:€%+-]+( [^\W\d]+)?")
# Spreadsheet formula errors and database nulls.
NULL_VALUES = frozenset(
    "#N/A #REF! #VALUE! #VALEUR! #NAME? #NOM? #DIV/0! #NUM! #NOMBRE! #NULL! #NUL! NULL null NaN nan".split()
)
UNIT_CELL = re.compile(r"[-–—.]+|\([^)]*\)|\[[^\]]*\]|%|€")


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
    if headers.is_data_row(header, known):
        names = headers.name_columns([""] * len(header))
        header = []
        top = header_index
        first_row = header_index
    else:
        names, top, first_row = headers.read_header(sample, header_index, known)
    if top:
        title = " ".join(filter(None, sample[top - 1].cells))[:80]
        excluded = {"excluded": title} if refusals.starts_with_exclusion(title) else {}
        notes.append(Note("above", PREAMBLE_NOTE, {"line": sample[top].number, **excluded}))
    marks = (confidentiality.find_mark(cell) for line in sample[:top] for cell in line.cells)
    if words := next(filter(None, marks), ""):
        notes.append(Note("confidential", CONFIDENTIAL_NOTE, {"said": words}))
    if not header:
        notes.append(Note("unnamed", NO_HEADER_NOTE))
    filled = {index for line in sample[first_row:] for index, cell in enumerate(line.cells) if cell}
    columns = [name for index, name in enumerate(names) if index in filled or not name.startswith("#")]
    unseen = [name for index, name in enumerate(names) if index in hidden and name in columns]
    notes += [Note("hidden", HIDDEN_COLUMN_NOTE, {"hidden_column": name}) for name in unseen]
    rows = _build_rows(chain(sample[first_row:], rest), names, sample[top:first_row], known)
    return columns, _skip_remarks(rows, len(names), notes)


def _find_header(sample: Sequence[Line], known: Container[str]) -> int:
    """Return the index of the header: the first line with many known names, or else the first nearly full line."""
    content = [sum(headers.normalize_header(cell) in known for cell in line.cells if cell) for line in sample]
    counts = [sum(map(bool, line.cells)) for line in sample]
    widest = sorted(counts)[-2 if len(counts) > 3 else -1]
    if widest < 2 and not max(content):
        raise UnreadableFileError("columns")
    if max(content) >= min(2, widest):
        return next(index for index, count in enumerate(content) if count > max(content) / 2)
    first = next(index for index, count in enumerate(counts) if count >= max(2, 0.6 * widest))
    fuller = (index for index, count in enumerate(counts) if index > first and count > counts[first])
    better = next((index for index in fuller if not headers.is_data_row(sample[index].cells, known)), first)
    return better if headers.is_data_row(sample[first].cells, known) else first


def _build_rows(
    lines: Iterable[Line], columns: Sequence[str], header: Sequence[Line], known: Container[str]
) -> Iterator[Row]:
    """Yield a row for each line that is not a header. After a second header, rows use that header's column names."""
    repeats = [sorted(map(str.lower, line.cells)) for line in header]
    name_of = dict(zip(map(str.lower, header[0].cells), columns, strict=False)) if len(header) == 1 else {}
    names = columns
    problem = ""
    previous = Row(header[-1].number if header else 0, {})
    is_after_gap = False
    for line in lines:
        is_title = is_after_gap and len(previous.cells) == 1
        is_after_gap = line.number > previous.line + 1
        is_repeat = sorted(map(str.lower, line.cells)) in repeats
        if is_repeat or (header and (is_after_gap or len(previous.cells) == 1) and headers.is_header(line, known)):
            if not is_repeat:
                names, is_same_list = headers.match_columns(line.cells, columns, known)
                problem = "" if is_same_list else "table"
            else:  # a pasted second list may have its columns in another order
                is_unique = len(name_of) == len(line.cells)
                names = [name_of[cell.lower()] for cell in line.cells] if is_unique else columns
                problem = ""
            title = next(iter(previous.cells.values())) if is_title else ""
            previous = replace(previous, heading=title)
            row = Row(line.number, {})
        else:
            row = _build_row(line, names, problem)
        if previous.cells or previous.problem:
            yield previous
        previous = row
    if previous.cells or previous.problem:
        yield previous


def _skip_remarks(rows: Iterable[Row], width: int, notes: list[Note]) -> Iterator[Row]:
    """Yield the rows, skipping totals and trailing remarks."""
    pending: list[Row] = []  # lines with a single cell, which count as remarks if no row follows
    last = 0
    for row in rows:
        if not row.problem and _is_non_data_row(row):
            first = next(iter(row.cells.values()), "#")
            notes += [] if first[0] == "#" or UNIT_CELL.fullmatch(first) else [_build_footer_note(row)]
            continue
        if len(row.cells) == 1 and not row.problem and len(pending) < MAX_FOOTER_LINES:
            pending.append(row)
            continue
        yield from pending
        pending = []
        last = row.line
        yield row
    is_apart = width > 2 and bool(pending) and last > 0 and pending[0].line > last + 1
    for row in pending:
        content = text.fold(next(iter(row.cells.values())))
        if is_apart or (REMARK if width > 2 else FOOTNOTE).match(content):
            notes.append(_build_footer_note(row))
        else:
            yield row


def _build_row(line: Line, names: Sequence[str], problem: str) -> Row:
    cells = {name: cell for name, cell in zip(names, line.cells, strict=False) if cell and cell not in NULL_VALUES}
    is_wide = len(line.cells) > len(names) and any(line.cells[len(names) :])
    merged = tuple(names[index] for index in line.repeated if index < len(names)) if line.repeated else ()
    if is_wide:
        row_problem = "cells"
    elif cells:
        row_problem = problem
    else:
        row_problem = ""
    return Row(line.number, cells, line.problem or row_problem, merged=merged)


def _is_non_data_row(row: Row) -> bool:
    values = list(row.cells.values())
    if all(value[0] == "#" for value in values) or all(map(UNIT_CELL.fullmatch, values)):
        return True
    if values[0][0] not in "tTsSgGnN":
        return False
    content = text.fold(values[0]).strip(" :")
    if len(values) == 1 and SINGLE_CELL_TOTAL.fullmatch(content):
        return True
    return bool(TOTAL.fullmatch(content)) and all(AMOUNT.fullmatch(value) for value in values[1:])


def _build_footer_note(row: Row) -> Note:
    return Note("below", FOOTER_NOTE, {"line": row.line, "said": " ".join(row.cells.values())[:80]})
