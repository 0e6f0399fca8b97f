"""Choose a worksheet of an Excel or LibreOffice workbook and read its cells as text."""

import datetime
import re
import zipfile
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import islice
from typing import Any, BinaryIO

import python_calamine as calamine

from boucle.foundation.files.engine.table import Line, UnreadableFileError

SAMPLE_ROWS = 200
ENCRYPTION_MARKER = "EncryptedPackage".encode("utf-16-le")  # MS-OFFCRYPTO, 2.3.4
UNCOMPUTED_FORMULA = re.compile(rb"</f>(?:<v\s*/>|<v></v>)?</c>")
FORMULA_SCAN_BYTES = 1 << 20  # per worksheet


@dataclass(frozen=True)
class Worksheet:
    """The chosen worksheet. `others` names the workbook's non-empty worksheets, in order."""

    name: str
    others: tuple[str, ...]
    lines: Iterator[Line]


def read_worksheet(file: BinaryIO, wanted: str = "") -> Worksheet:
    """Return the requested worksheet, or else the one that looks most like a list. Raise UnreadableFileError."""
    file.seek(0)
    try:
        with calamine.load_workbook(file) as workbook:
            return _choose_worksheet(workbook, wanted)
    except calamine.PasswordError as error:
        raise UnreadableFileError("password") from error
    except UnreadableFileError:
        raise
    except (calamine.CalamineError, OSError, ValueError) as error:
        raise UnreadableFileError("password" if _is_encrypted(file) else "damaged") from error


def _is_encrypted(file: BinaryIO) -> bool:
    file.seek(0)
    # Stream names do not span blocks.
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


def _choose_worksheet(workbook: calamine.CalamineWorkbook, wanted: str) -> Worksheet:
    hidden = {sheet.name for sheet in workbook.sheets_metadata if sheet.visible != calamine.SheetVisibleEnum.Visible}
    names = [sheet.name for sheet in workbook.sheets_metadata if sheet.typ == calamine.SheetTypeEnum.WorkSheet]
    if wanted:
        matching = [name for name in names if name.casefold() == wanted.strip().casefold()]
        if not matching:
            raise UnreadableFileError("sheet", sheet=wanted, sheets=", ".join(names))
        return Worksheet(matching[0], tuple(names), _iter_lines(workbook.get_sheet_by_name(matching[0])))
    scores = {name: _score_worksheet(workbook.get_sheet_by_name(name)) for name in names}
    filled = [name for name in names if scores[name]]
    if not filled:
        raise UnreadableFileError("empty")
    best = max(filled, key=lambda name: (name not in hidden, scores[name]))
    return Worksheet(best, tuple(filled), _iter_lines(workbook.get_sheet_by_name(best)))


def _score_worksheet(sheet: calamine.CalamineSheet) -> int:
    """Score how much a worksheet looks like a list. Many rows with the same number of text cells score highest."""
    counts = [sum(isinstance(cell, str) and bool(cell.strip()) for cell in row) for row in _sample_rows(sheet)]
    usual = max(counts, key=lambda count: (count > 1, counts.count(count), count), default=0)
    regular_rows = sum(count >= max(1, usual - 1) for count in counts)
    return regular_rows * min(usual, 8) * (2 if sheet.height > SAMPLE_ROWS else 1)


def _sample_rows(sheet: calamine.CalamineSheet) -> Sequence[list[Any]]:
    return list(islice(sheet.iter_rows(), SAMPLE_ROWS)) if sheet.height else []


def _iter_lines(sheet: calamine.CalamineSheet) -> Iterator[Line]:
    if not sheet.height:
        return
    top, left = sheet.start or (0, 0)
    merged = {
        (row - top, first[1] - left): first[0] - top
        for first, last in sheet.merged_cell_ranges or []
        if first[1] == last[1]
        for row in range(first[0] + 1, last[0] + 1)
    }
    above: dict[int, str] = {}
    for index, row in enumerate(sheet.iter_rows()):
        cells = [_format_cell(cell) for cell in row]
        if merged:
            for column, cell in enumerate(cells):
                if (index, column) in merged:
                    cells[column] = above.get(column, "")
                else:
                    above[column] = cell
        if any(cells):
            yield Line(top + index + 1, cells)


def _format_cell(value: Any) -> str:
    if isinstance(value, str):
        return value.strip()
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, float):
        return str(int(value)) if value.is_integer() and abs(value) < 1e15 else repr(round(value, 12))
    if isinstance(value, datetime.datetime):
        is_day = value.time() == datetime.time()
        return value.date().isoformat() if is_day else value.isoformat(" ", "minutes")
    if isinstance(value, datetime.time):
        return value.isoformat("minutes")
    if isinstance(value, datetime.timedelta):
        minutes = round(value.total_seconds() / 60)
        return f"{minutes // 60}:{minutes % 60:02}"
    return "" if value is None else str(value)
