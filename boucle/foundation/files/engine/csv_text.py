"""Convert an uploaded list to CSV text."""

from dataclasses import replace
from typing import BinaryIO

from boucle.foundation.core import csv_writer
from boucle.foundation.files.engine import encodings
from boucle.foundation.files.engine.readers import OLE_MAGIC, ZIP_MAGIC, read_table
from boucle.foundation.files.engine.table import Note, Row

ORIGIN_COLUMN, WITHDRAWN = "workbook_row", " withdrawn"


def read_as_csv(file: BinaryIO, notes: list[Note] | None = None, *, with_origin: bool = False) -> str:
    """Return a text file's decoded content, or a workbook's table as CSV. Raise UnreadableFileError.

    The workbook's parser notes, such as cell comments, are appended to `notes`. With `with_origin`, an extra column
    gives each row's line in the workbook, and whether it is hidden or struck through. `restore_origin` reads it back.
    """
    file.seek(0)
    if not file.read(8).startswith((ZIP_MAGIC, OLE_MAGIC)):
        return "".join(encodings.decode_lines(file, encodings.detect(file).name))
    table = read_table(file)
    extra = [ORIGIN_COLUMN] * with_origin
    lines = (
        [row.cells.get(name, "") for name in table.columns]
        + [f"{row.line}{WITHDRAWN * row.is_withdrawn}"] * with_origin
        for row in table.rows
    )
    text = csv_writer.format_rows([table.columns + extra, *lines], escape=False)
    if notes is not None:
        notes += table.notes
    return text


def restore_origin(row: Row) -> Row:
    """Give a row converted by `read_as_csv` the line number and the mark that it had in its workbook."""
    cells = dict(row.cells)
    origin = cells.pop(ORIGIN_COLUMN, "")
    if not (line := origin.removesuffix(WITHDRAWN)[:9]).isdecimal():
        return row
    return replace(row, line=int(line), cells=cells, is_withdrawn=origin.endswith(WITHDRAWN))
