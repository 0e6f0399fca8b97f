"""Write a workbook of one sheet, in which no cell can run as a formula."""

import tempfile
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import UTC, date, datetime
from typing import Any

from boucle.foundation.core import csv_writer

CONTENT_TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
CHUNK_BYTES = 64 * 1024
COLUMN_WIDTH = 22


def stream_rows(name: str, rows: Iterable[Sequence[Any]]) -> Iterator[bytes]:
    """The first row is the header."""
    import xlsxwriter  # imported on use, to keep web processes small

    remaining = iter(rows)
    head = next(remaining)
    with tempfile.TemporaryFile() as file:
        with xlsxwriter.Workbook(file, {"constant_memory": True}) as workbook:
            formats = {
                date: workbook.add_format({"num_format": "yyyy-mm-dd"}),
                datetime: workbook.add_format({"num_format": "yyyy-mm-dd hh:mm:ss"}),
            }
            sheet = workbook.add_worksheet(name)
            sheet.freeze_panes(1, 0)
            sheet.set_column(0, len(head) - 1, COLUMN_WIDTH)
            sheet.write_row(0, 0, head, workbook.add_format({"bold": True}))
            for line, row in enumerate(remaining, 1):
                for column, value in enumerate(row):
                    _write_cell(sheet, line, column, value, formats)
        file.seek(0)
        yield from iter(lambda: file.read(CHUNK_BYTES), b"")


def _write_cell(sheet: Any, line: int, column: int, value: Any, formats: Mapping[type[date], Any]) -> None:
    if isinstance(value, list | dict):
        value = csv_writer.CONVERTERS[type(value)](value)
    if isinstance(value, date):
        naive = value.astimezone(UTC).replace(tzinfo=None) if isinstance(value, datetime) else value
        sheet.write_datetime(line, column, naive, formats[type(value)])
    elif isinstance(value, str):
        if value:
            sheet.write_string(line, column, value)  # `write` would turn "=…" into a formula
    elif value is not None:
        sheet.write(line, column, value)
