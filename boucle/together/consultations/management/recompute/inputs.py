"""Input parsing shared by the `boucle recompute` subcommands."""

import re
import sys
from argparse import ArgumentTypeError
from collections.abc import Container, Sequence
from pathlib import Path
from typing import NoReturn

from django.core.management.base import CommandError
from django.utils.translation import gettext as _

from boucle.foundation import files
from boucle.foundation.core.params import parse_int
from boucle.foundation.files.engine import csv_text

DELIMITERS = ",;\t"
SUMMARY = re.compile(
    r"((sous[ -]?)?tota(l|ux)|somme|moyenne|m[ée]diane?|average)( g[ée]n[ée]rale?)? ?:?", re.IGNORECASE
)


def read_text(path: Path) -> str:
    """Return a text file's content, or a workbook as CSV. Notes such as "hidden rows" go to standard error."""
    notes: list[files.Note] = []
    try:
        with path.open("rb") as file:
            text = csv_text.read_as_csv(file, notes)
    except OSError as error:
        raise CommandError(_("%(file)s cannot be read: %(why)s.") % {"file": path, "why": error.strerror}) from None
    except files.UnreadableFileError as error:
        raise CommandError(f"{path}: {_(error.message) % error.values}") from None
    if not text.strip():
        raise CommandError(_("%(file)s is empty.") % {"file": path})
    for note in notes:
        warn(path, _(note.message) % note.values)
    return text


def warn(path: Path | str, message: str) -> None:
    sys.stderr.write(f"{path}: {message}\n")


def warn_about_columns(path: Path, header: Sequence[str], known: Container[str]) -> None:
    if unused := [name for name in header if name and name not in known]:
        warn(path, _("Columns not imported: %(names)s.") % {"names": ", ".join(unused)})


def check_not_summary(path: Path, line: int, column: str, cell: str) -> None:
    """Refuse a row of totals or averages, which would otherwise count as one more participant."""
    if SUMMARY.fullmatch(cell):
        raise_cell_error(path, line, column, _("“%(value)s” sums up other rows: delete this row") % {"value": cell})


def raise_width_error(path: Path, line: int, found: int, expected: int) -> NoReturn:
    params = {"file": path, "line": line, "found": found, "expected": expected}
    raise CommandError(_("%(file)s, line %(line)s: %(found)s cells, where the header has %(expected)s.") % params)


def raise_cell_error(path: Path, line: int, column: str, reason: str) -> NoReturn:
    params = {"file": path, "line": line, "column": column, "why": reason}
    raise CommandError(_("%(file)s, line %(line)s, column “%(column)s”: %(why)s.") % params)


def parse_non_negative_int(text: str, max_digits: int = 15) -> int:
    number = parse_int(text, None, max_digits)
    if number is None:
        raise ArgumentTypeError(_("“%(value)s” is not a whole number, 0 or more.") % {"value": text})
    return number
