"""Read pools and quotas from a workbook or CSV file with French or English headers."""

from collections.abc import Iterator, Sequence
from typing import BinaryIO

from boucle.commons.imports.columns import Matcher
from boucle.foundation import files
from boucle.foundation.core.text import clean_line
from boucle.foundation.files.cells import units
from boucle.foundation.files.engine.headers import normalize_header
from boucle.together.consultations.engine import errors
from boucle.together.consultations.engine.errors import gettext_noop as _

QUOTA_COLUMNS = ("category", "value", "min", "max")
HEADERS = {
    "category": "categorie|critere",
    "value": "valeur|modalite",
    "min": "minimum|au moins",
    "max": "maximum|au plus",
    "id": "identifiant|numero|n|code",
}
MAX_TABLE_BYTES = 96 << 20  # a pool of 100,000 people
MISSING_COLUMN = _("“%(name)s”: the column “%(column)s” is missing from the first line.")
MALFORMED_ROW = _("“%(name)s”, line %(line)s: a quotation mark is never closed, or there are too many cells.")
WITHDRAWN_ROW = _("“%(name)s”, line %(line)s: the row is hidden or struck through. Delete it, or show it normally.")


Rows = Iterator[tuple[int, dict[str, str]]]


def read_rows(file: BinaryIO, required: Sequence[str], name: str) -> Rows:
    """Yield (line number, row), with required columns under their canonical names and the others unchanged.

    `name` identifies the file in errors. Raise TranslatableError.
    """
    own = Matcher({column: normalize_header(column) for column in required})
    others = Matcher({column: HEADERS[column] for column in required if column in HEADERS})
    known = Matcher(HEADERS | {"": "|".join(own.headers.values())})
    table = files.read_table(file, known=known, max_bytes=MAX_TABLE_BYTES)
    columns = {column: own.classify(column) or others.classify(column) or column for column in table.columns}
    for column in required:
        if column not in columns.values():
            raise errors.TranslatableError(MISSING_COLUMN, name=name, column=column)
    for row in table.rows:
        if row.problem in ("quote", "cells", "table"):
            raise errors.TranslatableError(MALFORMED_ROW, name=name, line=row.line)
        if row.is_withdrawn:
            raise errors.TranslatableError(WITHDRAWN_ROW, name=name, line=row.line)
        cells = {canonical: clean_line(row.cells.get(column, "")) for column, canonical in columns.items()}
        bounds = {
            each: units.add_unit(cells[each], column) for column, each in columns.items() if each in ("min", "max")
        }
        yield row.line, cells | bounds
