"""Parse numbers, quantities, angles and durations: `1 200,5`, `environ 30`, `2 x 25`, `45°43'N`, `1 h 30`."""

import math
import re
from collections.abc import Iterable, Mapping

from boucle.foundation.core import text
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.cells.result import ParsedCell

EMPTY_VALUES = frozenset("- -- – — / ? n/a #n/a na nc nd n.c. n.d. neant inconnu unknown".split()) | {""}
THOUSANDS_SPACE = re.compile(r"(?<=\d)[\s\u00a0\u202f\u2009'’](?=\d{3}(?!\d))")  # 1 200, 1'200
NUMBER = re.compile(r"[+-]?(?:\d+(?:[.,]\d*)*|[.,]\d+)(?:e[+-]?\d+)?", re.ASCII)
GROUPED_NUMBER = re.compile(r"[+-]?[1-9]\d{0,2}(?:[.,]\d{3})+", re.ASCII)  # the separator may be a thousands separator
APPROXIMATION = re.compile(
    r"^(?:environ|env\.?|a peu pres|autour de|pres de|plus de|moins de|about|around|approx\.?|approximately|ca\.?"
    r"|circa|over|more than|less than|[~≈±><])\s*|\s*(?:environ|env\.?|approx\.?|\(env\.?\))$"
)
UNIT_SUFFIX = re.compile(r"(?<=[\d.,])\s*(?:%|[km]? ?€|m[23]|[a-z][a-z/. -]{0,30}(?:\^[123])?)$")
BOUND = re.compile(r"plus de|moins de|over|more than|less than|[<>]")
MULTIPLIERS = {"k": 1e3, "mille": 1e3, "millier": 1e3, "thousand": 1e3, "million": 1e6}
# The units that a quantity accepts, in the singular, with their factors.
KILOMETRES: Mapping[str, float] = {"km": 1, "kilometre": 1, "kilometer": 1, "m": 1e-3, "metre": 1e-3, "meter": 1e-3}
DAYS: Mapping[str, float] = {"j": 1, "d": 1, "jour": 1, "day": 1, "semaine": 7, "week": 7}
EUROS = {"€": 1, "eur": 1, "euro": 1, "k€": 1e3, "keur": 1e3, "m€": 1e6, "meur": 1e6, **MULTIPLIERS}
PEOPLE = MULTIPLIERS | dict.fromkeys(("personne", "per", "people", "person", "membre", "participant", "place"), 1)
VOTES = MULTIPLIERS | dict.fromkeys(("voix", "vote", "point", "pt"), 1)
PROBABILITY = {"%": 0.01}
# Folding would turn them into digits.
SUPERSCRIPTS = str.maketrans({sign: f"^{digit}" for digit, sign in enumerate("⁰¹²³⁴⁵⁶⁷⁸⁹")})
HOURS_MINUTES = re.compile(r"(\d+)\s*(?::|h)\s*(\d{1,2})(?::\d{2}(?:[.,]\d+)?|\s*(?:min(?:utes?)?|mn|m)\.?)?", re.ASCII)
DURATION_PART = re.compile(
    r"(\d+(?:[.,]\d+)?)\s*(semaines?|journees?|jours?|days?|j|d|heures?|hours?|hrs?|h|minutes?|mins?|mn|m)\b\.?(?:\s*et)?\s*",
    re.ASCII,
)
PACKS = re.compile(
    r"(\d{1,6}) ?(?:[x×*]|(?:carton|lot|paquet|boite|caisse|palette|pack|sac)s? de) ?(\d{1,6})", re.ASCII
)
DEGREES = re.compile(
    r"([NSEWO-]?) ?(\d{1,3}(?:\.\d+)?) ?(?:[°º] ?(?:([0-5]?\d(?:\.\d+)?) ?(?:['’′] ?"
    r"(?:([0-5]?\d(?:\.\d+)?) ?(?:[\"”″]|''|’’)?)?)?)?)? ?([NSEWO]?)"
)
FRACTIONS = {"1/2": 0.5, "demi": 0.5, "1/4": 0.25, "3/4": 0.75}
DURATION_FRACTION = re.compile(r"(?:une? )?(1/2|demi|1/4|3/4)e?[ -]?(?:de |d['’] ?)?(journee|jour|j|day|heure|hour|h)")
DURATION_RANGE = re.compile(r"(?:de |entre )?(\d[^-–]{0,20}?) ?(?:-|–| a | et | ou | to ) ?(\d[\d.,:]* ?(\D*).*)")
MINUTES_SIGN = re.compile(r"(?<=\d) ?['’′]$")
HOURS_PER_UNIT = {"s": 168.0, "j": 24.0, "d": 24.0, "h": 1.0, "m": 1 / 60}

THOUSANDS_NOTE = _("“%(cell)s” is read as %(value)s: the sign between its digits marks thousands.")
DECIMALS_NOTE = _("“%(cell)s” is read with decimals, not with thousands.")
APPROXIMATION_NOTE = _("“%(cell)s” is read as %(value)s.")


def detect_decimal_separator(column: Iterable[str]) -> str:
    """Infer `,` or `.` from unambiguous cells; "" if there are none or they disagree."""
    separators = {char for cell in column if (char := _infer_decimal_separator(_normalize_cell(cell)))}
    return separators.pop() if len(separators) == 1 else ""


def _infer_decimal_separator(number: str) -> str:
    if not NUMBER.fullmatch(number):
        return ""
    marks = [char for char in number if char in ".,"]
    if not marks:
        return ""
    other = "," if marks[-1] == "." else "."
    if len(set(marks)) == 2:
        return marks[-1]
    if len(marks) > 1:
        return other  # 1.200.000
    return "" if GROUPED_NUMBER.fullmatch(number) else marks[-1]


def parse_number(
    cell: str, decimal_separator: str = "", *, is_whole: bool = False, units: Mapping[str, float] | None = None
) -> ParsedCell[float]:
    """Parse a number with the column's `decimal_separator`.

    If the separator is unknown, `1.200` is read as 1200 when `is_whole` is true and as 1.2 otherwise, with a note.

    `units` maps each accepted unit to its multiplier:
    - With `units`, the result is marked as unclear if the cell has another unit, or a bound such as `plus de 30`.
    - Without `units`, words after the number are dropped, so the caller must show the result's note.
    """
    normalized = _normalize_cell(cell)
    if normalized in EMPTY_VALUES:
        return ParsedCell()
    number = UNIT_SUFFIX.sub("", amount := APPROXIMATION.sub("", normalized))
    factor = _find_factor(amount.removeprefix(number), units)
    if not NUMBER.fullmatch(number) or factor is None or (units is not None and BOUND.match(normalized)):
        return ParsedCell(is_unclear=True)
    has_groups = GROUPED_NUMBER.fullmatch(number) is not None
    is_certain = not has_groups or bool(decimal_separator) or bool(_infer_decimal_separator(number))
    separator = (
        _infer_decimal_separator(number)
        or decimal_separator
        or (next((char for char in number if char in ".,"), "") if not is_whole else "")
    )
    marks = {".": "", ",": "", separator: "."}
    plain = "".join(marks.get(each, each) for each in number)
    if plain.count(".") > 1 or (factor != 1 and not is_certain):  # “4.83,45.76”; “1,500 M€”
        return ParsedCell(is_unclear=True)
    value = float(plain) if factor == 1 else round(float(plain) * factor, 6 if factor > 1 else 12)
    if not math.isfinite(value) or (is_whole and not value.is_integer()):  # rounding "2,5 t" would misstate it
        return ParsedCell(is_unclear=True)
    if not is_certain:
        note = THOUSANDS_NOTE if is_whole else DECIMALS_NOTE
        return ParsedCell(value, note, {"cell": cell, "value": _format_number(value)})
    if number != normalized:
        return ParsedCell(value, APPROXIMATION_NOTE, {"cell": cell, "value": _format_number(value)})
    return ParsedCell(value)


def _find_factor(suffix: str, units: Mapping[str, float] | None) -> float | None:
    """Return the multiplier for the unit written after a number, or None if that unit is not accepted."""
    words = [word.rstrip(".") if len(word) < 2 else word.rstrip(".").removesuffix("s") for word in suffix.split()]
    if not words:
        return 1
    if units is not None:
        return units.get("".join(words))
    return None if "%" in suffix or "".join(words) in ("k€", "m€") else MULTIPLIERS.get(words[0], 1)


def parse_quantity(cell: str, decimal_separator: str = "") -> ParsedCell[float]:
    """Parse a count of things, which may come in packs: `2 x 25`, `3 cartons de 50`."""
    if packs := PACKS.fullmatch(_normalize_cell(cell)):
        total = int(packs[1]) * int(packs[2])
        return ParsedCell(total, APPROXIMATION_NOTE, {"cell": cell, "value": total})
    return parse_number(cell, decimal_separator, is_whole=True)


def parse_degrees(cell: str) -> float | None:
    """Parse an angle with minutes or a hemisphere: `45°43'59"N`, `O 1° 33.2'`. Return None for a plain number."""
    found = DEGREES.fullmatch(" ".join(cell.upper().replace(",", ".").split()))
    if found is None or not (found[3] or (found[1] + found[5]).strip("-")):
        return None
    degrees = float(found[2]) + float(found[3] or 0) / 60 + float(found[4] or 0) / 3600
    return -degrees if set(found[1] + found[5]) & set("SWO-") else degrees


def _normalize_cell(cell: str) -> str:
    if cell.isdigit() and cell.isascii():
        return cell
    return THOUSANDS_SPACE.sub("", text.fold(cell.translate(SUPERSCRIPTS)).strip())


def _format_number(value: float) -> str:
    return f"{value:.10g}" if abs(value) < 1e10 else f"{value:.0f}"


def parse_hours(cell: str, decimal_separator: str = "") -> ParsedCell[float]:
    """Parse a duration or time of day, in hours: `1:30`, `1h30`, `90 min`, `2 jours`, `0,5`."""
    normalized = _normalize_cell(cell)
    exact = MINUTES_SIGN.sub(" min", APPROXIMATION.sub("", normalized))
    parsed = _parse_exact_hours(cell, exact, decimal_separator)
    if exact == normalized or parsed.value is None or parsed.note:
        return parsed
    return ParsedCell(parsed.value, APPROXIMATION_NOTE, {"cell": cell, "value": f"{round(parsed.value, 2):g} h"})


def _parse_exact_hours(cell: str, normalized: str, decimal_separator: str) -> ParsedCell[float]:
    if clock := HOURS_MINUTES.fullmatch(normalized):
        minutes = int(clock[2])
        return ParsedCell(int(clock[1]) + minutes / 60) if minutes < 60 else ParsedCell(is_unclear=True)
    if fraction := DURATION_FRACTION.fullmatch(normalized.replace("⁄", "/")):
        hours = FRACTIONS[fraction[1]] * HOURS_PER_UNIT[fraction[2][0]]
        return ParsedCell(hours, APPROXIMATION_NOTE, {"cell": cell, "value": f"{hours:g} h"})
    parts = list(DURATION_PART.finditer(normalized))
    if parts and "".join(part[0] for part in parts) == normalized:
        return ParsedCell(sum(float(part[1].replace(",", ".")) * HOURS_PER_UNIT[part[2][0]] for part in parts))
    parsed = parse_number(cell, decimal_separator)
    has_word = any(char.isalpha() for char in normalized) and normalized not in EMPTY_VALUES
    return ParsedCell(is_unclear=True) if has_word and not NUMBER.fullmatch(normalized) else parsed


def split_duration_range(cell: str, default_unit: str) -> tuple[str, str] | None:
    """Return the bounds of a range with their units: `4 à 6 h` gives `4 h` and `6 h`. Return None for other cells."""
    found = DURATION_RANGE.fullmatch(APPROXIMATION.sub("", _normalize_cell(cell)))
    if found is None or not parse_hours(cell).is_unclear:  # “1 jour et 2 h” is a sum
        return None
    unit = found[3].strip() or default_unit
    low, high = (f"{each} {unit}" if NUMBER.fullmatch(each) else each for each in found.group(1, 2))
    shortest = parse_hours(low).value
    longest = parse_hours(high).value
    return (low, high) if shortest is not None and longest is not None and shortest < longest else None
