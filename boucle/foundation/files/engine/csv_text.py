"""Convert an uploaded list to CSV text."""

from collections.abc import Iterator
from typing import BinaryIO

from boucle.foundation.core import csv_writer, isolation
from boucle.foundation.files.engine import encodings
from boucle.foundation.files.engine.readers import OLE_MAGIC, ZIP_MAGIC, parse_table
from boucle.foundation.files.engine.table import Note, Table, convert_isolation_errors


def read_as_csv(file: BinaryIO, notes: list[Note] | None = None, *, sheet: str = "") -> str:
    """Return a text file's decoded content, or a workbook's table as CSV. Raise UnreadableFileError.

    The workbook's parser notes, such as cell comments, are appended to `notes`.

    Each row is written on the line number that it has in the workbook, so line breaks inside cells become spaces.
    """
    file.seek(0)
    if not file.read(8).startswith((ZIP_MAGIC, OLE_MAGIC)):
        return encodings.decode(file)
    with convert_isolation_errors():
        text, found = isolation.FILES.run(_convert, file, sheet)
    if notes is not None:
        notes += found
    return text


def _convert(file: BinaryIO, sheet: str) -> tuple[str, list[Note]]:
    table = parse_table(file, sheet=sheet)
    return csv_writer.format_rows(_iter_aligned(table), escape=False), table.notes


def _iter_aligned(table: Table) -> Iterator[list[str]]:
    yield [" ".join(name.splitlines()) for name in table.columns]
    last = 1
    for row in table.rows:
        yield from ([] for _line in range(last + 1, row.line))
        yield [" ".join(row.cells.get(name, "").splitlines()) for name in table.columns]
        last = row.line
