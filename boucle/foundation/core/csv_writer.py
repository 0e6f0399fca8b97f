"""Write CSV (RFC 4180, UTF-8) in which no cell can run as a spreadsheet formula."""

import csv
import re
from collections.abc import Callable, Iterable, Iterator
from datetime import UTC, datetime
from io import StringIO
from typing import Any

import orjson

CONTENT_TYPE = "text/csv; charset=utf-8"
CHUNK_CHARACTERS = 64 * 1024
FORMULA_PREFIXES = frozenset("=@\t\r+-")
# Phone numbers (+33 4 72…) and negative numbers are not escaped. They are harmless, and programs must read them.
FORMULA = re.compile(r"[=@\t\r]|[+-](?![\d .()/-]*$|[\d.]+e[+-]\d+$)")

Rows = Iterable[Iterable[Any]]


def stream_rows(rows: Rows, *, for_excel: bool = False, escape: bool = True) -> Iterator[bytes]:
    """Stream rows as CSV. The first row is yielded at once, and the rest in chunks of about 64 kB.

    `for_excel` adds the semicolons and byte-order mark that French Excel needs. Pass `escape=False` only if every cell
    has already been escaped by `format_cell`.
    """
    buffer = StringIO()
    buffer.write("\ufeff" if for_excel else "")
    writer = csv.writer(buffer, delimiter=";" if for_excel else ",")
    limit = 0
    for row in rows:
        writer.writerow(map(format_cell, row) if escape else row)
        if buffer.tell() > limit:
            yield buffer.getvalue().encode()
            buffer.seek(0)
            buffer.truncate()
            limit = CHUNK_CHARACTERS
    yield buffer.getvalue().encode()


def format_rows(rows: Rows, *, delimiter: str = ",", newline: str = "\n", escape: bool = True) -> str:
    """Return the rows as CSV. Turn `escape` off only for text that no spreadsheet will open."""
    buffer = StringIO()
    writer = csv.writer(buffer, delimiter=delimiter, lineterminator=newline)
    writer.writerows((map(format_cell, row) for row in rows) if escape else rows)
    return buffer.getvalue()


def format_cell(value: Any) -> Any:
    if isinstance(value, str):
        return _escape_formula(value)
    convert = CONVERTERS.get(type(value))
    return _escape_formula(convert(value)) if convert else value


def _escape_formula(text: str) -> str:
    """Prefix a cell that looks like a formula with an apostrophe, as OWASP advises. Imports remove it again."""
    return f"'{text}" if text and text[0] in FORMULA_PREFIXES and FORMULA.match(text) else text


CONVERTERS: dict[type, Callable[[Any], str]] = {
    datetime: lambda value: value.astimezone(UTC).isoformat(timespec="seconds")[:19] + "Z",
    list: lambda values: "|".join(map(str, values)),
    dict: lambda value: orjson.dumps(value).decode() if value else "",
    bool: lambda value: "true" if value else "false",
}
