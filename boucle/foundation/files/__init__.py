"""Parse uploaded files: spreadsheets, CSV, map data and text documents.

`read_table` returns a `Table`, whose notes are complete once its rows have been read. `cells` parses cell values
(numbers, dates, opening hours, phone numbers), so that every page and command accepts the same files.
"""

from boucle.foundation.files.engine.headers import ROLE_WORDS, is_private_header, normalize_header
from boucle.foundation.files.engine.readers import read_table
from boucle.foundation.files.engine.table import OTHER_TABLE_ERROR, Note, Row, Table, UnreadableFileError

__all__ = [
    "OTHER_TABLE_ERROR",
    "ROLE_WORDS",
    "Note",
    "Row",
    "Table",
    "UnreadableFileError",
    "is_private_header",
    "normalize_header",
    "read_table",
]
