"""The table of communes in a group's report, read from its stored figures."""

from collections.abc import Iterable
from dataclasses import dataclass
from itertools import groupby

from django.utils.translation import gettext as _

from boucle.during.crisis.group.queries import COMMUNE_COLUMNS
from boucle.during.crisis.reports import figures

MAX_SILENT_ROWS = 10  # more would bury the communes that have news, so they are named on one line
NOT_KNOWN = "—"


@dataclass(frozen=True)
class CommuneTable:
    head: list[str]
    rows: list[list[str]]  # the total is last
    note: str


def build_table(compared: Iterable[figures.ComparedFigure]) -> CommuneTable | None:
    cells = [each for each in compared if each.figure.group == figures.COMMUNES]
    if not cells:
        return None
    silent = [each.label for each in cells if each.figure.name.endswith(".silent")]
    heard = [each for each in cells if not each.figure.name.endswith(".silent")]
    by_commune = [list(row) for _code, row in groupby(heard, lambda each: each.figure.name.rpartition(".")[0])]
    *rows, total = ([row[0].label, *map(_format_cell, row)] for row in by_commune)
    note = ""
    if len(silent) > MAX_SILENT_ROWS:
        note = _("No news: %(names)s") % {"names": ", ".join(silent)}
    else:
        blanks = [NOT_KNOWN] * len(COMMUNE_COLUMNS)
        rows += [[_("%(name)s: no news") % {"name": name}, *blanks] for name in silent]
    return CommuneTable([_("Commune"), *map(str, COMMUNE_COLUMNS.values())], [*rows, total], note)


def _format_cell(cell: figures.ComparedFigure) -> str:
    if cell.figure.value is None:
        return NOT_KNOWN
    return f"{cell.value} ({cell.change})" if cell.change else cell.value
