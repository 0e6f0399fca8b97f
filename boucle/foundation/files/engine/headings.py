"""Recognise the headings that stand between the rows of a list."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import chain, islice, pairwise

from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.engine.table import Note, Row

SAMPLE_ROWS = 60
HEADING_MARKS = "-=*_—–>:"
HEADING_NOTE = _("Line %(line)s is read as a heading, not as a row: “%(said)s”.")


def apply_headings(rows: Iterable[Row], notes: list[Note]) -> Iterator[Row]:
    """Remove the section headings from the rows, and set `heading` on the rows below each one.

    A heading is a row with a single cell, above a fuller row. One of these must also be true:
    - The cell is in capitals, or has marks such as `--` or `:`.
    - The list starts with such a row, and has several.

    A row whose `heading` is already set is the title of a second table. Treat that row as a heading too.
    """
    rest = iter(rows)
    sample = list(islice(rest, SAMPLE_ROWS))
    lone = [row for row, below in pairwise(sample) if _is_lone_cell(row, below)]
    is_sectioned = len(lone) > 1 and lone[0] is sample[0] and len(lone) == sum(len(row.cells) == 1 for row in sample)
    heading = ""
    for row, below in pairwise(chain(sample, rest, [Row(0, {})])):
        if row.heading or (_is_lone_cell(row, below) and (is_sectioned or _is_styled_as_heading(row, below))):
            heading = next(iter(row.cells.values())).strip(HEADING_MARKS + " \u00a0")
            notes.append(Note("heading", HEADING_NOTE, {"line": row.line, "said": heading[:80]}))
        else:
            yield replace(row, heading=heading) if heading else row


def _is_lone_cell(row: Row, below: Row) -> bool:
    return len(row.cells) == 1 and len(below.cells) > 1 and not row.problem


def _is_styled_as_heading(row: Row, below: Row) -> bool:
    [(column, cell)] = row.cells.items()
    has_marks = cell.endswith(":") or (cell[0] in HEADING_MARKS and cell[1:2] == cell[0])
    return has_marks or (cell.isupper() and not below.cells.get(column, "").isupper())
