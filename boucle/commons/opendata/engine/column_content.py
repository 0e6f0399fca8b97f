"""Guess the form field of the columns whose header has no exact match, from header patterns and cell values."""

import re
from collections.abc import Callable, Collection, Mapping, Sequence

from boucle.commons.opendata.engine import checks, schedules, synonyms
from boucle.commons.opendata.engine.mapping import guess_columns
from boucle.foundation import files
from boucle.foundation.core import text

Rows = Sequence[Mapping[str, str]]
MIN_DESCRIPTION_WORDS = 7
POSITION = re.compile(r"\d[.,]\d{3}|\d ?°|\d{6}[ ,;]+\d{6}|\d[.,]\d+[,;] ?-?\d")
DATE = re.compile(r"\d[/-]\d\d?[/-]\d|\b20\d\d\b")
TIME_RANGE = re.compile(r"\d ?[h:].*\d ?[h:]", re.IGNORECASE)
TIME_HEADER = re.compile(r"debut|fin|start|end|de|a|du|au|from|to|a partir de|jusqu a")  # dates or times of day
# A phone or email column that is recognised only by its content goes to a private field.
CONTENT_PATTERNS = {
    "contact_email": re.compile(r"^\S+@\S+\.\w+$"),
    "contact_phone": re.compile(r"^(?:\+|0)(?:[\s./()-]*\d){8,12}$"),
    "public_url": re.compile(r"^(?:https?://|www\.)\S+$"),
    "hours": re.compile(r"^(?:(?:mo|tu|we|th|fr|sa|su)[-, ])+\d\d:\d\d-|^24/7$"),
    "postal_code": re.compile(r"^\d{5}$"),
    "address": re.compile(rf"^\d+\w{{0,3}},? (?:\w+ )?{synonyms.STREET.pattern}|^{synonyms.STREET.pattern}.*\d"),
}


def guess_mapping(columns: Sequence[str], rows: Rows, targets: Collection[str]) -> dict[str, str]:
    """Map the columns that are recognised, by their header or else by their cells, to one of the targets."""
    own = [each for each in columns if each not in synonyms.HEADING_COLUMNS]
    return complete_mapping(guess_columns(columns, targets), own, rows, targets)


def complete_mapping(
    mapping: Mapping[str, str], columns: Sequence[str], rows: Rows, targets: Collection[str]
) -> dict[str, str]:
    cells = {column: [row[column] for row in rows if row.get(column)] for column in columns}
    # "Coordonnées" may mean either contact details or a position.
    guessed = {each: target for each, target in mapping.items() if target != "point" or _has_positions(cells[each])}
    headers = {column: files.normalize_header(column) for column in columns}
    guessed |= dict.fromkeys(_find_address_columns(headers, cells), "address")
    times = [each for each in columns if TIME_HEADER.fullmatch(headers[each]) and _has_times(cells[each])]
    guessed |= dict.fromkeys(times, "hours" if "hours" in targets else synonyms.DETAILS)
    guessed |= _find_schedule_columns(guessed, cells) if "hours" in targets else {}
    private = {column for column in columns if synonyms.PERSON_WORDS & set(headers[column].split())}
    unknown = []
    for column in [each for each in columns if each not in guessed and each not in private and cells[each]]:
        target = synonyms.UNLISTED.classify(column)
        if target is None:
            unknown.append(column)
        elif target in targets and (target == synonyms.DETAILS or target not in guessed.values()):
            guessed[column] = target
    guessed = checks.correct_mapping(guessed, cells, unknown, targets)
    unknown = [column for column in unknown if not checks.is_mostly(checks.MACHINE_TEXT.match, cells[column])]
    for target, fits in _list_content_tests():
        # Guess the description from content only in a file without headers. In other files, long texts under an unknown
        # header are often private remarks.
        candidates = unknown if target != "text" or all(each.startswith("#") for each in columns) else []
        column = next((each for each in candidates if each not in guessed and fits(cells[each])), "")
        if column and target in targets and target not in guessed.values():
            guessed[column] = target
    if "ends_on" in guessed.values() and "starts_on" not in guessed.values():
        guessed |= {column: "starts_on" for column, target in guessed.items() if target == synonyms.DATES}
    return {column: guessed[column] for column in columns if column in guessed}


def _find_schedule_columns(guessed: Mapping[str, str], cells: Mapping[str, Sequence[str]]) -> dict[str, str]:
    """Return {column: field} for the unmapped columns that hold opening days or times.

    - A column without calendar dates fills the "hours" field.
    - A column with calendar dates fills the event's date, if its header is like “Jour” and no other column does so.
    - Any other column with calendar dates stays unmapped.
    """
    parts = {column: schedules.classify_column(column)[0] for column in cells if column not in guessed}
    dated = [column for column in parts if any(DATE.search(cell) for cell in cells[column])]
    found = {column: synonyms.DATES for column in dated if parts[column] == "days"}
    hours = {column: "hours" for column, part in parts.items() if part and column not in dated}
    prefixed = [column for column in hours if parts[column] == "prefixed"]
    written = [cell for column in prefixed for cell in cells[column] if not schedules.CLOSED.fullmatch(cell)]
    if len(prefixed) < len(hours) or "hours" in guessed.values() or not checks.is_mostly(TIME_RANGE.search, written):
        hours = {column: "hours" for column in hours if column not in prefixed}
    return hours | ({} if {synonyms.DATES, "starts_on"} & set(guessed.values()) else found)


def _has_times(cells: Sequence[str]) -> bool:
    return 2 * sum(bool(schedules.LONE_TIME.fullmatch(cell)) for cell in cells) > len(cells)


def _has_positions(cells: Sequence[str]) -> bool:
    return not cells or any(POSITION.search(cell) for cell in cells)


def _list_content_tests() -> list[tuple[str, Callable[[Sequence[str]], bool]]]:
    def match(pattern: re.Pattern[str]) -> Callable[[Sequence[str]], bool]:
        return lambda cells: checks.is_mostly(pattern.search, [text.fold(cell) for cell in cells])

    def is_title(cells: Sequence[str]) -> bool:
        return len(set(cells)) >= checks.MIN_SHARE * len(cells) and match(re.compile(r"^[^@]*[a-z]{3}[^@]*$"))(cells)

    def is_description(cells: Sequence[str]) -> bool:
        return sum(len(cell.split()) for cell in cells) >= MIN_DESCRIPTION_WORDS * len(cells)

    by_pattern = [(target, match(pattern)) for target, pattern in CONTENT_PATTERNS.items()]
    return [*by_pattern, ("text", is_description), ("title", is_title)]


def _find_address_columns(headers: Mapping[str, str], cells: Mapping[str, Sequence[str]]) -> list[str]:
    """Return the house number column followed by the street columns, or []. A column of row numbers is ignored."""
    columns = list(headers)
    streets = [column for column in columns if synonyms.STREET_HEADER.fullmatch(headers[column])]
    if not streets or any(re.search(r"^\d|\d$", cell) for column in streets for cell in cells[column][:3]):
        return []
    for index, column in enumerate(columns):
        found = synonyms.HOUSE_NUMBER_HEADER.fullmatch(re.sub(r" \d+$", "", headers[column]))
        is_adjacent = bool(set(columns[max(0, index - 1) : index + 2]) & set(streets))
        is_counter = index == 0 and list(cells[column]) == [str(each + 1) for each in range(len(cells[column]))]
        if found and (found["street"] or (is_adjacent and not is_counter)):
            return [column, *streets]
    return []
