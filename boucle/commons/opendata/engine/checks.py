"""Check the guessed columns against their cells and against each other."""

import re
from collections.abc import Callable, Collection, Mapping, Sequence

from boucle.commons.imports.columns import Matcher
from boucle.commons.opendata.engine import cells as opendata_cells
from boucle.commons.opendata.engine import synonyms
from boucle.foundation import files
from boucle.foundation.core import text

Cells = Mapping[str, Sequence[str]]  # the filled cells of each column, in the file's order
MIN_SHARE = 0.7  # of a column's filled cells
MAX_CAPACITY = 50_000
DEGREES = re.compile(r"[-+−–]?\d{1,3}[.,]\d{3,}")
PAIR = re.compile(rf"{DEGREES.pattern}[,; ]+{DEGREES.pattern}")
BRACKETED_PAIR = r"\[ *-?\d+\.\d+ *, *-?\d+\.\d+ *\]"
MACHINE_TEXT = re.compile(
    rf"""\[?\{{\s*["']|\[\[|(MULTI)?(POINT|POLYGON|LINESTRING) ?\([-(\d]|{PAIR.pattern}|{BRACKETED_PAIR}"""
)
HOUSE_NUMBER = re.compile(r"\d{1,4}(?: ?[a-z]{1,3}|[-/]\d{1,4})?", re.IGNORECASE)
STREET_GRADE = re.compile(rf"((numero|plaque|centre|milieu) (de |dans )?(la )?)?{synonyms.STREET.pattern}")
CAPACITY_HEADER = re.compile(r"\b(capacite|capacity|places|lits)\b")
OFFICIAL_CODE_HEADER = re.compile(r"\b(insee|ins|nis|code commune)\b")
COMMUNE_HEADERS = Matcher(
    patterns={name: synonyms.UNLISTED.patterns[name] for name in ("commune", "postal_code")}
    | {"code": OFFICIAL_CODE_HEADER.pattern}
)
ADDRESS_HEADERS = Matcher(patterns={"address": synonyms.UNLISTED.patterns["address"]})


def is_mostly(test: Callable[[str], object], cells: Sequence[str]) -> bool:
    return bool(cells) and sum(bool(test(cell)) for cell in cells) >= MIN_SHARE * len(cells)


def is_street(cell: str) -> bool:
    """Return whether the cell names a street. “Rue” and “Numéro de rue” are a geocoder's grades."""
    folded = " ".join(text.tokenize(cell))
    return bool(synonyms.STREET.search(folded)) and not STREET_GRADE.fullmatch(folded)


def is_plausible_capacity(cell: str) -> bool:
    found = re.match(r"-?\d{1,12}", re.sub(r"(?<=\d)[\s.,](?=\d{3}\b)", "", cell))
    return found is None or 0 <= int(found[0]) <= MAX_CAPACITY


def list_family(column: str, columns: Collection[str]) -> list[str]:
    """Return the columns that share this one's qualifier, as `siege_voie` does with `siege_cp`, and the column."""
    field_words = {word for name in ("commune", "postal_code") for word in text.tokenize(synonyms.HEADERS[name])}
    qualifier = set(text.tokenize(column)) - field_words - synonyms.LINKING_WORDS
    return [each for each in columns if each == column or (qualifier and qualifier <= set(text.tokenize(each)))]


def correct_mapping(
    mapping: Mapping[str, str], cells: Cells, free: Sequence[str], targets: Collection[str]
) -> dict[str, str]:
    """Drop the guesses that the cells contradict, and complete the position and address from the `free` columns."""
    guessed = {
        column: target
        for column, target in mapping.items()
        if target not in ("title", "address") or not is_mostly(MACHINE_TEXT.match, cells[column])
    }
    if "point" in targets:
        guessed |= _find_position(guessed, cells, [*free, *(each for each in mapping if each not in guessed)])
    return _correct_address(guessed, cells, [each for each in free if each not in guessed])


def _find_position(guessed: Mapping[str, str], cells: Cells, free: Sequence[str]) -> dict[str, str]:
    axes = {target: column for column, target in guessed.items() if target in ("lat", "lon")}
    if len(axes) == 2 or "point" in guessed.values():
        return {}
    for axis, column in axes.items():
        beside = [each for each in _list_near(column, cells, free, 1) if is_mostly(DEGREES.fullmatch, cells[each])]
        if len(beside) == 1:
            return {beside[0]: "lon" if axis == "lat" else "lat"}
    for column in free:
        if is_mostly(PAIR.fullmatch, [opendata_cells.normalize_point(cell) for cell in cells[column]]):
            return {column: "point"}
    return {}


def _correct_address(guessed: dict[str, str], cells: Cells, free: Sequence[str]) -> dict[str, str]:
    """Prefer a column of streets to one that is only called an address, and join its house numbers."""
    columns = [column for column, target in guessed.items() if target == "address"]
    if len(columns) != 1:
        return guessed
    [street] = columns
    named = (each for each in free if any(map(synonyms.STREET_HEADER.fullmatch, text.tokenize(each))))
    better = next((each for each in named if is_mostly(is_street, cells[each])), "")
    if better and not is_mostly(is_street, cells[street]):
        guessed[better] = guessed.pop(street)
        street = better
    if not is_mostly(re.compile(r"\D.*\D").fullmatch, cells[street]):
        return guessed
    for column in _list_near(street, cells, free, 2):
        words = files.normalize_header(column).split()
        rest = [word for word in words if word not in ("house", *text.tokenize(street))]
        is_named = rest != words and synonyms.HOUSE_NUMBER_HEADER.fullmatch(" ".join(rest))
        if is_named and is_mostly(HOUSE_NUMBER.fullmatch, cells[column]):
            return guessed | {column: "address"}
    return guessed


def _list_near(column: str, cells: Cells, free: Sequence[str], reach: int) -> list[str]:
    index = list(cells).index(column)
    return [each for each in list(cells)[max(0, index - reach) : index + reach + 1] if each in free]
