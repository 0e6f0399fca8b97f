"""Read the unit or scale that a header gives to its bare numbers: `Coût (k€)`, `Délai en heures`, `Panne (%)`."""

import re
from functools import lru_cache

from boucle.foundation.core import text

EURO = r"(?:€|eur(?:o|os)?\b)"
# Each unit is spelt as the parsers of `numbers` accept it. The first pattern that matches wins.
MEASURES = {
    "k€": rf"\bk ?{EURO}|\b(?:milliers?|thousands?|1 ?000) (?:d.|of )?{EURO}",
    "M€": rf"\b(?:m|mio) ?{EURO}|\bmillions? (?:d.|of )?{EURO}",
    "milliers": r"\b(?:milliers?|thousands?)\b|[x×] ?1 ?000\b(?! ?000)|\(k\)",
    "millions": r"\bmillions?\b|[x×] ?1 ?000 ?000\b",
    "centimes": r"\b(?:centimes|cents)\b",
    "%": r"%|\b(?:pour ?cent(?:age)?s?|percent(?:age)?)\b",
    "m2": r"\bm2\b|\bmetres carres\b",
    "ha": r"\b(?:ha|hectares?)\b",
    "km": r"\b(?:kms?|kilomet(?:re|er)s?)\b",
    "m": r"(?:[(\[]|\b(?:en|in) )(?:m|met(?:re|er)s?)\b",
    "kg": r"\b(?:kg|kilos)\b",
    "tonnes": r"(?:[(\[]|\ben )(?:t|tonnes)\b",
    "litres": r"(?:[(\[]|\ben )(?:l|litres)(?:[)\]]|$)",
}
DURATIONS = {
    "min": r"\b(?:min|mn|minutes?)\b",
    "h": r"\b(?:h|heures?|hours?)\b",
    "jours": r"\b(?:j|jours?|days?)\b",
    "semaines": r"\b(?:semaines?|weeks?)\b",
}
# “max 50 k€” and “TVA 20 %” are amounts, not the unit of the column.
AMOUNT = re.compile(r"(?<![\w.,])(?<!\bx )(?<!× )(?<!\ben )(?<!\d )(?!1 ?000\b)\d[\d.,]* ?(?:[km]? ?€|%|[a-z]+2?\b)")
BARE_NUMBER = re.compile(r"(?:env\w*\.? ?|~ ?)?[+-]?\d(?:[\d\s.,'’]*\d)?")


def add_unit(cell: str, header: str, *, is_duration: bool = False) -> str:
    """Append the header's unit to a cell that holds only a number. Return any other cell unchanged."""
    unit = find_unit(header, is_duration=is_duration)
    return f"{cell} {unit}" if unit and BARE_NUMBER.fullmatch(cell) else cell


@lru_cache(maxsize=256)
def find_unit(header: str, *, is_duration: bool = False) -> str:
    """Return the unit that a header states, or "".

    Units of time are recognised only with `is_duration`, so that “Effectif (jour)” is not read as a number of days.
    """
    folded = AMOUNT.sub(" ", text.fold(header))
    patterns = DURATIONS if is_duration else MEASURES
    return next((unit for unit, pattern in patterns.items() if re.search(pattern, folded)), "")
