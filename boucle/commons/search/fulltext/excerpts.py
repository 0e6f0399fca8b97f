"""Quoted phrases in a query, and excerpts that highlight a query's words."""

import itertools
import re

from boucle.commons.search import engine
from boucle.foundation.core import text

QUOTED = re.compile(r'["«“]([^"«»“”]+)["»”]')
WORD = re.compile(r"[^\W_]+")
EXCERPT_LENGTH, LEAD_LENGTH = 200, 60  # in characters: the whole excerpt, and the part before the first match
MAX_SCANNED_LENGTH = 20_000


def list_phrases(query: str) -> list[str]:
    """Return the quoted phrases of a query, normalised for `has_phrases`."""
    return [_normalize(each) for each in QUOTED.findall(query) if text.tokenize(each)]


def is_wholly_quoted(query: str) -> bool:
    return not WORD.search(QUOTED.sub(" ", query))


def has_phrases(value: str, phrases: list[str]) -> bool:
    normalized = _normalize(value)
    return all(phrase in normalized for phrase in phrases)


def _normalize(value: str) -> str:
    return f" {' '.join(text.tokenize(value))} "


def build_excerpt(plain_text: str, query: str) -> list[tuple[str, bool]]:
    """Return the passage around the first word that matches, as (text, is_match) pieces; [] if no word matches."""
    stems = {stem for word in engine.tokenize_query(query) for stem in engine.stem_variants(word)}
    value = " ".join(plain_text[:MAX_SCANNED_LENGTH].split())
    matches = (word for word in WORD.finditer(value) if stems.intersection(engine.stem_variants(word[0].lower())))
    first = next(matches, None)
    if first is None:
        return []
    position = value.rfind(" ", 0, max(0, first.start() - LEAD_LENGTH)) + 1
    end = value.find(" ", max(first.end(), position + EXCERPT_LENGTH))
    end = len(value) if end < 0 else end
    pieces = [("… ", False)] if position else []
    for word in itertools.takewhile(lambda each: each.end() <= end, itertools.chain([first], matches)):
        pieces += [(value[position : word.start()], False), (word[0], True)]
        position = word.end()
    return [*pieces, (value[position:end] + (" …" if end < len(value) else ""), False)]
