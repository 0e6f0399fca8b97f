"""The tables of communes in a group's report, read from its stored figures."""

from collections.abc import Iterable
from dataclasses import dataclass
from itertools import groupby

from django.utils.translation import gettext as _

from boucle.during.crisis.group.queries import STATE_COLUMNS
from boucle.during.crisis.reports import comparison, figures

MAX_SILENT_ROWS = 10  # more would bury the communes that have news, so they are named on one line
NOT_KNOWN = "—"
SILENT = "silent"  # the only column of a commune that gave no news


@dataclass(frozen=True)
class CommuneTable:
    title: str
    head: list[str]
    rows: list[list[str]]  # the total is last
    note: str


def build_tables(compared: Iterable[comparison.ComparedFigure]) -> list[CommuneTable]:
    """Return the six states, then the official counts: together they are too wide for a page."""
    cells = [each for each in compared if each.figure.group == figures.COMMUNES]
    silent = [each.label for each in cells if _get_column(each) == SILENT]
    states = [each for each in cells if _get_column(each) in STATE_COLUMNS]
    official = [each for each in cells if _get_column(each) not in (SILENT, *STATE_COLUMNS)]
    parts = [(_("People, by commune"), states), (_("Human impact, by commune"), official)]
    return [_build_table(title, heard, silent) for title, heard in parts if heard]


def _get_column(cell: comparison.ComparedFigure) -> str:
    return cell.figure.name.rpartition(".")[2]


def _build_table(title: str, heard: list[comparison.ComparedFigure], silent: list[str]) -> CommuneTable:
    by_commune = [list(row) for _code, row in groupby(heard, lambda each: each.figure.name.rpartition(".")[0])]
    columns = [str(comparison.COLUMNS[_get_column(cell)]) for cell in by_commune[0]]
    *rows, total = ([row[0].label, *map(_format_cell, row)] for row in by_commune)
    note = ""
    if len(silent) > MAX_SILENT_ROWS:
        note = _("No news: %(names)s") % {"names": ", ".join(silent)}
    else:
        blanks = [NOT_KNOWN] * len(columns)
        rows += [[_("%(name)s: no news") % {"name": name}, *blanks] for name in silent]
    return CommuneTable(title, [_("Commune"), *columns], [*rows, total], note)


def _format_cell(cell: comparison.ComparedFigure) -> str:
    if cell.figure.value is None:
        return NOT_KNOWN
    return f"{cell.value} ({cell.change})" if cell.change else cell.value
