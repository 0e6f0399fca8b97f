"""A list as the text of a CSV file, for what reads or keeps one."""

from typing import BinaryIO

from boucle.foundation.core import csv_writer
from boucle.foundation.files.engine import encodings
from boucle.foundation.files.engine.reading import OLE, ZIP, read_table


def read_list_text(file: BinaryIO) -> str:
    """A text as it stands, whatever its encoding; the list of a workbook as CSV. Raises Unreadable."""
    file.seek(0)
    if not file.read(8).startswith((ZIP, OLE)):
        return "".join(encodings.decode_lines(file, encodings.detect(file).name))
    table = read_table(file)
    rows = ([row.cells.get(name, "") for name in table.columns] for row in table.rows)
    return csv_writer.format_rows([table.columns, *rows], escape=False)
