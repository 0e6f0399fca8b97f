"""Read the rows of an API answer, or of the same data exported as a table."""

import zipfile
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any, BinaryIO

from boucle.foundation import files
from boucle.foundation.core import isolation, text
from boucle.foundation.files.engine import geojson
from boucle.foundation.files.engine.readers import MAX_FILE_BYTES

Row = dict[str, Any]
ENVELOPES = ("results", "records", "data", "elements", "features")


class UnexpectedDataError(ValueError):
    """The file is not what the publisher is known to send."""


def is_json(path: Path) -> bool:
    with path.open("rb") as file:
        return file.read(200).lstrip(b"\xef\xbb\xbf \r\n\t").startswith((b"{", b"["))


def iter_rows(path: Path, member: str = "") -> Iterator[Row]:
    """Yield rows whose keys are normalised headers. `member` is part of the name of the file to read in an archive."""
    if is_json(path):
        if path.stat().st_size > geojson.MAX_JSON_BYTES:
            raise isolation.IsolationError("limit")
        with path.open("rb") as file:
            yield from isolation.MAP_DATA.stream(parse_json_rows, file)
        return
    with _open_table(path, member) as file:
        table = files.read_table(file, has_headings=False, max_bytes=None)
        keys = {column: files.normalize_header(column) for column in table.columns}
        for row in table.rows:
            yield {key: row.cells.get(column, "") for column, key in keys.items()}


def _open_table(path: Path, member: str) -> Any:
    if member and zipfile.is_zipfile(path):
        archive = zipfile.ZipFile(path)
        if name := next((each for each in archive.namelist() if member in each.lower()), None):
            if archive.getinfo(name).file_size > MAX_FILE_BYTES:
                raise isolation.IsolationError("limit")
            return archive.open(name)
    return path.open("rb")


def parse_json_rows(file: BinaryIO) -> Iterator[Row]:
    content = geojson.load_json(file)
    if isinstance(content, dict):
        content = next(content[name] for name in ENVELOPES if name in content)
    for row in content:
        record = row.get("record", row)
        fields = record.get("fields") or record.get("properties") or record
        if "geometry" in record:
            fields = dict(zip(("latitude", "longitude"), geojson.find_point(record["geometry"]), strict=True)) | fields
        yield {files.normalize_header(name): value for name, value in fields.items()}


def get_text(row: Row, *names: str) -> str:
    """Return the first of these cells that is filled. Publishers rename their columns."""
    value = next((row[name] for name in names if row.get(name) not in (None, "")), "")
    return text.clean_line(str(value))


def iter_checked(rows: Iterable[Row], *columns: tuple[str, ...]) -> Iterator[Row]:
    """Raise unless the first row has each column, under one of its names."""
    for number, row in enumerate(rows):
        if not number and any(row.keys().isdisjoint(names) for names in columns):
            raise UnexpectedDataError
        yield row


def repair_accents(label: str) -> str:
    """Some rows of the national files were encoded twice."""
    with suppress(UnicodeError):
        return label.encode("cp1252").decode()
    return label
