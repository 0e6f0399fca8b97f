"""Read any supported file as a table, detecting its format from its content."""

import io
import os
import zipfile
from collections.abc import Container, Iterator
from dataclasses import replace
from itertools import islice
from typing import Any, BinaryIO

from boucle.foundation.core import isolation
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.cells import refusals
from boucle.foundation.files.engine import (
    conventions,
    delimited,
    encodings,
    geojson,
    headings,
    json_records,
    layout,
    marks,
    markup,
    workbooks,
)
from boucle.foundation.files.engine.documents.archives import ARCHIVE_ERRORS
from boucle.foundation.files.engine.table import Note, Row, Table, UnreadableFileError, convert_isolation_errors

MAX_FILE_BYTES = 256 * 1024 * 1024
MAX_UNPACKED_BYTES = 1 << 30  # a workbook's XML is several times longer than its text
# JSON, XML and archives are parsed in memory, where they take many times their size on disk.
MAX_IN_MEMORY_BYTES, MAX_NODES = 96 * 1024 * 1024, 4_000_000
MAX_TABLE_BYTES = 40 << 20  # of rows in memory, for a caller that keeps them all
BATCH_ROWS, MAX_BATCH_BYTES = 500, 12 << 20  # and for one that does not
MAX_COLUMNS, MAX_HEADER_CHARACTERS = 2000, 500_000
ZIP_MAGIC, OLE_MAGIC = b"PK\x03\x04", b"\xd0\xcf\x11\xe0"
STRAY_BYTE_NOTE = _(
    "%(count)s letter of another encoding, the first on line %(line)s: read as in “%(word)s”. Check it."
)
STRAY_BYTES_NOTE = _(
    "%(count)s letters of another encoding, the first on line %(line)s: read as in “%(word)s”. Check them."
)
UNPUBLISHED_NOTE = _("%(count)s things of the list are not published where it comes from, and are left out.")
FORMULAS_NOTE = _(
    "Some formulas have no result yet: open the workbook in your spreadsheet, save it, and import it again."
)
XLS_NOTE = _(
    "In an xls workbook, units in number formats (“2 days”, “500 L”), hidden rows and columns, struck-through rows,"
    " colours and comments cannot be read. If it has any, save it as xlsx and import that."
)
HIDDEN_WORKSHEET_NOTE = _("The sheet “%(sheet)s” is hidden in the workbook. Check that it should be imported.")
MAX_LISTED_WORKSHEETS = 5
WORKSHEET_NOTE = _("The sheet “%(sheet)s” was read. The workbook has others: %(others)s.")


def read_table(
    file: BinaryIO,
    *,
    name: str = "",
    sheet: str = "",
    known: Container[str] = (),
    has_headings: bool = True,
    lists_people: bool = False,
    max_rows: int | None = None,
    max_bytes: int | None = MAX_TABLE_BYTES,
) -> Table:
    """Return a file's table, or raise UnreadableFileError.

    `sheet` defaults to the worksheet that looks most like a list. `known` holds likely column names, normalized by
    `normalize_header`, and helps to find the header. If `has_headings` is false, a row with a single cell is never
    taken for a section heading. `lists_people` also finds the headings of a list of people, and leaves it to the caller
    to exclude sections of refusals; if `has_headings` is false, these headings stay among the rows.

    Reading stops after `max_rows`. The file is refused if its rows would take more than `max_bytes` of memory together.
    """
    if file.seek(0, os.SEEK_END) > MAX_FILE_BYTES:
        raise UnreadableFileError("heavy", most=MAX_FILE_BYTES // 1024 // 1024)
    options = (name, sheet, known, has_headings, lists_people)
    with convert_isolation_errors():
        parts = isolation.FILES.stream(_split_table, file, options, max_rows, max_bytes)
    table: Table = next(parts)
    return replace(table, rows=_join_batches(parts, table.notes))


def _split_table(file: BinaryIO, options: Any, max_rows: int | None, max_bytes: int | None) -> Iterator[Any]:
    """Yield the table without its rows, then batches of rows down to an empty one, then the complete notes."""
    table = parse_table(file, *options)
    if len(table.columns) > MAX_COLUMNS or sum(map(len, table.columns)) > MAX_HEADER_CHARACTERS:
        raise UnreadableFileError("memory")
    yield replace(table, rows=iter(()))
    rows = islice(table.rows, max_rows)
    total = 0
    while batch := list(islice(rows, BATCH_ROWS)):
        size = sum(row.size for row in batch)
        total += size
        names = sum(sum(map(len, row.cells)) for row in batch)  # shared in memory, but repeated in stored rows
        if size + names > MAX_BATCH_BYTES or (max_bytes is not None and total > max_bytes):
            raise UnreadableFileError("long")
        yield batch
    yield []
    yield table.notes


def _join_batches(parts: Iterator[Any], notes: list[Note]) -> Iterator[Row]:
    while batch := next(parts):
        yield from batch
    notes[:] = next(parts)


def parse_table(
    file: BinaryIO,
    name: str = "",
    sheet: str = "",
    known: Container[str] = (),
    has_headings: bool = True,
    lists_people: bool = False,
) -> Table:
    """Do the work of `read_table`, for a caller that already runs under `isolation`."""
    table = _read_any_format(file, name, sheet, known)
    rows = table.rows
    is_wide = len(table.columns) > 2
    if lists_people:
        rows = headings.mark_people_headings(rows, next(iter(table.columns), ""))
    if has_headings and (is_wide or lists_people):
        rows = headings.apply_headings(rows, table.notes, guesses=is_wide)
    if has_headings and not lists_people:
        rows = headings.report_exclusions(rows, table.worksheet, table.notes)
    return replace(table, rows=conventions.resolve_cells(rows, table.columns, table.notes))


def _read_any_format(file: BinaryIO, name: str, sheet: str, known: Container[str]) -> Table:
    file.seek(0)
    head = file.read(2048)
    if head.startswith((ZIP_MAGIC, OLE_MAGIC)):
        try:
            may_unpack = head.startswith(ZIP_MAGIC) and not isinstance(file, ExtractedFile)
            extracted = _extract_single_file(file) if may_unpack else None
            if extracted is None:
                return _read_workbook(file, sheet, known)
        except UnreadableFileError:
            raise
        except ARCHIVE_ERRORS as error:
            raise UnreadableFileError("damaged") from error
        return _read_any_format(extracted, extracted.name, sheet, known)
    start = head.removeprefix(b"\xef\xbb\xbf").replace(b"\x00", b"").removeprefix(b"\xff\xfe").lstrip()
    is_lines = name.lower().endswith((".jsonl", ".ndjson"))
    if is_lines and not start.startswith(b"["):
        return _build_json_lines_table(_decode_file(file))
    if is_lines or start.startswith((b"{", b"[{")) or (start.startswith(b"[") and name.lower().endswith("json")):
        return _read_json(file)
    if start.startswith(b"<"):
        return _read_markup(file, known)
    return _read_csv(file, known)


def _read_workbook(file: BinaryIO, wanted: str, known: Container[str]) -> Table:
    if _is_text_document(file):
        raise UnreadableFileError("document")
    sheet = workbooks.read_worksheet(file, wanted)
    excluded = list(filter(refusals.is_excluded_section, sheet.all_names))
    if not wanted and sheet.name in excluded and len(excluded) < len(sheet.all_names):
        sheet = workbooks.read_worksheet(file, avoided=excluded)
    others = [name for name in sheet.all_names if name != sheet.name]
    other_names = ", ".join(others[:MAX_LISTED_WORKSHEETS]) + (
        f" (+{len(others) - MAX_LISTED_WORKSHEETS})" if len(others) > MAX_LISTED_WORKSHEETS else ""
    )
    notes = [Note("sheet", WORKSHEET_NOTE, {"sheet": sheet.name, "others": other_names})] if others else []
    notes += [Note("hidden sheet", HIDDEN_WORKSHEET_NOTE, {"sheet": sheet.name})] if sheet.is_hidden else []
    notes += [Note("formulas", FORMULAS_NOTE)] if workbooks.has_uncomputed_formulas(file) else []
    file.seek(0)
    notes += [Note("xls", XLS_NOTE)] if file.read(len(OLE_MAGIC)) == OLE_MAGIC else []
    found = workbooks.read_marks(file, sheet.name)
    hidden = {index for index, number in enumerate(sheet.column_numbers) if -number in (found or ())}
    columns, rows = layout.extract_table(marks.report_merged_numbers(sheet.lines, notes), known, notes, hidden=hidden)
    rows = marks.report_marks(rows, found, notes)
    return Table(columns, rows, notes, worksheet=sheet.name, worksheets=sheet.all_names)


def _is_text_document(file: BinaryIO) -> bool:
    file.seek(0)
    if not zipfile.is_zipfile(file):
        return False
    with zipfile.ZipFile(file) as archive:
        names = archive.namelist()
        return "word/document.xml" in names or ("mimetype" in names and _read_mimetype(archive).endswith(b".text"))


def _read_mimetype(archive: zipfile.ZipFile) -> bytes:
    with archive.open("mimetype") as member:
        return member.read(100)


def _read_csv(file: BinaryIO, known: Container[str]) -> Table:
    encoding = encodings.detect(file)
    if not encoding.name.startswith("utf-") and b"\x00" in file.read(4096):
        raise UnreadableFileError("binary")
    notes = []
    if encoding.strays:
        values = {"count": encoding.strays, "line": encoding.line, "word": encoding.word}
        notes.append(Note("letters", STRAY_BYTE_NOTE if encoding.strays == 1 else STRAY_BYTES_NOTE, values))
    delimiter = delimited.detect_delimiter(file, encoding.name, known)
    lines = delimited.read_lines(file, encoding.name, delimiter, notes)
    columns, rows = layout.extract_table(lines, known, notes)
    return Table(columns, rows, notes, encoding.name, delimiter)


def _read_json(file: BinaryIO) -> Table:
    text = _decode_file(file).strip()
    try:
        content = geojson.parse_json(text)
    except ValueError:
        return _build_json_lines_table(text)
    records = json_records.find_records(content)
    if not records:
        is_empty = not content or (isinstance(content, dict) and [] in content.values())
        raise UnreadableFileError("empty" if is_empty else "json")
    published = [json_records.parse_record(record) for record in records if json_records.is_published(record)]
    notes = _note_unpublished(len(records) - len(published))
    metadata = content if isinstance(content, dict) else {}
    licence = next((str(metadata[name]) for name in ("license", "licence", "copyright") if metadata.get(name)), "")
    return Table(
        geojson.list_columns(published), geojson.build_rows(published), notes, encoding="utf-8", licence=licence
    )


def _note_unpublished(count: int) -> list[Note]:
    return [Note("unpublished", UNPUBLISHED_NOTE, {"count": count})] if count else []


def _build_json_lines_table(text: str) -> Table:
    rows, unpublished = _parse_json_lines(text)
    if not unpublished and not any(row.cells for row in rows[:2]):
        raise UnreadableFileError("json" if rows else "empty")
    columns = geojson.list_columns(row.cells for row in rows)
    return Table(columns, iter(rows), _note_unpublished(unpublished), encoding="utf-8")


def _parse_json_lines(text: str) -> tuple[list[Row], int]:
    """Return the published rows and the number of unpublished ones. A truncated line affects only its own row."""
    rows = []
    unpublished = 0
    for number, line in enumerate(text.split("\n"), start=1):
        if not line.strip():
            continue
        try:
            record = geojson.parse_json(line)
        except ValueError:
            record = None
        if isinstance(record, dict) and not json_records.is_published(record):
            unpublished += 1
            continue
        cells = json_records.parse_record(record) if isinstance(record, dict) else {}
        if cells:
            row_problem = ""
        elif record is None:
            row_problem = "json"
        else:
            row_problem = "empty"
        rows.append(Row(number, cells, row_problem))
    return rows, unpublished


def _read_markup(file: BinaryIO, known: Container[str]) -> Table:
    text = _decode_file(file)
    if "<kml" in text[:4096]:
        file.seek(0)
        return _read_kml(file.read())
    if "<table" not in text.lower():
        raise UnreadableFileError("binary")
    notes: list[Note] = []
    columns, rows = layout.extract_table(markup.parse_html_table(text), known, notes)
    return Table(columns, rows, notes)


def _read_kml(content: bytes) -> Table:
    places = markup.parse_kml(content)
    if not places:
        raise UnreadableFileError("empty")
    return Table(geojson.list_columns(places), geojson.build_rows(places), encoding="utf-8")


def _extract_single_file(file: BinaryIO) -> BinaryIO | None:
    """Extract a KMZ's KML or an archive's only file; None for other archives, such as workbooks."""
    if not zipfile.is_zipfile(file):
        return None
    with zipfile.ZipFile(file) as archive:
        members = [
            each for each in archive.infolist() if not each.is_dir() and not each.filename.startswith("__MACOSX")
        ]
        if sum(each.file_size for each in members) > MAX_UNPACKED_BYTES:
            raise UnreadableFileError("memory")
        extracted = [each for each in members if each.filename.lower().endswith(".kml")] or members
        if not members or (len(members) > 1 and extracted == members):
            return None
        if extracted[0].file_size > MAX_IN_MEMORY_BYTES:
            raise UnreadableFileError("heavy", most=MAX_IN_MEMORY_BYTES // 1024 // 1024)
        try:
            content = ExtractedFile(archive.read(extracted[0]))
        except RuntimeError as error:
            raise UnreadableFileError("password") from error
    content.name = extracted[0].filename
    return content


class ExtractedFile(io.BytesIO):
    """A file extracted from an archive. The reader checks for this class, so that it never unpacks a nested archive."""

    name = ""


def _decode_file(file: BinaryIO) -> str:
    if file.seek(0, os.SEEK_END) > MAX_IN_MEMORY_BYTES:
        raise UnreadableFileError("heavy", most=MAX_IN_MEMORY_BYTES // 1024 // 1024)
    text = encodings.decode(file).removeprefix("\ufeff")
    if sum(map(text.count, "{[<,")) > MAX_NODES:
        raise UnreadableFileError("memory")
    return text
