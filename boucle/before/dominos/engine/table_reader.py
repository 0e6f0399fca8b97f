"""Read a spreadsheet or CSV file in blocks of columns, with a fast path for very large plain CSV files."""

import csv
import io
import os
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import filterfalse, islice
from typing import Any, BinaryIO

import numpy as np

from boucle.before.dominos.engine.model import Flags, Longs
from boucle.commons.imports.columns import Matcher
from boucle.foundation import files
from boucle.foundation.core import errors, text
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.cells import numbers, units
from boucle.foundation.files.engine import encodings

BLOCK_ROWS = 10_000
FAST_PATH_MIN_BYTES = 10_000_000  # too large to come from a spreadsheet
ESCAPE_SEQUENCES = (b'"', b"'=", b"'+", b"'-", b"'@")  # quoted or formula-escaped cells
MISSING_COLUMN = _("The column “%(column)s” is missing from the first line.")
TOO_MANY_CELLS = _("More cells than columns.")
UNCLOSED_QUOTE = _("A quotation mark is not closed.")
IGNORED_COLUMNS = _("Ignored columns: %(names)s.")
FILLER_WORDS = frozenset("nb nbre nombre de d du des l la le en desservi desservie desservis desservies".split())
DURATION_COLUMNS = frozenset({"restart", "autonomy", "autonomy_min", "autonomy_max", "refill"})
NUMBER_COLUMNS = frozenset({"people", "failure", "price", "k"})
HEADER_UNIT = re.compile(r"(?:\((?:en )?|\ben )(min|mn|minutes?|j|jours?|days?|h|heures?)\)?$", re.IGNORECASE)
BOUND = re.compile(r"\((min|max)i?\.?\)", re.IGNORECASE)
MINIMUM = re.compile(r"(?<![a-z])(?<!en )min(?![a-z])", re.IGNORECASE)
NO_AUTONOMY = ("aucune", "aucun", "nulle", "sans", "néant", "neant", "none")
LIKE_MINUTES = re.compile(r"\d+[.,][1-4]0")  # “2.30” may have been meant as 2 h 30
LIKE_CLOCK_TIME = re.compile(r"\d\d?[.,](?:[1-4]0|15|45)")
DOTTED_TIME = re.compile(r"(\d\d?)[.,]([0-5]\d)")
PLAIN_DURATION = re.compile(rf"(?!{LIKE_MINUTES.pattern}$)[\d.,:]*")
BLANKS = frozenset({"", "-", "--", "–", "—", "/"})
UNKNOWN_FIGURE = _("“%(cell)s” is read as an empty cell.")
PRUDENT_BOUND = _("“%(cell)s” is a range: its prudent end, %(value)s, is used.")


@dataclass(frozen=True)
class Problem:
    """A problem in a row of a file. `line` counts from 1 and includes the header.

    The row is skipped, unless `is_kept` is true, in which case the problem is only a warning.
    """

    line: int
    sentence: str
    values: Mapping[str, Any] = field(default_factory=dict)
    is_kept: bool = False

    def __str__(self) -> str:
        return self.sentence % self.values


@dataclass(frozen=True)
class Block:
    """A block of rows, as stripped cells by column name. Columns that the file lacks are absent."""

    columns: dict[str, Sequence[str]]
    lines: Longs
    headers: Mapping[str, str] = field(default_factory=dict)  # column name → its header in the file

    def get(self, name: str) -> Sequence[str]:
        return self.columns.get(name) or [""] * len(self.lines)


class ChosenFile(io.BytesIO):
    """A file whose worksheet and columns were chosen by a person."""

    def __init__(self, content: bytes, sheet: str, mapping: Mapping[str, str]) -> None:
        super().__init__(content)
        self.sheet, self.mapping = sheet, mapping  # header → column name, or "" to ignore it


def iter_blocks(
    file: BinaryIO,
    names: Mapping[str, str],
    needed: Sequence[str],
    problems: list[Problem],
    fallback: str = "",
    *,
    has_clock_times: bool = False,
) -> Iterator[Block]:
    """Yield a file's rows in blocks. Unreadable rows and parser notes are appended to `problems`.

    `names` maps header aliases to column names. If the first `needed` column is missing, the column `fallback` replaces
    it. Raises TranslatableError if the file is not a table or lacks a needed column. With `has_clock_times`, `18.30`
    is 18:30 rather than 18.3 hours.
    """
    used = {*names.values(), *needed}
    matcher = build_matcher({**{column: column for column in needed}, **names})
    table, is_fast = _open_table(file, matcher)
    header = resolve_header(table.columns, matcher, file.mapping if isinstance(file, ChosenFile) else {})
    if fallback in header and needed[0] not in header:
        header[header.index(fallback)] = needed[0]
    for name in needed:
        if name not in header:
            raise errors.TranslatableError(MISSING_COLUMN, column=name)
    written = dict(zip(header, table.columns, strict=True))
    filled: set[str] = set()
    blocks = _iter_csv_blocks(file, table, header, problems) if is_fast else _iter_table_blocks(table, header, problems)
    for block in blocks:
        filled |= {name for name in written.keys() - used if any(block.columns[name])}
        resolved = {name: _add_unit(block.get(name), written[name]) for name in NUMBER_COLUMNS & written.keys()}
        for name in sorted(DURATION_COLUMNS & written.keys()):
            resolved[name] = _resolve_durations(block, name, written[name], problems)
        resolved |= _resolve_clock_times(block, problems) if has_clock_times else {}
        ready = replace(block, columns=block.columns | resolved, headers=written)
        problems += [note for name in ("from", "to") if name in written for note in _list_time_notes(ready, name)]
        yield ready
    if ignored := ", ".join(column for name, column in written.items() if name in filled):
        problems.append(Problem(1, IGNORED_COLUMNS, {"names": ignored}, is_kept=True))
    problems += [Problem(note.values.get("line", 1), note.message, note.values, is_kept=True) for note in table.notes]


def build_matcher(aliases: Mapping[str, str]) -> Matcher:
    headers = {column: column for column in aliases.values()}
    for alias, column in aliases.items():
        headers[column] += f"|{HEADER_UNIT.sub('', alias)}"
    return Matcher(headers, [FILLER_WORDS])


def resolve_header(columns: Sequence[str], matcher: Matcher, chosen: Mapping[str, str]) -> list[str]:
    """Map each header to a column name. Unknown and duplicate headers get a `#` prefix, so parsers ignore them."""
    # If a header has “(max)”, then “(min)” means minimum and not minutes.
    has_bounds = any("(max" in name.lower() for name in columns)
    header: list[str] = []
    for name in columns:
        column = matcher.classify(HEADER_UNIT.sub("", BOUND.sub(r" \1", name) if has_bounds else name))
        column = chosen.get(name, column)
        header.append(column if column and column not in header else f"#{name}")
    return header


def _resolve_durations(block: Block, column: str, header: str, problems: list[Problem]) -> Sequence[str]:
    """Return a duration column's cells, with the header's unit added to bare numbers.

    A range is replaced by its pessimistic end. “4 à 6 h” becomes 4 h for the likely or minimum duration of a reserve,
    and 6 h in other columns.
    """
    header = MINIMUM.sub(" ", header, count=1) if column == "autonomy_min" else header
    cells = block.get(column)
    bounds = {}
    unit = units.find_unit(header, is_duration=True)
    notes: dict[str, tuple[str, Mapping[str, Any]]] = {}
    for cell in filterfalse(PLAIN_DURATION.fullmatch, set(cells)):
        if ends := numbers.split_duration_range(cell, unit or "h"):
            bounds[cell] = ends[0] if column in ("autonomy", "autonomy_min") else ends[1]
            notes[cell] = PRUDENT_BOUND, {"cell": cell, "value": bounds[cell]}
        elif column.startswith("autonomy") and cell.lower() in NO_AUTONOMY:
            bounds[cell] = "0"
            notes[cell] = numbers.APPROXIMATION_NOTE, {"cell": cell, "value": "0 h"}
        elif unit in ("", "h") and LIKE_MINUTES.fullmatch(cell):
            notes[cell] = numbers.APPROXIMATION_NOTE, {"cell": cell, "value": _format_decimal_hours(cell)}
        elif text.fold(cell) in numbers.EMPTY_VALUES - BLANKS:
            notes[cell] = UNKNOWN_FIGURE, {"cell": cell}
        elif (parsed := numbers.parse_hours(cell)).note:
            notes[cell] = parsed.note, parsed.values
    if notes:
        listed = zip(block.lines.tolist(), cells, strict=True)
        problems += [Problem(line, *notes[cell], is_kept=True) for line, cell in listed if cell in notes]
        cells = [bounds.get(cell, cell) for cell in cells]
    return _add_unit(cells, header, is_duration=True)


def _format_decimal_hours(cell: str) -> str:
    return "{} h {:02}".format(*divmod(round(60 * float(cell.replace(",", "."))), 60))


def _resolve_clock_times(block: Block, problems: list[Problem]) -> dict[str, Sequence[str]]:
    """Return the start and end columns, with times such as `18.30` rewritten as `18:30`.

    Return {} if the decimals all look like fractions of an hour, such as `18.5` or `18.25`.
    """
    columns = {name: block.columns[name] for name in ("from", "to") if name in block.columns}
    distinct = {cell for column in columns.values() for cell in column}
    if not any(map(LIKE_CLOCK_TIME.fullmatch, distinct)):
        return {}
    times = {cell: ":".join(found.groups()) for cell in distinct if (found := DOTTED_TIME.fullmatch(cell))}
    problems += [
        Problem(line, numbers.APPROXIMATION_NOTE, {"cell": cell, "value": times[cell]}, is_kept=True)
        for column in columns.values()
        for line, cell in zip(block.lines.tolist(), column, strict=True)
        if cell in times
    ]
    return {name: [times.get(cell, cell) for cell in column] for name, column in columns.items()}


def _list_time_notes(block: Block, column: str) -> Iterator[Problem]:
    """Return a warning for each ambiguous time. For example, `8.30` is read as 8 h 18, and `environ 8h` as 8 h."""
    notes: dict[str, tuple[str, Mapping[str, Any]]] = {}
    for cell in set(block.columns[column]):
        if LIKE_CLOCK_TIME.fullmatch(cell):
            notes[cell] = numbers.APPROXIMATION_NOTE, {"cell": cell, "value": _format_decimal_hours(cell)}
        elif not PLAIN_DURATION.fullmatch(cell) and (parsed := numbers.parse_hours(cell)).note:
            notes[cell] = parsed.note, parsed.values
    listed = zip(block.lines.tolist(), block.columns[column], strict=True) if notes else ()
    return (Problem(line, *notes[cell], is_kept=True) for line, cell in listed if cell in notes)


def _add_unit(cells: Sequence[str], header: str, *, is_duration: bool = False) -> Sequence[str]:
    if not units.find_unit(header, is_duration=is_duration):
        return cells
    return [units.add_unit(cell, header, is_duration=is_duration) for cell in cells]


def build_aliases(headers: Mapping[str, str]) -> dict[str, str]:
    """Map each accepted header to its column name. In `headers`, a column's aliases are separated by “|”."""
    return {name: column for column, names in headers.items() for name in (column, *filter(None, names.split("|")))}


def note_ambiguous_numbers(block: Block, column: str, problems: list[Problem]) -> None:
    cells = block.get(column)
    lines = {cell: int(line) for cell, line in zip(reversed(cells), reversed(block.lines), strict=True)}
    sign = numbers.detect_decimal_separator(lines)
    for cell, line in lines.items():
        if not cell.isdecimal() and (reading := numbers.parse_number(cell, sign, is_whole=True)).note:
            problems.append(Problem(line, reading.note, reading.values, is_kept=True))


def reject_rows(
    is_valid: Flags, is_bad: Flags, message: str, block: Block, column: str, problems: list[Problem]
) -> None:
    """Mark the `is_bad` rows as invalid and add a problem for each, unless the row is already invalid.

    `message` may use the placeholders `column` and `value`.
    """
    rejected = np.flatnonzero(is_valid & is_bad)
    is_valid[rejected] = False
    cells = block.get(column)
    problems += [
        Problem(
            int(block.lines[position]), message, {"value": cells[position], "column": block.headers.get(column, column)}
        )
        for position in rejected.tolist()
    ]


def _open_table(file: BinaryIO, known: Matcher) -> tuple[files.Table, bool]:
    """Return the table, and whether its rows are left to the fast path."""
    if file.seek(0, os.SEEK_END) >= FAST_PATH_MIN_BYTES:
        table = files.read_table(file, known=known, max_rows=0)
        if _can_use_fast_path(file, table):
            return table, True
    sheet = file.sheet if isinstance(file, ChosenFile) else ""
    return files.read_table(file, known=known, sheet=sheet, max_bytes=None), False


def _can_use_fast_path(file: BinaryIO, table: files.Table) -> bool:
    """Return whether the file is a CSV that starts with its header and has no quoted cells."""
    if not table.delimiter or table.notes:
        return False
    first = next(csv.reader(encodings.decode_lines(file, table.encoding), delimiter=table.delimiter))
    return first == table.columns and not any(_contains(file, sign) for sign in ESCAPE_SEQUENCES)


def _contains(file: BinaryIO, sign: bytes) -> bool:
    file.seek(0)
    return any(sign in part for part in iter(lambda: file.read(1 << 20), b""))


def _iter_table_blocks(table: files.Table, header: list[str], problems: list[Problem]) -> Iterator[Block]:
    while rows := list(islice(table.rows, BLOCK_ROWS)):
        broken = {"quote": UNCLOSED_QUOTE, "cells": TOO_MANY_CELLS, "table": files.OTHER_TABLE_ERROR}
        problems += [Problem(row.line, broken[row.problem]) for row in rows if row.problem in broken]
        valid_rows = [row for row in rows if not row.problem]
        cells = [[_tidy_cell(row.cells.get(name, "")) for row in valid_rows] for name in table.columns]
        yield Block(dict(zip(header, cells, strict=True)), np.array([row.line for row in valid_rows], np.int64))


def _tidy_cell(cell: str) -> str:
    return cell if cell.isascii() and cell.isprintable() else text.clean_line(cell)


def _iter_csv_blocks(file: BinaryIO, table: files.Table, header: list[str], problems: list[Problem]) -> Iterator[Block]:
    file.seek(0)
    reader = csv.reader(encodings.decode_lines(file, table.encoding), delimiter=table.delimiter)
    next(reader)
    last_line = 1
    while rows := _read_block(reader):
        lines = np.arange(last_line + 1, last_line + len(rows) + 1)
        last_line += len(rows)
        padded = [_pad_row(row, len(header), int(line), problems) for row, line in zip(rows, lines, strict=True)]
        is_present = np.array([row is not None for row in padded], bool)
        columns = list(zip(*(row for row in padded if row is not None), strict=True)) or [()] * len(header)
        stripped = [list(map(str.strip, column)) for column in columns]
        yield Block(dict(zip(header, stripped, strict=True)), lines[is_present])


def _read_block(reader: Iterator[list[str]]) -> list[list[str]]:
    try:
        return list(islice(reader, BLOCK_ROWS))
    except csv.Error as error:  # an enormous cell
        raise files.UnreadableFileError("long") from error


def _pad_row(row: list[str], width: int, line: int, problems: list[Problem]) -> list[str] | None:
    if len(row) == width:
        return row if any(row) else None
    if any(row[width:]):
        problems.append(Problem(line, TOO_MANY_CELLS))
        return None
    return row + [""] * (width - len(row)) if any(row) else None
