"""Rewrite the cells whose meaning depends on other cells: ditto marks, month-first dates and coordinates."""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, islice

from boucle.foundation.core import text
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.cells import numbers
from boucle.foundation.files.engine import projections
from boucle.foundation.files.engine.table import Note, Row

DITTO_MARKS = frozenset(
    'idem|idem.|id.|id|ditto|dito|"|""|" "|-"-|- " -|〃|”|“|″|»|//|même adresse|meme adresse|idem ci-dessus'
    "|''|voir ci-dessus|ci-dessus|idem dessus|(idem)|pareil|↑".split("|")
)
DATE = re.compile(r"(\d{1,2})([/-])(\d{1,2})(\2(?:\d{4}|\d{2})(?:,? .{0,14})?)")
DATE_SAMPLE_ROWS = 2000
EAST_WORDS = frozenset({"x", "lon", "long", "lng", "longitude"})
NORTH_WORDS = frozenset({"y", "lat", "latitude"})
DITTO_NOTE = _("Line %(line)s and any like it: “%(mark)s” is read as the cell above.")
WEEKDAY_DITTO_NOTE = _("Line %(line)s and any like it: “%(mark)s” is read as the previous day’s cell.")
WEEKDAY = re.compile(r"\b(lun|mar|mer|jeu|ven|sam|dim|lundi|mardi|mercredi|jeudi|vendredi|samedi|dimanche)\b")
MONTH_FIRST_NOTE = _("Dates are read with the month first, as “%(cell)s” on line %(line)s shows.")
MIXED_DATES_NOTE = _("Line %(line)s: “%(cell)s” puts day and month in another order than the rest. Check the dates.")
SWAPPED_NOTE = _("Line %(line)s and any like it: latitude and longitude were swapped, and are put back in order.")
POINT_WORDS = frozenset({"gps", "coordonnees", "coordinates", "point", "position"})
DECIMAL_PAIR = re.compile(r"(-?\d[.,]\d{3,})\s*[,; ]\s*(\d\d[.,]\d{3,})")
LAMBERT_NOTE = _("Coordinates in %(system)s are converted to latitude and longitude.")


def resolve_cells(rows: Iterable[Row], columns: Sequence[str], notes: list[Note]) -> Iterator[Row]:
    return _convert_coordinates(_put_day_first(_resolve_ditto_marks(rows, notes), notes), columns, notes)


def _add_once(notes: list[Note], note: Note) -> None:
    if all(each.code != note.code for each in notes):
        notes.append(note)


def _resolve_ditto_marks(rows: Iterable[Row], notes: list[Note]) -> Iterator[Row]:
    above: dict[str, str] = {}
    for row in rows:
        for column, cell in row.cells.items():
            if len(cell) >= 16 or cell.lower() not in DITTO_MARKS:
                continue
            if previous := _get_previous_weekday_cell(row, column):
                row.cells[column] = previous
                _add_once(notes, Note("weekday ditto", WEEKDAY_DITTO_NOTE, {"line": row.line, "mark": cell}))
            elif column in above:
                row.cells[column] = above[column]
                _add_once(notes, Note("ditto", DITTO_NOTE, {"line": row.line, "mark": cell}))
        above = dict(row.cells)
        yield row


def _get_previous_weekday_cell(row: Row, column: str) -> str:
    """Return the previous weekday's cell in the same row: a ditto mark under “Mardi” repeats the “Lundi” cell.

    Return "" if the column is not a weekday, or if the mark refers to the row above, as “ci-dessus” does.
    """
    days = [each for each in row.cells if WEEKDAY.search(text.fold(each))]
    if column not in days[1:] or re.search("dessus|↑", row.cells[column]):
        return ""
    return row.cells[days[days.index(column) - 1]]


def _list_dates(row: Row) -> list[tuple[str, re.Match[str]]]:
    cells = row.cells.items()
    return [(column, found) for column, cell in cells if cell[:1].isdigit() and (found := DATE.fullmatch(cell))]


def _put_day_first(rows: Iterable[Row], notes: list[Note]) -> Iterator[Row]:
    """Rewrite month-first dates (12/31/2026) as day-first.

    A column whose dates fit both orders is rewritten only if another column is month-first and none is day-first.
    """
    rest = iter(rows)
    sample = list(islice(rest, DATE_SAMPLE_ROWS))
    day_first = set()
    month_first: dict[str, dict[str, object]] = {}
    for row in sample:
        for column, found in _list_dates(row):
            if int(found[1]) > 12 >= int(found[3]):
                day_first.add(column)
            elif int(found[1]) <= 12 < int(found[3]) <= 31:
                month_first.setdefault(column, {"cell": found[0], "line": row.line})
    swapped = [column for column in month_first if column not in day_first]
    if swapped:
        notes.append(Note("month first", MONTH_FIRST_NOTE, month_first[swapped[0]]))
    for row in chain(sample, rest):
        for column, found in _list_dates(row):
            is_swapped = column in swapped or (bool(swapped) and not day_first)
            day, month = (found[3], found[1]) if is_swapped else (found[1], found[3])
            if int(day) <= 12 < int(month) <= 31:
                _add_once(notes, Note("mixed dates", MIXED_DATES_NOTE, {"cell": found[0], "line": row.line}))
            elif is_swapped:
                row.cells[column] = f"{day}{found[2]}{month}{found[4]}"
        yield row


def _convert_coordinates(rows: Iterable[Row], columns: Sequence[str], notes: list[Note]) -> Iterator[Row]:
    """Rewrite positions in decimal degrees, latitude first."""
    east, north, points = (
        [each for each in columns if words & set(text.tokenize(each))]
        for words in (EAST_WORDS, NORTH_WORDS, POINT_WORDS)
    )
    for row in rows:
        for x_column, y_column in zip(east, north, strict=False):
            _convert_position(row, x_column, y_column, notes)
        for column in points:
            found = DECIMAL_PAIR.fullmatch(row.cells.get(column, ""))
            lat, lon = (float(each.replace(",", ".")) for each in found.groups()) if found else (0, 0)
            if _is_swapped(lat, lon):
                row.cells[column] = f"{lon}, {lat}"
                _add_once(notes, Note("swapped", SWAPPED_NOTE, {"line": row.line}))
        yield row


def _convert_position(row: Row, x_column: str, y_column: str, notes: list[Note]) -> None:
    cells = row.cells
    for column in (x_column, y_column):
        if (degrees := numbers.parse_degrees(cells.get(column, ""))) is not None:
            cells[column] = f"{degrees:.6f}"
    x, y = (numbers.parse_number(cells.get(column, "")).value or 0 for column in (x_column, y_column))
    if system := projections.find_lambert(x, y):
        lon, lat = projections.find_transformer(system).transform(x, y)
        cells.update({x_column: f"{lon:.6f}", y_column: f"{lat:.6f}"})
        _add_once(notes, Note("lambert", LAMBERT_NOTE, {"system": projections.SYSTEMS[system]}))
    elif x % 1 and y % 1 and _is_swapped(y, x):
        cells[x_column], cells[y_column] = cells[y_column], cells[x_column]
        _add_once(notes, Note("swapped", SWAPPED_NOTE, {"line": row.line}))


def _is_swapped(lat: float, lon: float) -> bool:
    """Return whether swapping latitude and longitude would put the point in mainland France or Belgium."""
    return -6 < lat < 10 and 41 < lon < 52
