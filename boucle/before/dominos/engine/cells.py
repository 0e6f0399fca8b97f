"""Parse columns of text cells into arrays of numbers, minutes or codes; each distinct cell is parsed once."""

import math
import re
from collections.abc import Callable, Mapping, Sequence
from functools import lru_cache

import numpy as np

from boucle.before.dominos.engine.model import Column, Floats, Ints
from boucle.foundation.files.cells import numbers
from boucle.foundation.files.cells.kinds import find_kind
from boucle.foundation.files.cells.result import ParsedCell

MAX_HOURS = 1_000_000.0  # more than a century
CLOCK_TIME = re.compile(r"\d{1,2} ?(?:[hH] ?(?:\d\d)?|:\d\d)")
NEXT_DAY = re.compile(r" ?\(?(?:(?:le )?lendemain|j ?\+ ?1|(?:the )?next day)\)?$", re.IGNORECASE)
MISSING = math.nan
INVALID = math.inf


def parse_numbers(column: Sequence[str], *, is_whole: bool = False, units: Mapping[str, float] | None = None) -> Floats:
    """Parse numbers written with a decimal point or comma.

    An empty cell gives MISSING, and a bad one INVALID. With `is_whole`, `1.200` is read as 1200, unless other cells of
    the column use the point as a decimal separator.
    """
    distinct = set(column)
    decimal_mark = numbers.detect_decimal_separator(distinct)
    return map_distinct(
        column, lambda cell: _to_float(numbers.parse_number(cell, decimal_mark, is_whole=is_whole, units=units))
    )


def parse_hours(column: Sequence[str]) -> Floats:
    """Parse hours like `parse_numbers`, also reading `1:30` as 1.5. Values over MAX_HOURS are INVALID."""
    decimal_mark = numbers.detect_decimal_separator(set(column))
    return map_distinct(column, lambda cell: _reject_over_max(_to_float(numbers.parse_hours(cell, decimal_mark))))


def map_distinct(column: Sequence[str], parse: Callable[[str], float]) -> Floats:
    known = {cell: parse(cell) for cell in set(column)}
    return np.array([known[cell] for cell in column], float)


def _to_float(reading: ParsedCell[float]) -> float:
    if reading.value is None:
        return INVALID if reading.is_unclear else MISSING
    return reading.value


def _reject_over_max(found: float) -> float:
    return INVALID if abs(found) > MAX_HOURS else found


def parse_number(cell: str, units: Mapping[str, float] | None = None) -> float:
    return _to_float(numbers.parse_number(cell, units=units or {}))


def parse_hour(cell: str) -> float:
    return _reject_over_max(_to_float(numbers.parse_hours(cell)))


@lru_cache(maxsize=1024)
def resolve_overnight(start: str, end: str) -> str:
    """Return a cut's end time, plus 24 hours if it falls on the next day: `22h` to `2h` gives `26:00`."""
    clock = NEXT_DAY.sub("", end)
    if not CLOCK_TIME.fullmatch(clock) or math.isinf(hour := parse_hour(clock)):
        return end
    is_overnight = clock != end or (CLOCK_TIME.fullmatch(start) and hour < 12 <= parse_hour(start) < 24)
    return "{}:{:02}".format(*divmod(round(60 * (hour + 24)), 60)) if is_overnight else end


def normalize_kinds(column: Sequence[str], names: Mapping[str, str]) -> list[str]:
    """Replace synonyms with their code (`EHPAD` becomes care_home); unknown words are left as they are."""
    known = {cell: find_kind(cell, names) or cell for cell in set(column)}
    return [known[cell] for cell in column]


def to_minutes(found: Floats) -> Ints:
    """Convert hours to whole minutes. MISSING and INVALID become 0, so the caller must report them first."""
    rounded: Ints = np.rint(np.where(np.isfinite(found), found, 0) * 60).astype(np.int32)
    return rounded


class LabelEncoder:
    def __init__(self, *first: str) -> None:
        self.known = {word: code for code, word in enumerate(first)}

    def codes(self, column: Sequence[str]) -> Ints:
        known = self.known
        return np.array([known.setdefault(word, len(known)) for word in column], np.int32)

    def to_column(self, codes: Ints) -> Column:
        return Column(list(self.known), codes)


def lookup_rows(column: Sequence[str], rows: dict[str, int]) -> Ints:
    """Return the row number of each id in the column, or -1 for an unknown id."""
    return np.array([rows.get(cell, -1) for cell in column], np.int32)
