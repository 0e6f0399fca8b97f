"""Normalise opening hours to the stored OpenStreetMap syntax."""

import re
from datetime import date
from functools import lru_cache

from opening_hours import OpeningHours, ParserError  # type: ignore[attr-defined]  # missing from the stubs

from boucle.during.initiatives.engine import hours, semantics
from boucle.during.initiatives.engine.semantics import DAY_NAMES
from boucle.foundation.files.cells import weekly_hours
from boucle.foundation.files.cells.weekly_hours import HoursError

MAX_EXPRESSION_LENGTH = 300
ANY_MONDAY = date(2024, 1, 1)


@lru_cache(maxsize=512)  # the rows of an import repeat the same few hours
def normalise(expression: str) -> str:
    """Return an expression in its stored form. Raise HoursError if it is invalid or too long.

    Also accept two variants found in exports: `Mo, We, Fr 09:00-12:00` and `09:00-12:00 / 14:00-18:00`.
    """
    text = re.sub(r'^(24/7 )?unknown (?="[^"]*"$)', "", " ".join(expression.split()))  # a lone comment, as exported
    if not text:
        return ""
    if " / " in text and not text.startswith('"'):  # in this variant, a comma starts the rule for the next days
        text = re.sub(rf",\s*(?=(?:{DAY_NAMES})\b)", "; ", text).replace(" / ", ",")
    if not text.startswith('"'):
        text = semantics.fix_list_spacing(re.sub(r"\b00:00-00:00\b", "off", text))
    try:
        normalised = str(OpeningHours(text).normalize())
    except ParserError as error:
        raise HoursError("unreadable", expression) from error
    normalised = _preserve_meaning(text, normalised)
    if len(normalised) > MAX_EXPRESSION_LENGTH:
        raise HoursError("unreadable", expression)
    return normalised


def _preserve_meaning(text: str, normalised: str) -> str:
    """Return `normalised` (`text` as rewritten by opening-hours-py), unless that library changed the meaning.

    - If `open` comes before a comment, or a holiday is tied to a weekday, return `text`: the library mishandles both.
    - If the hours run past midnight, rewrite them so that the next day's rule does not cut them short.
    """
    if re.search(r'\bopen\s*"', text) or semantics.HOLIDAY_ON_WEEKDAY.search(text):
        return text
    is_plain = '"' not in normalised and "unknown" not in normalised and not semantics.varies_by_week(normalised)
    return (
        weekly_hours.format_week(hours.list_open_spans_by_day(normalised, ANY_MONDAY)) or normalised
        if is_plain and semantics.has_overnight_hours(normalised)
        else normalised
    )
