"""Convert an uploaded list to CSV text."""

from typing import BinaryIO

from boucle.foundation.core import csv_writer
from boucle.foundation.files.engine import encodings
from boucle.foundation.files.engine.readers import OLE_MAGIC, ZIP_MAGIC, read_table
from boucle.foundation.files.engine.table import Note


def read_as_csv(file: BinaryIO, notes: list[Note] | None = None, *, withdrawn_label: str = "") -> str:
    """Return a text file's decoded content, or a workbook's table as CSV. Raise UnreadableFileError.

    The workbook's parser notes, such as cell comments, are appended to `notes`. If `withdrawn_label` is given, hidden
    and struck-through rows get that label in an extra column.
    """
    file.seek(0)
    if not file.read(8).startswith((ZIP_MAGIC, OLE_MAGIC)):
        return "".join(encodings.decode_lines(file, encodings.detect(file).name))
    table = read_table(file)
    rows = list(table.rows)
    extra = [withdrawn_label] if withdrawn_label and any(row.is_withdrawn for row in rows) else []
    lines = ([row.cells.get(name, "") for name in table.columns] + extra * row.is_withdrawn for row in rows)
    text = csv_writer.format_rows([table.columns + extra, *lines], escape=False)
    if notes is not None:
        notes += table.notes
    return text
