"""Convert an uploaded list to CSV text."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import BinaryIO

from boucle.foundation.core import csv_writer, isolation
from boucle.foundation.files.engine import encodings
from boucle.foundation.files.engine.readers import OLE_MAGIC, ZIP_MAGIC, parse_table
from boucle.foundation.files.engine.table import Note, Row, Table, convert_isolation_errors

ORIGIN_COLUMN, WITHDRAWN = "workbook_row", "withdrawn"


def read_as_csv(file: BinaryIO, notes: list[Note] | None = None, *, sheet: str = "", with_origin: bool = False) -> str:
    """Return a text file's decoded content, or a workbook's table as CSV. Raise UnreadableFileError.

    The workbook's parser notes, such as cell comments, are appended to `notes`.

    By default, each row is written on the line number that it has in the workbook, so line breaks inside cells become
    spaces. With `with_origin`, cells keep their line breaks. An extra column then records each row's line number, its
    merged cells, and whether it is hidden or struck through. `restore_origin` reads that column.
    """
    file.seek(0)
    if not file.read(8).startswith((ZIP_MAGIC, OLE_MAGIC)):
        return encodings.decode(file)
    with convert_isolation_errors():
        text, found = isolation.FILES.run(_convert, file, sheet, with_origin)
    if notes is not None:
        notes += found
    return text


def _convert(file: BinaryIO, sheet: str, with_origin: bool) -> tuple[str, list[Note]]:
    table = parse_table(file, sheet=sheet)
    rows = _iter_with_origin(table) if with_origin else _iter_aligned(table)
    return csv_writer.format_rows(rows, escape=False), table.notes


def restore_origin(row: Row, columns: Sequence[str]) -> Row:
    """Undo the extra column of `read_as_csv(with_origin=True)`: set the row's `line`, `is_withdrawn` and `merged`."""
    cells = dict(row.cells)
    line, *marks = cells.pop(ORIGIN_COLUMN, "").split(" ")
    if not line[:9].isdecimal():
        return row
    merged = tuple(name for index, name in enumerate(columns) if str(index) in marks)
    return replace(row, line=int(line[:9]), cells=cells, is_withdrawn=WITHDRAWN in marks, merged=merged)


def _iter_with_origin(table: Table) -> Iterator[list[str]]:
    yield [*table.columns, ORIGIN_COLUMN]
    for row in table.rows:
        merged = [str(index) for index, name in enumerate(table.columns) if name in row.merged]
        origin = " ".join([str(row.line), *[WITHDRAWN] * row.is_withdrawn, *merged])
        yield [*(row.cells.get(name, "") for name in table.columns), origin]


def _iter_aligned(table: Table) -> Iterator[list[str]]:
    yield [" ".join(name.splitlines()) for name in table.columns]
    last = 1
    for row in table.rows:
        yield from ([] for _line in range(last + 1, row.line))
        yield [" ".join(row.cells.get(name, "").splitlines()) for name in table.columns]
        last = row.line
