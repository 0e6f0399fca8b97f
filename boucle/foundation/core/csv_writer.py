"""Write CSV (RFC 4180, UTF-8) in which no cell can run as a spreadsheet formula."""

import csv
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import UTC, date, datetime
from io import StringIO
from itertools import groupby
from types import NoneType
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


def format_columns(columns: Sequence[Sequence[Any] | None], count: int, *, for_excel: bool = False) -> str:
    """Return what `stream_rows` would write for `count` rows, given as two or more columns. None is an empty one.

    This is much faster for a large export: most columns need no quotes, and one search of their whole text shows it.
    """
    delimiter = ";" if for_excel else ","
    texts: list[Sequence[str]] = []
    for is_empty, run in groupby(columns, key=lambda column: column is None):
        if is_empty:
            texts.append([delimiter * (len(list(run)) - 1)] * count)
        else:
            texts += [_quote_column(_format_column(column or ()), delimiter) for column in run]
    return "\r\n".join([*map(delimiter.join, zip(*texts, strict=True)), ""])


def _format_column(values: Sequence[Any]) -> Sequence[str]:
    types = set(map(type, values))
    if types == {str} and FORMULA_PREFIXES.isdisjoint([value[:1] for value in values]):
        return values
    if types <= {float, int, date, NoneType}:
        return ["" if value is None else str(value) for value in values]
    return ["" if value is None else str(format_cell(value)) for value in values]


def _quote_column(texts: Sequence[str], delimiter: str) -> Sequence[str]:
    if not _needs_quotes("".join(texts), delimiter):
        return texts
    return ['"' + text.replace('"', '""') + '"' if _needs_quotes(text, delimiter) else text for text in texts]


def _needs_quotes(text: str, delimiter: str) -> bool:
    return delimiter in text or '"' in text or "\n" in text or "\r" in text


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
