"""Read a row's opening hours, which may be spread over several columns: days, times, or one column per day."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import starmap

from boucle.foundation import files
from boucle.foundation.core import text
from boucle.foundation.files.cells import opening_hours, scalars, weekly_hours
from boucle.foundation.files.cells.result import ParsedCell

WEEKDAY = r"(?:lun|mar|mer|jeu|ven|sam|dim|lundi|mardi|mercredi|jeudi|vendredi|samedi|dimanche|week end)"
PREFIX = r"(?:(?:horaires?|ouverture|permanences?) (?:d[eu] |le )?)?"
PART_OF_DAY = re.compile(r"\b(?:matin|matinee|midi|apres midi|aprem|apm|am|pm|soir|soiree|nuit)\b")
# Column type → pattern of its normalized header. The first match wins.
PARTS = {
    "weekday": re.compile(rf"{PREFIX}({WEEKDAY}(?: (?:au )?{WEEKDAY})?)(?: {PART_OF_DAY.pattern})?"),
    "days": re.compile(rf"{PREFIX}jours?(?: (?:d ouverture|de (?!fermeture)[\w ]+))?"),
    "times": re.compile(rf"{PREFIX}(?:heures?|matin|apres midi|soir|(?:heure d )?ouverture|horaires?)"),
    "closed": re.compile(r"(?:(?:jours?|heure) de )?fermeture(?: hebdomadaire)?|ferme le"),
}
PREFIXED_DAY = re.compile(rf"(?!ferm)[a-z]+ ({WEEKDAY})")  # `rdv_lundi`: only the cells tell whether these are hours
LONE_TIME = re.compile(r"\d{1,2} ?[h:] ?(\d\d)?(:00)?", re.IGNORECASE)
HOURS_OR_CLOSED = re.compile(r"\d|ferm|closed|gesloten", re.IGNORECASE)
CLOSED = re.compile(r"(ferm[ée]e?|fermeture|closed|gesloten)\W*", re.IGNORECASE)
DASH = re.compile(r"[\s/_.–—-]+")
DASHED_DAYS = re.compile(r"(?<![\w-])([a-z]+)\.? ?[-–—] ?([a-z]+)\b(?! ?[-–—] ?[a-z])")
OSM_COLUMNS = frozenset({"hours", "opening_hours"})  # in OpenStreetMap syntax, hours without days mean every day


@lru_cache(maxsize=256)
def classify_column(column: str) -> tuple[str, str]:
    """Return (column type, days) for a header, such as ("weekday", "lun-ven") for “Lun au ven”.

    The type is a key of PARTS, "prefixed", or "" for an unrelated column. The days are "" if the header names none.
    """
    name = files.normalize_header(column)
    part, found = next(((part, found) for part, each in PARTS.items() if (found := each.fullmatch(name))), ("", None))
    if not part and (found := PREFIXED_DAY.fullmatch(name)):
        return "prefixed", found[1]
    return part, re.sub(r"(?<!week) (au )?", "-", found[1]) if found and part == "weekday" else ""


def parse_hours(cells: Mapping[str, str], columns: Sequence[str], *, is_one_day: bool) -> ParsedCell[str]:
    """Parse the opening hours spread over these columns into OpenStreetMap syntax.

    `is_one_day` says that the row is a one-day event, whose hours therefore need no day of the week.
    """
    remarks = {column: cells[column] for column in columns if _is_day_remark(column, cells.get(column, ""))}
    if remarks:
        others = _parse_columns({key: cells[key] for key in cells if key not in remarks}, columns, is_one_day=False)
        if others.value and not others.note:
            return replace(others, value="; ".join([*starmap(_format_day_remark, remarks.items()), others.value]))
    return _parse_columns(cells, columns, is_one_day=is_one_day)


def _is_day_remark(column: str, cell: str) -> bool:
    """Return whether a cell in a column such as “Lundi” has words instead of hours, such as “sur RDV”."""
    is_day = bool(classify_column(column)[1]) and not _is_part_of_day(column)
    return is_day and any(map(str.isalpha, cell)) and _parse_tick(cell) is None and not HOURS_OR_CLOSED.search(cell)


def _parse_tick(cell: str) -> bool | None:
    """Parse a cell that is only a yes or a no. Return None for anything else, even “oui (sur RDV)”."""
    return None if scalars.has_remark(cell) else scalars.parse_boolean(cell)


def _format_day_remark(column: str, cell: str) -> str:
    names = classify_column(column)[1].replace("week end", "sam-dim").split("-")
    days = "-".join(weekly_hours.DAYS[opening_hours.DAY_NUMBERS[name]] for name in names)
    return f"{days} unknown {opening_hours.keep_unparsed(text.clean_line(cell)).value}"


def _parse_columns(cells: Mapping[str, str], columns: Sequence[str], *, is_one_day: bool) -> ParsedCell[str]:
    joined = ""
    has_day_without_hours = False
    for column in sorted(columns, key=lambda each: classify_column(each)[0] != "days"):
        (part, days) = classify_column(column)
        cell = cells.get(column, "")
        if not cell or (len(columns) > 1 and _adds_no_hours(column, cells, columns)):
            continue
        if days and _parse_tick(cell) and _is_part_of_day(column):
            cell = column
            has_day_without_hours = True
        elif days:
            has_day_without_hours |= not (_parse_tick(cell) or HOURS_OR_CLOSED.search(cell))
            cell = days if _parse_tick(cell) else f"{days} {cell}"
        if LONE_TIME.fullmatch(cell) and LONE_TIME.fullmatch(joined.rpartition(", ")[2]):
            joined += f"-{cell}"
        else:
            joined += ", " * bool(joined) + (f"fermé {cell}" if part == "closed" else cell)
    if has_day_without_hours:  # a day marked “sur RDV” would otherwise get the next day's hours
        return opening_hours.keep_unparsed(joined)
    is_explicit = is_one_day or (":" in joined and OSM_COLUMNS.issuperset(columns))
    parsed = opening_hours.parse_opening_hours(joined) if is_explicit else opening_hours.parse_weekly_hours(joined)
    if parsed.value and not parsed.note and (missing := _list_days_without_column(tuple(columns))):
        return replace(parsed, value=f"{','.join(missing)} unknown; {parsed.value}")
    return parsed


@lru_cache(maxsize=512)
def find_ambiguous_days(cell: str) -> str:
    """Return two days joined by a dash that could mean a range or just those two (“mardi - jeudi”), or "".

    Only days that are two or three days apart are ambiguous: “lundi-vendredi” is clearly a range.
    """
    for found in DASHED_DAYS.finditer(text.fold(cell)):
        first, last = (opening_hours.DAY_NUMBERS.get(name) for name in found.groups())
        if first is not None and last is not None and 1 < (last - first) % 7 < 4:
            return found[0]
    return ""


def _is_part_of_day(column: str) -> bool:
    return PART_OF_DAY.search(" ".join(text.tokenize(column))) is not None


def _adds_no_hours(column: str, cells: Mapping[str, str], columns: Sequence[str]) -> bool:
    """Return whether a cell can be ignored when joining the opening hours.

    Ignore a cell that holds only “no” or a dash. Also ignore “fermé” (closed) in a column such as “Après-midi”, if
    other cells have hours.
    """
    cell = cells[column]
    if _parse_tick(cell) is False or DASH.fullmatch(cell):
        return True
    if not CLOSED.fullmatch(cell):
        return False
    timed = [each for each in columns if any(map(str.isdigit, cells.get(each, "")))]
    return any(_is_part_of_day(column) or classify_column(each) == classify_column(column) for each in timed)


@lru_cache(maxsize=16)
def _list_days_without_column(columns: tuple[str, ...]) -> list[str]:
    """Return the days that have no column, in a table with one column per day.

    Return [] if Monday to Friday all have a column, because the weekend is then taken to be closed.
    """
    headers = [classify_column(column)[1].replace("week end", "sam-dim") for column in columns]
    covered: set[int] = set()
    for days in filter(None, headers):
        first, *others = (opening_hours.DAY_NUMBERS[name] for name in days.split("-"))
        covered |= {first, *((first + step) % 7 for last in others for step in range((last - first) % 7 + 1))}
    if not all(headers) or covered >= set(range(5)):
        return []
    return [name for day, name in enumerate(weekly_hours.DAYS) if day not in covered]
