"""Parse uploaded files: spreadsheets, CSV, map data and text documents.

`read_table` returns a `Table`, whose notes are complete once its rows have been read. `cells` parses cell values
(numbers, dates, opening hours, phone numbers), so that every page and command accepts the same files.
"""

from boucle.foundation.files.engine.layout import normalize_header
from boucle.foundation.files.engine.readers import read_table
from boucle.foundation.files.engine.table import Note, Row, Table, UnreadableFileError

__all__ = ["Note", "Row", "Table", "UnreadableFileError", "normalize_header", "read_table"]
