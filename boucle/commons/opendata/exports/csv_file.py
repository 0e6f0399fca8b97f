"""CSV export (RFC 4180, UTF-8), safe from formula injection."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby, islice
from operator import attrgetter

from boucle.commons.opendata.exports import columns
from boucle.commons.opendata.queries.records import CHUNK_SIZE, Record
from boucle.foundation.core import csv_writer


def stream(
    records: Iterable[Record], *, has_hxl: bool = False, is_for_excel: bool = False, kind: str = ""
) -> Iterator[bytes]:
    """Stream the columns of every kind, in their released order, or with `kind` only those that it fills."""
    names = columns.list_names([kind] if kind else None)
    headers = [names, [columns.HXL_TAGS.get(name, "") for name in names]] if has_hxl else [names]
    yield b"".join(csv_writer.stream_rows(headers, for_excel=is_for_excel, escape=False))
    remaining = iter(records)
    while chunk := list(islice(remaining, CHUNK_SIZE)):
        runs = groupby(chunk, key=attrgetter("kind"))
        yield "".join(_format_records(list(run), names, is_for_excel) for _kind, run in runs).encode()


def _format_records(records: Sequence[Record], names: Sequence[str], is_for_excel: bool) -> str:
    """Format records of one kind. Most columns belong to other kinds, and stay empty."""
    getters = dict(zip(*columns.get_column_getters(records[0].kind), strict=True))
    values = [list(map(getters[name], records)) if name in getters else None for name in names]
    return csv_writer.format_columns(values, len(records), for_excel=is_for_excel)
