"""Translate the notes of cell parsers."""

from datetime import date
from typing import Any

from django.utils import formats
from django.utils.translation import gettext

from boucle.foundation.files.cells.result import ParsedCell


def format_cell_note(reading: ParsedCell[Any]) -> str:
    values = {
        name: formats.date_format(value) if isinstance(value, date) else value for name, value in reading.values.items()
    }
    return gettext(reading.note) % values
