"""Read children's ages in a cell, such as “0-3 ans”, “dès 18 mois” or “Collégiens”, as the directory's age bands."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from boucle.foundation.core import text

BANDS = {"ages_0_2": (0, 2), "ages_3_5": (3, 5), "ages_6_11": (6, 11), "ages_12_17": (12, 17)}
LAST_YEAR = 17
UNIT = r"(?:ans?|years?|jaar|mois|months?|maanden|semaines?|sem|weeks?|weken)\b"
UNITS_PER_YEAR = {("mois", "month", "maand"): 12, ("sem", "week", "weken"): 52}
RANGE = re.compile(
    rf"\b(?:(?:de|entre|from|van) )?(\d{{1,2}}) ?({UNIT})? ?(?:[-–—/]|a|et|to|tot) ?(\d{{1,2}}) ?({UNIT}|$|(?=[,;|]))"
)
FROM = re.compile(rf"(?:\b(?:des|a partir de|plus de|from|over|vanaf)|\+ ?de) (\d{{1,2}}) ?({UNIT})")
AND_OVER = re.compile(rf"\b(\d{{1,2}}) ?({UNIT}) ?(?:et plus|et \+|\+|and over)")
UNDER = re.compile(rf"(\bmoins de|- ?de|\bunder|\bjusqu.?a|\bup to) (\d{{1,2}}) ?({UNIT})")
INCLUSIVE_WORDS = ("jusqu", "up to")
# The stages of French and Belgian schools and childcare.
STAGES = {
    r"bebes?|nourrissons?|creches?|tout.petits?|petite enfance|babies": ("ages_0_2",),
    r"maternel(?:le)?s?": ("ages_3_5",),
    r"primaires?|elementaires?|ecoliers?|cp|ce[12]|cm[12]": ("ages_6_11",),
    r"colleges?|collegien(?:ne)?s?|lycees?|lyceen(?:ne)?s?|secondaire|ados?|adolescent(?:e)?s?": ("ages_12_17",),
}


class Ages(NamedTuple):
    bands: list[str]
    rest: str  # the folded cell, without its ages
    is_exact: bool  # the bands say all that the cell said about ages


def read_ages(cell: str) -> Ages:
    rest = " ".join(text.fold(cell).split())
    spans: list[tuple[int, int]] = []
    for pattern, read in ((RANGE, _read_range), (UNDER, _read_under), (FROM, _read_from), (AND_OVER, _read_from)):
        for found in pattern.finditer(rest):
            if (span := read(found))[0] <= min(span[1], LAST_YEAR):
                spans.append(span)
                rest = rest.replace(found[0], ",", 1)
    bands = {band for span in spans for band in _iter_bands(*span)}
    for words, named in STAGES.items():
        rest, count = re.subn(rf"\b(?:{words})\b", ",", rest)
        bands.update(named if count else ())
    return Ages([band for band in BANDS if band in bands], rest, all(span in BANDS.values() for span in spans))


def mentions_age(cell: str) -> bool:
    return bool(re.search(rf"\d ?{UNIT}", text.fold(cell)))


def _iter_bands(first: int, last: int) -> Iterator[str]:
    """A span that ends where a band begins leaves it out: “0-3 ans” is for those who are not yet at school."""
    for band, (start, end) in BANDS.items():
        if first <= end and (last > start or first == last == start):
            yield band


def _read_range(found: re.Match[str]) -> tuple[int, int]:
    return _to_years(found[1], found[2] or found[4]), _to_years(found[3], found[4])


def _read_from(found: re.Match[str]) -> tuple[int, int]:
    return _to_years(found[1], found[2]), LAST_YEAR + 1


def _read_under(found: re.Match[str]) -> tuple[int, int]:
    years = _to_years(found[2], found[3])
    return 0, years if found[1].startswith(INCLUSIVE_WORDS) else max(0, years - 1)


def _to_years(number: str, unit: str) -> int:
    return int(number) // next((count for names, count in UNITS_PER_YEAR.items() if unit.startswith(names)), 1)
