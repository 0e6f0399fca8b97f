"""Read a row's opening hours, which may be spread over several columns: days, times, or one column per day."""

import re
from collections.abc import Mapping, Sequence
from functools import lru_cache

from boucle.foundation import files
from boucle.foundation.files.cells import opening_hours, scalars
from boucle.foundation.files.cells.result import ParsedCell

WEEKDAY = r"(?:lun|mar|mer|jeu|ven|sam|dim|lundi|mardi|mercredi|jeudi|vendredi|samedi|dimanche|week end)"
PREFIX = r"(?:(?:horaires?|ouverture|permanences?) (?:d[eu] |le )?)?"
# Column type → pattern of its normalized header. The first match wins.
PARTS = {
    "weekday": re.compile(rf"{PREFIX}({WEEKDAY}(?: (?:au )?{WEEKDAY})?)(?: matin| apres midi)?"),
    "days": re.compile(rf"{PREFIX}jours?(?: (?:d ouverture|de (?!fermeture)[\w ]+))?"),
    "times": re.compile(rf"{PREFIX}(?:heures?|matin|apres midi|soir|(?:heure d )?ouverture|horaires?)"),
    "closed": re.compile(r"(?:(?:jours?|heure) de )?fermeture(?: hebdomadaire)?|ferme le"),
}
LONE_TIME = re.compile(r"\d{1,2} ?[h:] ?(\d\d)?", re.IGNORECASE)
HOURS_OR_CLOSED = re.compile(r"\d|ferm|closed|gesloten|^\W*$", re.IGNORECASE)
OSM_COLUMNS = frozenset({"hours", "opening_hours"})  # in OpenStreetMap syntax, hours without days mean every day


@lru_cache(maxsize=256)
def classify_column(column: str) -> tuple[str, str]:
    """Return the column's type (a key of PARTS, or "") and, for a weekday column, the days in its header."""
    name = files.normalize_header(column)
    part, found = next(((part, found) for part, each in PARTS.items() if (found := each.fullmatch(name))), ("", None))
    return part, re.sub(r"(?<!week) (au )?", "-", found[1]) if found and part == "weekday" else ""


def parse_hours(cells: Mapping[str, str], columns: Sequence[str], *, is_one_day: bool) -> ParsedCell[str]:
    """Join and parse the cells of these columns. Only a one-day event may have hours without days."""
    joined, has_day_without_hours = "", False
    for column in sorted(columns, key=lambda each: classify_column(each)[0] != "days"):
        (part, days), cell = classify_column(column), cells.get(column, "")
        if not cell or (len(columns) > 1 and scalars.parse_boolean(cell) is False):
            continue
        if days:
            has_day_without_hours |= not (scalars.parse_boolean(cell) or HOURS_OR_CLOSED.search(cell))
            cell = days if scalars.parse_boolean(cell) else f"{days} {cell}"
        if LONE_TIME.fullmatch(cell) and LONE_TIME.fullmatch(joined.rpartition(", ")[2]):
            joined += f"-{cell}"
        else:
            joined += ", " * bool(joined) + (f"fermé {cell}" if part == "closed" else cell)
    if has_day_without_hours:  # with a cell like “sur RDV”, that day would get the next day's hours
        return opening_hours.keep_unparsed(joined)
    is_explicit = is_one_day or (":" in joined and OSM_COLUMNS.issuperset(columns))
    return opening_hours.parse_opening_hours(joined) if is_explicit else opening_hours.parse_weekly_hours(joined)
