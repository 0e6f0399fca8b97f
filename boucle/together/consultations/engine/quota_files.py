"""Read pools and quotas from a workbook or CSV file with French or English headers."""

from collections.abc import Iterator, Mapping, Sequence
from typing import BinaryIO

from boucle.foundation import files
from boucle.foundation.core.text import clean_line
from boucle.foundation.files.cells import units
from boucle.foundation.files.engine.headers import normalize_header
from boucle.together.consultations.engine import errors
from boucle.together.consultations.engine.errors import gettext_noop as _

QUOTA_COLUMNS = ("category", "value", "min", "max")
COLUMN_ALIASES: Mapping[str, str] = {
    "categorie": "category", "critere": "category", "valeur": "value", "modalite": "value", "minimum": "min",
    "au moins": "min", "maximum": "max", "au plus": "max", "identifiant": "id", "numero": "id", "n": "id", "code": "id",
}  # fmt: skip
MAX_TABLE_BYTES = 96 << 20  # a pool of 100,000 people
MISSING_COLUMN = _("“%(name)s”: the column “%(column)s” is missing from the first line.")
MALFORMED_ROW = _("“%(name)s”, line %(line)s: a quotation mark is never closed, or there are too many cells.")
WITHDRAWN_ROW = _("“%(name)s”, line %(line)s: the row is hidden or struck through. Delete it, or show it normally.")


Rows = Iterator[tuple[int, dict[str, str]]]


def read_rows(file: BinaryIO, required: Sequence[str], name: str) -> Rows:
    """Yield (line number, row), with required columns under their canonical names and the others unchanged.

    `name` identifies the file in errors. Raise TranslatableError.
    """
    by_folded_name = {normalize_header(column): column for column in required}
    table = files.read_table(file, known=[*by_folded_name, *COLUMN_ALIASES], max_bytes=MAX_TABLE_BYTES)
    columns = {column: _resolve_column(column, by_folded_name) for column in table.columns}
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


def _resolve_column(column: str, by_folded_name: Mapping[str, str]) -> str:
    folded = normalize_header(column)
    alias = COLUMN_ALIASES.get(folded, "")
    return by_folded_name.get(folded) or (alias if alias in by_folded_name.values() else column)
