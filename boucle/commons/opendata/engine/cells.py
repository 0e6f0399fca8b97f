"""Normalise import cells for the fiche forms: decimal commas, dates, booleans, long titles."""

import hashlib
import re
from collections.abc import Iterable, Mapping
from datetime import date

from boucle.foundation.core import text
from boucle.foundation.files.cells import dates, scalars
from boucle.foundation.files.cells.result import ParsedCell

DECIMAL = re.compile(r"^[+-]?\d{1,3}[.,]\d+$|^[+-]?\d{1,3}$")
MAX_TITLE_LENGTH = 120


def normalize_degrees(value: str) -> str:
    """Replace a decimal comma, so that `45,77` becomes `45.77`. Invalid values are left for the form to reject."""
    squeezed = value.replace("\u00a0", "").replace(" ", "").replace("°", "")
    return squeezed.replace(",", ".") if DECIMAL.match(squeezed) else value


def parse_start_date(value: str) -> ParsedCell[str]:
    """Convert a date such as `31/12/2026` to `2026-12-31`. An unclear date is left for the form to reject."""
    return _to_iso_date(value, dates.parse_date(value))


def parse_end_date(value: str) -> ParsedCell[str]:
    return _to_iso_date(value, dates.parse_date(value, is_end=True))


def _to_iso_date(value: str, parsed: ParsedCell[date]) -> ParsedCell[str]:
    day = value if parsed.is_unclear else parsed.value.isoformat() if parsed.value else ""
    return ParsedCell(day, parsed.note, parsed.values)


def normalize_boolean(value: str) -> str:
    """Return "true" or "false", because the form would treat any other word as true."""
    return "false" if scalars.parse_boolean(value) is False else "true"


def truncate_title(title: str) -> tuple[str, str]:
    """Return (title, full title). A title that is too long is cut between words.

    The full title is "" if nothing was cut.
    """
    title = text.clean_line(title)
    if len(title) <= MAX_TITLE_LENGTH:
        return title, ""
    return title[: MAX_TITLE_LENGTH - 1].rsplit(" ", 1)[0].rstrip(" ,;:") + "…", title


def format_cell_list(cells: Mapping[str, str], columns: Iterable[str]) -> str:
    filled = [(name, cells[name]) for name in columns if cells.get(name)]
    return "\n".join(f"- {name} : {value}" for name, value in filled)


def normalize_postal_code(value: str) -> str:
    """Remove the decimals that a spreadsheet adds to a postal code.

    A four-digit code gets no leading zero, because it may be Belgian.
    """
    return value.split(".")[0].strip()


def make_row_key(values: Iterable[object]) -> str:
    folded = "\n".join(" ".join(text.tokenize(str(value))) for value in values)
    return "sha256:" + hashlib.sha256(folded.encode()).hexdigest()[:40]
