"""Extract candidate coordinates, streets and place names from a message."""

import re
from collections.abc import Iterator
from itertools import pairwise

from boucle.foundation.core import text
from boucle.foundation.territories.addresses import tokens

MAX_CHARACTERS = 600  # places are named early
MAX_STREETS = 3
MAX_STREET_WORDS = 6  # after the street type
MAX_NAME_WORDS = 5  # of a commune or a named place
TOKEN = re.compile(r"[^\W_]+|[^\w\s'’-]|\n")
POINT = re.compile(r"(?:geo:|https?://)\S+|-?\d{1,2}[.,]\d{3,}\s*[,;\s]\s*-?\d{1,3}[.,]\d{3,}")
HOUSE_NUMBER = re.compile(r"\b(\d{1,5}(?: ?(?:bis|ter|quater))?)(?: ,)?$")
STREET_TYPES = tokens.STREET_TYPES | {
    short for kind in tokens.STREET_TYPES for short in tokens.ABBREVIATIONS.get(kind, "").split() if len(short) > 1
}
PLACE_PREFIXES = frozenset(
    "a au aux vers sur en pres quartier hameau lieu dit commune ville village at in near".split()
)
CONNECTORS = frozenset("de du des d la le les l en sur sous et aux au saint sainte st ste".split())
# These words end a street name.
STOP_WORDS = frozenset(
    "svp est sont a ont on je j il elle ils nous vous y qui que avec sans pour depuis il ya c ca cest ne n plus pas"
    " mais car ou chez mon ma mes un une eau merci vite ce cette se s inondee bloquee coupee fermee".split()
)


def extract_coordinates(message: str) -> list[str]:
    return POINT.findall(message[:MAX_CHARACTERS])


def extract_streets(message: str) -> list[str]:
    """Return the possible street addresses in a message, such as `12 rue du port`.

    It is not clear where a street name ends, so shorter versions of each address are returned too.
    """
    tokens = [text.fold(token) for token in TOKEN.findall(message[:MAX_CHARACTERS])]
    found: list[str] = []
    starts = [
        index
        for index, token in enumerate(tokens)
        if token in STREET_TYPES or (token == "r" and tokens[index - 1].isdigit())
    ]
    for start in starts[:MAX_STREETS]:
        end = start + 1
        while (
            end < min(len(tokens), start + 1 + MAX_STREET_WORDS)
            and tokens[end].isalnum()
            and tokens[end] not in STOP_WORDS
        ):
            end += 1
        while end > start + 1 and tokens[end - 1] in CONNECTORS:
            end -= 1
        if end == start + 1:
            continue
        house = _find_house_number(tokens, start, end)
        found += [f"{house} {' '.join(tokens[start:last])}".strip() for last in range(end, start + 1, -1)]
    return list(dict.fromkeys(found))


def _find_house_number(tokens: list[str], start: int, end: int) -> str:
    """Return the house number and its suffix (`bis`). In Belgium the number may follow the street's name."""
    before = HOUSE_NUMBER.search(" ".join(tokens[max(0, start - 3) : start]))
    if before or not tokens[end - 1].isalpha():
        return before[1] if before else ""
    return next((token for token in tokens[end : end + 2] if token.isdigit()), "")


def extract_commune_names(message: str) -> list[str]:
    """Return the normalised phrases that may name a commune.

    A phrase qualifies if it is capitalised in mid-sentence, or follows a word such as `à`, `vers` or `near`.
    """
    return _extract_names(message, with_capitals=not message.isupper())


def extract_landmarks(message: str) -> list[str]:
    """Return possible place names without a street type, longest first.

    A capitalised word alone is ignored, as it may name a person.
    """
    return sorted(_extract_names(message, with_capitals=False), key=len, reverse=True)


def _extract_names(message: str, *, with_capitals: bool) -> list[str]:
    tokens = TOKEN.findall(message[:MAX_CHARACTERS])
    found: dict[str, None] = {}
    for index, (before, token) in enumerate(pairwise(["\n", *tokens])):
        is_capital = with_capitals and token[0].isupper() and before not in ("\n", ".", "!", "?")
        if is_capital or (token[0].isalpha() and text.fold(before) in PLACE_PREFIXES):
            found |= dict.fromkeys(_iter_name_prefixes(tokens[index : index + MAX_NAME_WORDS]))
    return list(found)


def _iter_name_prefixes(tokens: list[str]) -> Iterator[str]:
    folded: list[str] = []
    for token in tokens:
        if not token[0].isalnum():
            break
        folded.append(text.fold(token))
        if folded[-1] not in CONNECTORS:
            yield " ".join(folded)
