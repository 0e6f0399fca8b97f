"""Choose a worksheet of an Excel or LibreOffice workbook and read its cells as text."""

import re
import zipfile
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import BinaryIO

from boucle.foundation.files.engine import workbook_cells, workbook_marks
from boucle.foundation.files.engine.table import Line, UnreadableFileError

ENCRYPTION_MARKER = "EncryptedPackage".encode("utf-16-le")  # MS-OFFCRYPTO, 2.3.4
UNCOMPUTED_FORMULA = re.compile(rb"</f>(?:<v\s*/>|<v></v>)?</c>")
FORMULA_SCAN_BYTES = 1 << 20  # per worksheet
MAX_COMMENT_LENGTH = 600  # for all the comments of one row together


@dataclass(frozen=True)
class Worksheet:
    """The chosen worksheet. `all_names` lists the workbook's worksheets in order, including this one."""

    name: str
    all_names: tuple[str, ...]
    lines: Iterator[Line]
    column_numbers: tuple[int, ...] = ()  # each cell's column in the workbook, counted from 1
    is_hidden: bool = False


def read_worksheet(file: BinaryIO, wanted: str = "", avoided: Sequence[str] = ()) -> Worksheet:
    """Return the requested worksheet, or else the best list that is not in `avoided`. Raise UnreadableFileError."""
    file.seek(0)
    records = workbook_cells.read_workbook(file.read(), wanted, avoided)
    header = next(records)
    if code := header.get("error"):
        is_encrypted = code == "damaged" and _is_encrypted(file)
        raise UnreadableFileError("password" if is_encrypted else code, **header.get("values", {}))
    lines = (Line(number, cells, repeated=repeated) for number, cells, repeated in records)
    return Worksheet(
        header["name"], tuple(header["others"]), lines, tuple(header.get("columns", ())), header["is_hidden"]
    )


def read_marks(file: BinaryIO, sheet: str) -> dict[int, dict[str, str]] | None:
    """Map a worksheet's line numbers to their "hidden", "struck", "comment" and "colour" marks.

    A hidden column appears under its negated column number. Return None if the marks cannot be read.
    """
    file.seek(0)
    if not zipfile.is_zipfile(file):
        return {}
    try:
        found = list(workbook_marks.iter_marks(zipfile.ZipFile(file), sheet))
    except Exception:  # whatever the cause, the cells are still worth importing, with a warning
        return None
    marks: dict[int, dict[str, str]] = {}
    for line, kind, text in found:
        row = marks.setdefault(line, {})
        row[kind] = f"{row[kind]} / {text}"[:MAX_COMMENT_LENGTH] if row.get(kind) else text
    return marks


def _is_encrypted(file: BinaryIO) -> bool:
    file.seek(0)
    # A stream name is never split between two blocks.
    return any(ENCRYPTION_MARKER in block for block in iter(lambda: file.read(1 << 20), b""))


def has_uncomputed_formulas(file: BinaryIO) -> bool:
    """Return whether the workbook has formulas without stored results, as files written by programs often do."""
    file.seek(0)
    if not zipfile.is_zipfile(file):
        return False
    with zipfile.ZipFile(file) as archive:
        for name in archive.namelist():
            if name.startswith("xl/worksheets/") and name.endswith(".xml"):
                with archive.open(name) as sheet:
                    if UNCOMPUTED_FORMULA.search(sheet.read(FORMULA_SCAN_BYTES)):
                        return True
    return False
