"""Distinguish imported resources that have the same name, owner and location, such as two minibuses."""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence

from boucle.before.plans.entries.row_parser import MAX_NAME_LENGTH, REMARK_SEPARATOR
from boucle.foundation import files
from boucle.foundation.core import text

IDENTIFIER = re.compile(r"(?=.*\d)(?=.*[A-Z])[A-Z\d][A-Z\d ./-]{1,19}")  # a plate or a serial number


def list_identifiers(row: files.Row, columns: Mapping[str, str]) -> list[str]:
    return [cell for column, cell in row.cells.items() if not columns.get(column) and IDENTIFIER.fullmatch(cell)]


def find_suffixes(rows: Sequence[files.Row], columns: Mapping[str, str]) -> dict[int, str]:
    """Return {line number: suffix} to tell apart rows that have the same name.

    Rows get suffixes only if they differ in a column that is not imported. The suffix is a plate or serial number if
    there is one, or else a counter.
    """
    unread = [column for column, name in columns.items() if not name]
    variants: dict[tuple[str, ...], list[files.Row]] = defaultdict(list)
    for row in rows:
        variants[tuple(text.fold(row.cells.get(column, "")) for column in unread)].append(row)
    if len(variants) < 2:
        return {}
    firsts = [each[0] for each in variants.values()]
    suffixes = ["", *map(str, range(2, len(variants) + 1))]
    for column in unread:
        cells = [row.cells.get(column, "") for row in firsts]
        if len({tuple(text.tokenize(cell)) for cell in cells}) == len(cells) and all(map(IDENTIFIER.fullmatch, cells)):
            suffixes = cells
            break
    return {row.line: suffix for suffix, same in zip(suffixes, variants.values(), strict=True) for row in same}


def add_suffix(name: str, suffix: str) -> str:
    own, separator, remark = name.partition(REMARK_SEPARATOR)
    return f"{own[: MAX_NAME_LENGTH - len(suffix) - 3]} ({suffix}){separator}{remark}"[:MAX_NAME_LENGTH]
