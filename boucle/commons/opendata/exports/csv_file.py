"""CSV export (RFC 4180, UTF-8), safe from formula injection."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import chain
from typing import Any

from boucle.commons.opendata.exports import columns
from boucle.commons.opendata.queries.records import Record
from boucle.foundation.core import csv_writer
from boucle.foundation.lifecycle import registry

# Boucle generates the values of these columns, so they need no formula escaping. This speeds up large exports.
TRUSTED_COLUMNS = frozenset(
    "id reference kind theme territory lat lon url state review_on licence nature language".split()
)


def stream(
    records: Iterable[Record], *, has_hxl: bool = False, is_for_excel: bool = False, kind: str = ""
) -> Iterator[bytes]:
    """Stream the columns of every kind, in their released order, or with `kind` only those that it fills."""
    names = columns.list_names([kind] if kind else None)
    formatters = {kind: _build_row_formatter(kind, names) for kind in registry.KINDS}
    headers = [names, [columns.HXL_TAGS.get(name, "") for name in names]] if has_hxl else [names]
    rows = chain(headers, (formatters[record.kind](record) for record in records))
    return csv_writer.stream_rows(rows, for_excel=is_for_excel, escape=False)


def _build_row_formatter(kind: str, names: Sequence[str]) -> Callable[[Record], list[Any]]:
    getters = dict(zip(*columns.get_column_getters(kind), strict=True))
    filled = [(index, getters[name], name in TRUSTED_COLUMNS) for index, name in enumerate(names) if name in getters]
    blank = [None] * len(names)  # most columns belong to other kinds

    def format_row(record: Record) -> list[Any]:
        row: list[Any] = blank.copy()
        for index, read, is_trusted in filled:
            value = read(record)
            row[index] = value if is_trusted or value is None else csv_writer.format_cell(value)
        return row

    return format_row
