"""Parse dates: `03/12/26`, `jeudi 3 décembre 2026`, `46359`, `déc-26`."""

import calendar
import re
from collections.abc import Iterable
from datetime import date, timedelta

from boucle.foundation.core import text
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.cells.numbers import EMPTY_VALUES
from boucle.foundation.files.cells.result import ParsedCell

DAY_FIRST, MONTH_FIRST = "dmy", "mdy"
MONTHS = (
    "janvier january janv jan", "fevrier february fevr fev feb", "mars march mar", "avril april avr apr", "mai may",
    "juin june jun", "juillet july juil jul", "aout august aou aug", "septembre september sept sep",
    "octobre october oct", "novembre november nov", "decembre december dec",
)  # fmt: skip
MONTH_NUMBERS = {name: number for number, names in enumerate(MONTHS, 1) for name in names.split()}
NO_DATE_PHRASES = (
    "des maintenant|maintenant|immediatement|immediat|tout de suite|en cours|permanent|permanente|toute l'annee"
    "|toute l annee|a definir|a preciser|indetermine|indeterminee|non defini|sans fin|now|ongoing|immediately"
    "|as soon as possible|des que possible|asap|always|toujours|all year|tba|tbc|none|aucune|aucun"
).split("|")
LEADING_WORDS = re.compile(r"^(?:le|du|au|on|from|until|a partir du|des le|jusqu'au)\s+(?=\S)")
WEEKDAYS = re.compile(
    r"^(?:(?:lun|mar|mer|jeu|ven|sam|dim|mon|tue|wed|thu|fri|sat|sun)\.?|(?:lundi|mardi|mercredi|jeudi|vendredi|samedi"
    r"|dimanche|monday|tuesday|wednesday|thursday|friday|saturday|sunday)),?\s+(?=\d{1,2}\D|[a-z]+ \d{1,2}\D)"
)
TRAILING_TIME = re.compile(r"(?:[t ]|,? a )\d{1,2}(?:[:h]\d{0,2}){1,2}(?:\.\d+)?(?: ?[ap]\.?m\.?|z|[+-]\d\d:?\d\d)?$")
ISO = re.compile(r"(\d{4})[-/.](\d{1,2})[-/.](\d{1,2})|((?:19|20)\d\d)(\d\d)(\d\d)")
NUMERIC = re.compile(r"(\d{1,2})\s?[-/. ]\s?(\d{1,2})\s?[-/. ]\s?(\d{4}|\d{2})")
DAY_MONTH = re.compile(r"(\d{1,2})(?:er|st|nd|rd|th|e)?[-/. ]*(?:of )?([a-z]+)\.?,?(?:[-/. ]*(\d{4}|\d{2}))?")
MONTH_DAY = re.compile(r"([a-z]+)\.? (\d{1,2})(?:st|nd|rd|th)?,?(?: (\d{4}))?")
MONTH_YEAR = re.compile(r"([a-z]+)\.?[-/. ]*(\d{4}|\d{2})")
NUMERIC_MONTH = re.compile(r"(\d{1,2})/(\d{4})|(\d{4})-(\d{1,2})")
SERIAL = re.compile(r"(\d{5})(?:[.,]\d+)?")
FIRST_SERIAL, LAST_SERIAL = 20_000, 80_000  # 1954 to 2119
EPOCH = date(1899, 12, 30)  # day 0 of spreadsheets
CENTURY_PIVOT = 70  # a two-digit year from 70 upwards is read as 19xx

SERIAL_NOTE = _("“%(cell)s” is how a spreadsheet counts days: read as %(day)s.")
NO_DAY_NOTE = _("“%(cell)s” names no day: read as %(day)s.")
NO_YEAR_NOTE = _("“%(cell)s” names no year: read as %(day)s.")
NO_DATE_NOTE = _("“%(cell)s” is no date: none is kept.")


def detect_date_order(column: Iterable[str]) -> str:
    """Infer day-first or month-first from unambiguous cells; default to day-first, as in France and Belgium."""
    pairs = [match.groups() for cell in column if (match := NUMERIC.match(cell.strip()))]
    has_late_first = any(int(first) > 12 for first, _second, _year in pairs)
    has_late_second = any(int(second) > 12 for _first, second, _year in pairs)
    return MONTH_FIRST if has_late_second and not has_late_first else DAY_FIRST


def parse_date(
    cell: str, order: str = DAY_FIRST, *, near: date | None = None, is_end: bool = False
) -> ParsedCell[date]:
    """Parse a date. `order` is DAY_FIRST or MONTH_FIRST, and settles dates such as `03/04/2026`.

    A missing year is chosen so that the date is closest to `near`. A month or a year alone means its first day, or its
    last day if `is_end` is true.
    """
    normalized = " ".join(text.fold(cell).replace("\u2019", "'").split())
    if normalized in EMPTY_VALUES:
        return ParsedCell()
    if normalized.rstrip(".") in NO_DATE_PHRASES:
        return ParsedCell(None, NO_DATE_NOTE, {"cell": cell})
    normalized = TRAILING_TIME.sub("", WEEKDAYS.sub("", LEADING_WORDS.sub("", normalized))).strip(" ,")
    try:
        return (
            _parse_full_date(normalized, order)
            or _parse_partial_date(cell, normalized, near, is_end)
            or ParsedCell(is_unclear=True)
        )
    except ValueError:  # such as 31/02/2026
        return ParsedCell(is_unclear=True)


def _parse_full_date(normalized: str, order: str) -> ParsedCell[date] | None:
    if match := ISO.fullmatch(normalized):
        year, month, day = (int(part) for part in match.groups() if part)
        return ParsedCell(date(year, month, day))
    if match := NUMERIC.fullmatch(normalized):
        first = int(match[1])
        second = int(match[2])
        year = _expand_year(match[3])
        is_month_first = second > 12 or (order == MONTH_FIRST and first <= 12)
        return ParsedCell(date(year, first, second) if is_month_first else date(year, second, first))
    if (match := DAY_MONTH.fullmatch(normalized)) and match[2] in MONTH_NUMBERS and match[3]:
        return ParsedCell(date(_expand_year(match[3]), MONTH_NUMBERS[match[2]], int(match[1])))
    if (match := MONTH_DAY.fullmatch(normalized)) and match[1] in MONTH_NUMBERS and match[3]:
        return ParsedCell(date(int(match[3]), MONTH_NUMBERS[match[1]], int(match[2])))
    return None


def _parse_partial_date(cell: str, normalized: str, near: date | None, is_end: bool) -> ParsedCell[date] | None:
    """Parse a spreadsheet serial number, a year, a month or a date without a year. The result has a note."""
    if (match := SERIAL.fullmatch(normalized)) and FIRST_SERIAL <= int(match[1]) <= LAST_SERIAL:
        return _build_result(EPOCH + timedelta(days=int(match[1])), SERIAL_NOTE, cell)
    if re.fullmatch(r"(?:19|20)\d\d", normalized):
        return _build_result(
            date(int(normalized), 12, 31) if is_end else date(int(normalized), 1, 1), NO_DAY_NOTE, cell
        )
    if month := _parse_month(normalized):
        last = calendar.monthrange(*month)[1]
        return _build_result(date(*month, last if is_end else 1), NO_DAY_NOTE, cell)
    day, month_name = (match[1], match[2]) if (match := DAY_MONTH.fullmatch(normalized)) else ("", "")
    if not month_name and (match := MONTH_DAY.fullmatch(normalized)):
        day = match[2]
        month_name = match[1]
    if near is not None and month_name in MONTH_NUMBERS:
        years = (near.year - 1, near.year, near.year + 1)
        days = [
            date(year, MONTH_NUMBERS[month_name], int(day))
            for year in years
            if _is_valid_day(year, month_name, int(day))
        ]
        return _build_result(min(days, key=lambda each: abs(each - near)), NO_YEAR_NOTE, cell) if days else None
    return None


def _is_valid_day(year: int, month: str, day: int) -> bool:
    return 1 <= day <= calendar.monthrange(year, MONTH_NUMBERS[month])[1]


def _parse_month(normalized: str) -> tuple[int, int] | None:
    if (match := MONTH_YEAR.fullmatch(normalized)) and match[1] in MONTH_NUMBERS:
        return _expand_year(match[2]), MONTH_NUMBERS[match[1]]
    if match := NUMERIC_MONTH.fullmatch(normalized):
        year, month = (match[2], match[1]) if match[1] else (match[3], match[4])
        return (int(year), int(month)) if 1 <= int(month) <= 12 else None
    return None


def _build_result(day: date, note: str, cell: str) -> ParsedCell[date]:
    return ParsedCell(day, note, {"cell": cell, "day": day})


def _expand_year(year: str) -> int:
    number = int(year)
    return number if number >= 100 else number + (1900 if number >= CENTURY_PIVOT else 2000)
