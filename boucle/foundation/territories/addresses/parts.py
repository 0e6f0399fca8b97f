"""Split an address into its house number, unit, street and other words, in the French or the Belgian order."""

import re
from typing import NamedTuple

from boucle.foundation.core import text
from boucle.foundation.territories.addresses import tokens

MAX_LENGTH = 200
LEFT_OR_RIGHT = r"(?:(?:[aà]|de) )?(?:gauche|droite)"
ORDINAL = r"(?:\d{1,2} ?(?:er|[eè]re|i?[eè]me|[eè°])|premier|second|\w+i[eè]me|dernier)"
UNIT = re.compile(
    rf"(?<!\bla )(?<!\bdu )(?<!\bde )(?<![^\W\d])(?<!['’])(?:"  # `rue de la Porte 4` has no unit
    rf"\b(?:au )?{ORDINAL} ?(?:[eé]tage|[eé]tg|ét)\b(?:,? {LEFT_OR_RIGHT})?"
    rf"|\b(?:{ORDINAL}|porte) {LEFT_OR_RIGHT}|(?:\bau |(?<=, )){ORDINAL}$"
    rf"|(?:au |[eé]tage )?(?:rdc|rez(?:[- ]de[- ]chauss[eé]e)?)\b(?: {LEFT_OR_RIGHT})?"
    r"|(?:bte?|bo[iî]te|bus|box|b\.?p|cs|app?t?|appart(?:ement)?|logement|chambre|studio|[eé]tage|porte"
    r"|b[aâ]t(?:iment)?|bloc|esc(?:alier)?|entr[eé]e)(?![^\W\d])\.? ?(?:n[°ºo] ?)?"
    r"(?:[a-z]{0,3}\d+(?:\.\d+)?\w?|[a-z](?!['’]))\b)",
    re.IGNORECASE,
)
NUMBER = re.compile(
    r"(?:\b(?:n ?[°º]|n[or]?\.?|num(?:[eé]ro|\.)?) ?|(?<!\w)|(?<=[^\W\d]{3}))"
    r"(?P<number>\d{1,5})(?!\d|(?:er|[eè]re|i?[eè]me)\b)"
    r"(?:[ -]?(?P<latin>bis|ter|quater|quinquies)\b|(?P<letter>[a-z])\b)?"
    r"(?: ?(?P<link>/|-|b(?=\d)|(?<= )(?:et|à|au|ou) ) ?(?P<second>\d{1,4})[a-z]?\b|/(?P<box>[a-z]\d*)\b)?",
    re.IGNORECASE,
)
LONE_LETTER = re.compile(r" ([a-z])(?![\w'’.])", re.IGNORECASE)
FRENCH_POSTAL_CODE = re.compile(r"(?<=.)(?:\bF- ?)?\b(\d{5})\b|^(\d{5})(?= \D+(?:,|$))(?!.*\b(?:route|chemin))", re.I)
BELGIAN_POSTAL_CODE = re.compile(r"(?:\bB- ?)?(?<![\w/])([1-9]\d{3})\b", re.IGNORECASE)
SEPARATOR = re.compile(r"[,;()]| [-–/] ")
PREPOSITIONS = frozenset("de du des la d".split())


class Parts(NamedTuple):
    street: str = ""
    number: int = 0
    suffix: str = ""
    other_number: int = 0  # `12-14`, or `3/52` in France: either may be the house
    unit: str = ""
    postal_code: str = ""
    before: tuple[str, ...] = ()  # such as a venue's name
    after: tuple[str, ...] = ()  # such as a hamlet, a commune or directions
    is_number_first: bool = False
    touching: str = ""  # the words that run into the number, on the side away from its street


def split_address(words: str, country: str) -> Parts:
    line = text.clean_line(words[:MAX_LENGTH])
    units = UNIT.findall(line)
    line, postal_code = _cut_postal_code(UNIT.sub(",", line), country)
    found = _find_house_number(line)
    parts = _split_at_number(found, country) if found else _split_without_number(line)
    return parts._replace(unit=", ".join(filter(None, [parts.unit, *units])), postal_code=postal_code)


def _cut_postal_code(line: str, country: str) -> tuple[str, str]:
    if country == "BE":
        found = [each for each in BELGIAN_POSTAL_CODE.finditer(line) if _is_belgian_postal_code(each)]
    else:
        found = list(FRENCH_POSTAL_CODE.finditer(line))
    if not found:
        return line, ""
    code = found[-1]
    return f"{line[: code.start()]},{line[code.end() :]}", code[code.lastindex or 0]


def _is_belgian_postal_code(found: re.Match[str]) -> bool:
    """Four digits may also be a year, or a house of a long road."""
    before, after = _get_sides(found)
    if not tokens.MONTHS.isdisjoint(text.tokenize(before)[-1:]):
        return False
    is_before_town = bool(before) and after.lstrip()[:1].isalpha()
    return is_before_town or _find_house_number(f"{before},{after}") is not None


def _get_sides(found: re.Match[str]) -> tuple[str, str]:
    return found.string[: found.start()], found.string[found.end() :]


def _find_house_number(line: str) -> re.Match[str] | None:
    numbers = [each for each in NUMBER.finditer(line) if not _is_in_name(each)]
    before_road = [each for each in numbers if _starts_with_road(line[each.end() :]) and not _follows_road(each)]
    return next(iter(before_road or numbers), None)


def _is_in_name(found: re.Match[str]) -> bool:
    """As in `rue du 8 Mai 1945` and `allée des 2 Communes`."""
    before, after = _get_sides(found)
    previous = "".join(text.tokenize(before)[-1:])
    following = "".join(text.tokenize(after)[:1])
    is_year = previous in tokens.MONTHS and len(found["number"]) == 4
    is_counted = previous in PREPOSITIONS and not _starts_with_road(after)
    return is_year or is_counted or following in tokens.MONTHS


def _starts_with_road(words: str) -> bool:
    return tokens.names_road(" ".join(words.split()[:1]))


def _follows_road(found: re.Match[str]) -> bool:
    return tokens.names_road(_get_sides(found)[0])


def _split_at_number(found: re.Match[str], country: str) -> Parts:
    left, right = _get_sides(found)
    suffix = found["latin"] or found["letter"] or ""
    letter = LONE_LETTER.match(right)
    if letter and not suffix and _is_suffix(letter, is_after_street=_follows_road(found)):
        suffix = letter[1]
        right = right[letter.end() :]
    before = _list_segments(left)
    after = _list_segments(right)
    street = ""
    is_number_first = bool(after) and _is_number_first(left, right)
    if is_number_first:
        street = after.pop(0)
    elif before:
        street = before.pop()
    parts = Parts(
        street,
        int(found["number"]),
        suffix.lower(),
        before=tuple(before),
        after=tuple(after),
        is_number_first=is_number_first,
        touching=_find_touching(left, right, is_number_first=is_number_first),
    )
    if found["box"] or (country == "BE" and found["link"] in ("/", "b", "B")):
        return parts._replace(unit=f"bte {found['box'] or found['second']}")
    return parts._replace(other_number=int(found["second"] or 0))


def _find_touching(left: str, right: str, *, is_number_first: bool) -> str:
    words = SEPARATOR.split(left)[-1] if is_number_first else SEPARATOR.split(right)[0]
    return "".join(_list_segments(words))


def _is_suffix(letter: re.Match[str], *, is_after_street: bool) -> bool:
    """In `12 b constant` the letter is an initial, in `12 r Haute` a street type, and in `12 a Trooz` a word."""
    rest = SEPARATOR.split(letter.string[letter.end() :])[0]
    if not rest.strip():
        return True
    if is_after_street:
        return letter[1] != "a"
    return letter[1] not in "rR" and tokens.names_street(rest)


def _is_number_first(left: str, right: str) -> bool:
    previous = "".join(_list_segments(left)[-1:])
    if tokens.names_road(previous):
        return False
    if not previous or tokens.names_road(_list_segments(right)[0]):
        return True
    return left.rstrip().endswith(",") and not right.lstrip().startswith((",", "à "))


def _split_without_number(line: str) -> Parts:
    segments = _list_segments(line) or [""]
    at = next((index for index, each in enumerate(segments) if tokens.names_road(each)), 0)
    return Parts(segments[at], before=tuple(segments[:at]), after=tuple(segments[at + 1 :]))


def _list_segments(words: str) -> list[str]:
    segments = (each.strip(" .:-–/") for each in SEPARATOR.split(words))
    return [each for each in segments if not tokens.ARTICLES.issuperset(text.tokenize(each))]
