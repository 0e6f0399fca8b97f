"""Recognise the headings that stand between the rows of a list."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import chain, islice, pairwise

from boucle.foundation.core import honorifics, text
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.cells import refusals
from boucle.foundation.files.engine.table import Note, Row

SAMPLE_ROWS = 60
HEADING_MARKS = "-=*_—–>:"
HEADING_NOTE = _("Line %(line)s is read as a heading, not as a row: “%(said)s”.")
EXCLUDED_NOTE = _("“%(said)s” seems to list refusals or former entries. Check that its rows should be imported.")
GROUP = re.compile(r"(personnes|benevoles|inscrits|abonnes|habitants|membres|participants|nouveaux|autres|liste)\b")
PERSONAL_DETAIL = re.compile(rf"@|(\d\D?){{6}}|^\d|^{honorifics.build_pattern(honorifics.ALL)}\b")


def mark_people_headings(rows: Iterable[Row], first_column: str) -> Iterator[Row]:
    """Set `heading` on each row that is a heading in a list of people, and leave it among the rows."""
    above = 0
    for row, below in pairwise(chain(rows, [Row(0, {})])):
        if len(row.cells) == 1 and not row.problem and not row.heading:
            [(column, cell)] = row.cells.items()
            is_after_gap = 0 < above < row.line - 1
            is_named = refusals.starts_with_exclusion(cell) or GROUP.match(text.fold(cell))
            is_apart = is_after_gap and below.line == row.line + 1 and _is_lone_cell(row, below)
            is_placed = (column == first_column or is_after_gap) and "@" not in cell
            if is_placed and (is_named or (is_apart and not _may_be_person(row, below))):
                row = replace(row, heading=cell)
        above = row.line
        yield row


def _may_be_person(row: Row, below: Row) -> bool:
    [cell] = row.cells.values()
    if PERSONAL_DETAIL.search(text.fold(cell)):
        return True
    return sum(word[0].isupper() for word in cell.split()) > 1 and not _is_styled_as_heading(row, below)


def report_exclusions(rows: Iterable[Row], worksheet: str, notes: list[Note]) -> Iterator[Row]:
    """Yield the rows, and add a note for each section that seems to list refusals or former entries."""
    seen = {""}
    for row in rows:
        for title in (worksheet, row.heading):
            if title not in seen and refusals.is_excluded_section(title):
                notes.append(Note("excluded", EXCLUDED_NOTE, {"said": title[:80]}))
            seen.add(title)
        yield row


def apply_headings(rows: Iterable[Row], notes: list[Note], *, guesses: bool = True) -> Iterator[Row]:
    """Remove the section headings from the rows, and set `heading` on the rows below each one.

    A heading is a row with a single cell, above a fuller row. One of these must also be true:
    - The cell is in capitals, or has marks such as `--` or `:`.
    - The list starts with such a row, and has several.

    A row whose `heading` is already set, such as the title of a second table, is a heading too. Without
    `guesses`, only these rows are.
    """
    rest = iter(rows)
    sample = list(islice(rest, SAMPLE_ROWS))
    lone = [row for row, below in pairwise(sample) if _is_lone_cell(row, below)]
    is_sectioned = len(lone) > 1 and lone[0] is sample[0] and len(lone) == sum(len(row.cells) == 1 for row in sample)
    heading = ""
    for row, below in pairwise(chain(sample, rest, [Row(0, {})])):
        if row.heading or (
            guesses and _is_lone_cell(row, below) and (is_sectioned or _is_styled_as_heading(row, below))
        ):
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
