"""CSV (RFC 4180, UTF-8, comma): opens in a spreadsheet, and cannot run a formula there."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import chain
from typing import Any

from boucle.commons.opendata.exports import columns as published
from boucle.commons.opendata.queries.records import Record
from boucle.foundation.core import csv_writer
from boucle.foundation.lifecycle import registry

# Columns whose values Boucle generates: they cannot hold a formula, and skipping them speeds up large exports.
OURS = frozenset("id reference kind theme territory lat lon url state review_on licence nature language".split())


def stream(records: Iterable[Record], *, has_hxl: bool = False, is_for_excel: bool = False) -> Iterator[bytes]:
    names = tuple(column.name for column in published.every())
    writers = {kind: make_row_writer(kind, names) for kind in registry.KINDS}
    headers = [names, [published.HXL.get(name, "") for name in names]] if has_hxl else [names]
    rows = chain(headers, (writers[record.kind](record) for record in records))
    return csv_writer.stream_rows(rows, for_excel=is_for_excel, escape=False)


def make_row_writer(kind: str, names: Sequence[str]) -> Callable[[Record], list[Any]]:
    """Writes the row of a record of this kind: what is in it is decided once per file, not once per row."""
    reads = dict(zip(*published.readers(kind), strict=True))
    filled = [(at, reads[name], name in OURS) for at, name in enumerate(names) if name in reads]
    blank = [None] * len(names)  # most columns are of other kinds

    def write_row(record: Record) -> list[Any]:
        row: list[Any] = blank.copy()
        for at, read, is_ours in filled:
            value = read(record)
            row[at] = value if is_ours or value is None else csv_writer.format_cell(value)
        return row

    return write_row
