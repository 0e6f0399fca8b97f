"""Parse a downloaded file in full, as its target program would."""

import csv
import io
import json
import zipfile
from typing import Any

from lxml import etree


def validate_file(kind: str, content: bytes) -> None:
    """Raise if the file is truncated or is not of its declared type."""
    for part, read in READERS.items():
        if part in kind:
            read(content)
            return


def check_table(content: bytes) -> None:
    text = content.decode("utf-8-sig")
    head = text.partition("\n")[0]
    rows = list(csv.reader(io.StringIO(text, newline=""), strict=True, delimiter=";" if ";" in head else ","))
    widths = {len(row) for row in rows}
    assert len(widths) == 1, f"a table with rows of {sorted(widths)} cells"


def check_pdf(content: bytes) -> None:
    assert content.startswith(b"%PDF-"), "not a PDF"
    assert b"%%EOF" in content[-1024:], "a PDF without its end"


def check_archive(content: bytes) -> None:
    broken = zipfile.ZipFile(io.BytesIO(content)).testzip()
    assert broken is None, f"{broken} is broken"


def check_calendar(content: bytes) -> None:
    assert content.decode().rstrip().endswith("END:VCALENDAR"), "a calendar without its end"


READERS: dict[str, Any] = {
    "csv": check_table,
    "json": json.loads,
    "pdf": check_pdf,
    "calendar": check_calendar,
    "zip": check_archive,
    "opendocument": check_archive,
    "officedocument": check_archive,  # before "xml", which its type also contains
    "xml": etree.fromstring,
}
