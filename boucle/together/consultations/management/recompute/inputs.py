"""Input parsing shared by the `boucle recompute` subcommands."""

import sys
from argparse import ArgumentTypeError
from pathlib import Path
from typing import NoReturn

from django.core.management.base import CommandError
from django.utils.translation import gettext as _

from boucle.foundation import files
from boucle.foundation.core.params import parse_int
from boucle.foundation.files.engine import csv_text

DELIMITERS = ",;\t"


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
    sys.stderr.writelines(f"{path}: {_(note.message) % note.values}\n" for note in notes)
    return text


def raise_cell_error(path: Path, line: int, column: str, reason: str) -> NoReturn:
    params = {"file": path, "line": line, "column": column, "why": reason}
    raise CommandError(_("%(file)s, line %(line)s, column “%(column)s”: %(why)s.") % params)


def parse_non_negative_int(text: str, max_digits: int = 15) -> int:
    number = parse_int(text, None, max_digits)
    if number is None:
        raise ArgumentTypeError(_("“%(value)s” is not a whole number, 0 or more.") % {"value": text})
    return number
