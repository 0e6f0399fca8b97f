"""Prepare parsed files for display: translated cell notes and sample values."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Any

from django.utils import formats
from django.utils.translation import gettext

from boucle.foundation.files.cells.result import ParsedCell


def format_cell_note(cell: ParsedCell[Any]) -> str:
    values = {
        name: formats.date_format(value) if isinstance(value, date) else value for name, value in cell.values.items()
    }
    return gettext(cell.note) % values


def describe_sections(imported: Iterable[str], listed: Iterable[str]) -> list[str]:
    """Return a warning that counts the imported people by section, unless the file has no sections.

    `imported` holds the section of each imported person, and `listed` that of each person in the file.
    """
    counts = Counter(imported)
    if not counts or not any(listed):
        return []
    unnamed = gettext("start of the list")
    sections = " ; ".join(f"{name or unnamed} ({count})" for name, count in counts.items())
    warning = gettext(
        "People to import, by sheet or heading: %(sections)s. Check that all of them belong in this list."
    )
    return [warning % {"sections": sections}]


def collect_samples(rows: Sequence[Mapping[str, str]], columns: Iterable[str]) -> dict[str, list[str]]:
    """Return the first few values of each column, to show beside its mapping."""
    return {name: [cells[name][:60] for cells in rows if cells.get(name)][:3] for name in columns}


def quote_unmapped_cells(cells: Mapping[str, str], mapping: Mapping[str, str]) -> str:
    """Join the cells of the columns that are not imported, as “column : text”.

    The user needs to see them, because such a cell may say that the row is cancelled.
    """
    return " · ".join(f"{column} : {cell[:120]}" for column, cell in cells.items() if cell and not mapping.get(column))
