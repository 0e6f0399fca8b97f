"""Report the hidden rows, struck-through rows, coloured rows, comments and merged numbers of a worksheet."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import groupby

from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.cells import statuses
from boucle.foundation.files.engine.table import Line, Note, Row
from boucle.foundation.files.engine.workbook_marks import PARTLY_STRUCK

MAX_ROW_NOTES = 15  # per kind of mark; further rows share one note
MAX_RANGES = 200
MAX_COLOURED_SHARE = 0.4
ROW_NOTES = {
    "hidden": _("Line %(line)s (“%(row)s”) is hidden in the workbook. Check that it belongs in the list."),
    "struck": _("Line %(line)s (“%(row)s”) has text that is struck through. Check that it belongs in the list."),
    "comment": _("Line %(line)s (“%(row)s”) has a comment, which is not imported: “%(said)s”."),
}
OTHER_ROWS_NOTES = {
    "hidden": _("Other hidden lines (%(count)s): %(lines)s."),
    "struck": _("Other lines with text that is struck through (%(count)s): %(lines)s."),
    "comment": _("Other lines with a comment, which is not imported (%(count)s): %(lines)s."),
}
COLOUR_NOTE = _("Lines coloured unlike the rest, imported like the rest: %(lines)s. Check what the colour means.")
MERGED_NOTE = _("A merged number is repeated on these lines: %(lines)s. Check that it is not counted twice.")
PARTLY_STRUCK_NOTE = _(
    "Part of a cell is struck through on these lines: %(lines)s. That part is left out: check what remains."
)
AMOUNT = re.compile(r"(?:0|[1-9]\d{0,3})(?:[.,]\d{1,3})?(?: [^\W\d]+)?")  # not a phone number or a coordinate
UNCHECKED_NOTE = _("Hidden rows, struck-through rows and comments could not be looked for: check the workbook.")


def report_marks(
    rows: Iterable[Row], marks: Mapping[int, Mapping[str, str]] | None, notes: list[Note]
) -> Iterator[Row]:
    """Yield every row, setting `is_withdrawn` on hidden and struck-through rows, and cleaning partly struck cells.

    `marks` comes from `workbooks.read_marks`: {line number: {kind of mark: text}}, or None if reading failed.

    Withdrawn rows are not dropped, because a spreadsheet filter left on by mistake would remove people from a register.
    After the last row, notes about the marks are inserted at the start of `notes`, so that a truncated report keeps
    them.
    """
    if marks is None:
        notes.insert(0, Note("unchecked", UNCHECKED_NOTE))
        marks = {}
    marks = dict(marks)
    labels = {}
    lines_by_colour: dict[str, list[int]] = defaultdict(list)
    for row in _drop_struck_text(rows, marks, notes):
        lines_by_colour[marks.get(row.line, {}).get("colour", "")].append(row.line)
        if not ROW_NOTES.keys() & marks.get(row.line, ()):
            yield row
            continue
        labels[row.line] = next((cell[:60] for cell in row.cells.values() if any(map(str.isalpha, cell))), "…")
        yield replace(row, is_withdrawn=bool(marks[row.line].keys() & {"hidden", "struck"}))
    found = []
    for kind, message in ROW_NOTES.items():
        # A comment on a title or a header may concern the whole list.
        lines = sorted(line for line in marks if kind in marks[line] and (line in labels or kind == "comment"))
        for line in lines[:MAX_ROW_NOTES]:
            found.append(Note(kind, message, {"line": line, "row": labels.get(line, "…"), "said": marks[line][kind]}))
        if others := lines[MAX_ROW_NOTES:]:
            found.append(Note(kind, OTHER_ROWS_NOTES[kind], {"count": len(others), "lines": _format_ranges(others)}))
    notes[:0] = found + _report_colours(lines_by_colour)


def report_merged_numbers(lines: Iterable[Line], notes: list[Note]) -> Iterator[Line]:
    """Yield every line, then add a note that lists the lines in which a numeric cell is merged with the cell above.

    The merged value is repeated on each of those lines, although it may be the total for all of them.
    """
    found = []
    for line in lines:
        if any(AMOUNT.fullmatch(line.cells[index]) for index in line.repeated):
            found.append(line.number)
        yield line
    if found:
        notes.append(Note("merged", MERGED_NOTE, {"lines": _format_ranges(found)}))


def _drop_struck_text(rows: Iterable[Row], marks: dict[int, Mapping[str, str]], notes: list[Note]) -> Iterator[Row]:
    """Yield every row without the struck part of its partly struck cells, then add a note that lists those lines.

    The whole row is marked as struck if such a cell is not found in the row, or if only a remark remains in the cell.
    The note quotes no text, as it may be stored.
    """
    found = []
    texts: dict[str, str] = {}  # by column; kept for the next row, which may repeat a merged cell
    for row in rows:
        texts = {name: text for name, text in texts.items() if name in row.merged}
        remaining = {kind: text for kind, text in marks.get(row.line, {}).items() if kind.startswith(PARTLY_STRUCK)}
        if remaining:
            kinds = {name: PARTLY_STRUCK + "".join(cell.split()) for name, cell in row.cells.items()}
            texts |= {name: remaining[kind] for name, kind in kinds.items() if kind in remaining}
            remarks = {name for name, text in texts.items() if _is_remark(text)}
            texts = {name: text for name, text in texts.items() if name not in remarks}
            if remarks or remaining.keys() - kinds.values():
                marks[row.line] = {**marks[row.line], "struck": ""}
        if texts:
            found.append(row.line)
        yield replace(row, cells=row.cells | texts) if texts else row
    if found:
        notes.insert(0, Note("partly struck", PARTLY_STRUCK_NOTE, {"lines": _format_ranges(found)}))


def _is_remark(text: str) -> bool:
    """Return whether the text beside a struck value explains it, as “(décédé)” does, rather than replaces it."""
    is_bracketed = text.startswith("(") and text.endswith(")") and not any(map(str.isdigit, text))
    return is_bracketed or statuses.mentions_death(text) or bool(statuses.find_closure(text))


def _report_colours(lines_by_colour: Mapping[str, Sequence[int]]) -> list[Note]:
    """Return a note listing the rows that have a rare colour. A colour shared by many rows is only decoration."""
    total = sum(map(len, lines_by_colour.values()))
    rare = (lines for colour, lines in lines_by_colour.items() if colour and len(lines) <= MAX_COLOURED_SHARE * total)
    coloured = sorted(line for lines in rare for line in lines)
    return [Note("colour", COLOUR_NOTE, {"lines": _format_ranges(coloured)})] if coloured else []


def _format_ranges(lines: Sequence[int]) -> str:
    runs = [[line for _at, line in run] for _gap, run in groupby(enumerate(lines), lambda pair: pair[1] - pair[0])]
    ranges = [f"{run[0]}–{run[-1]}" if len(run) > 1 else str(run[0]) for run in runs[:MAX_RANGES]]
    return ", ".join(ranges) + ("…" if len(runs) > MAX_RANGES else "")
