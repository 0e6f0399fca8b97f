"""Parsed tables, with their rows, notes and errors."""

import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any

from boucle.foundation.core import errors, isolation
from boucle.foundation.core.errors import gettext_noop as _

ERROR_MESSAGES = {
    **isolation.ERROR_MESSAGES,
    "empty": _("The file is empty: it needs a first line with the names of the columns, then a line for each thing."),
    "columns": _("Only one column can be seen in this file. In your spreadsheet, choose “Save as”, then CSV or xlsx."),
    "side_by_side": _("This sheet has two tables side by side. Put one under the other, or each in its own file."),
    "binary": _("This file holds no list: import a spreadsheet (xlsx, xls, ods), CSV, GeoJSON or KML."),
    "document": _("This is a text document. Copy its table into a spreadsheet, and import that."),
    "password": _("This workbook opens with a password only: save it again without one, and import that."),
    "damaged": _("This workbook cannot be opened: open it in your spreadsheet, save it again, and import that."),
    "json": _("This file is cut short, or is no list of places: export it again, or save it as CSV."),
    "xml": _("This map file cannot be read: export it again as KML or GeoJSON."),
    "heavy": _("The file weighs more than %(most)s MB: cut it in several."),
    "memory": _(
        "This file is too large or too complex to read. Copy its table alone into a new file, or save it as CSV."
    ),
    "long": _("This list has too many rows or too much text: split it."),
    "sheet": _("The workbook has no sheet “%(sheet)s”. Its sheets: %(sheets)s."),
}
OTHER_TABLE_ERROR = _("This row belongs to a second table, with other columns. Import that table from its own file.")


class UnreadableFileError(errors.TranslatableError):
    """The file holds no readable table; `code` is a key of `ERROR_MESSAGES`."""

    def __init__(self, code: str, **values: object) -> None:
        super().__init__(ERROR_MESSAGES[code], **values)
        self.code = code
        self.is_about_limits = code in ("busy", "memory", "long")


@contextmanager
def convert_isolation_errors() -> Iterator[None]:
    try:
        yield
    except isolation.IsolationError as error:
        raise UnreadableFileError("memory" if error.code == "limit" else error.code) from error


@dataclass(frozen=True)
class Note:
    """Something inferred or skipped while parsing; display it as `gettext(note.message) % note.values`."""

    code: str
    message: str
    values: Mapping[str, Any] = field(default_factory=dict)

    def __str__(self) -> str:
        return self.message % self.values


@dataclass(frozen=True)
class Line:
    number: int
    cells: list[str]
    problem: str = ""
    repeated: Sequence[int] = ()  # indexes of the cells that repeat a merged cell above


@dataclass(frozen=True)
class Row:
    """A row's non-empty cells by column name.

    - `line` is the row's line number, or its position in map data.
    - `problem` is "quote" (unclosed quote), "cells" (too many cells), "json" (truncated line), "table" (under a second
      header, with other columns), "empty" or "".
    - `heading` is the nearest section heading above the row.
    - `is_withdrawn` is true if the row is hidden or struck through in its workbook.
    - `merged` lists the columns in which the row's cell is merged with the cell above.
    """

    line: int
    cells: dict[str, str]
    problem: str = ""
    heading: str = ""
    is_withdrawn: bool = False
    merged: tuple[str, ...] = ()

    @property
    def size(self) -> int:
        """The bytes that the row takes in memory, roughly."""
        return 300 + 30 * len(self.cells) + sum(map(sys.getsizeof, (self.heading, *self.cells.values())))


@dataclass(frozen=True)
class Table:
    """A parsed file. `rows` can be iterated only once, and `notes` is complete only after that."""

    columns: list[str]
    rows: Iterator[Row]
    notes: list[Note] = field(default_factory=list)
    encoding: str = ""  # text files only
    delimiter: str = ""  # CSV only
    licence: str = ""  # as declared in the file
    worksheet: str = ""  # the one that was read
    worksheets: tuple[str, ...] = ()  # all non-empty ones

    @property
    def first_heading(self) -> str:
        """The title just above the header if it announces refusals or former entries, or else an empty string."""
        return next((note.values["excluded"] for note in self.notes if "excluded" in note.values), "")
