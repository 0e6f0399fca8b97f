"""Detect personal names, phone numbers and email addresses in a text, so that its author can mask them.

The result is only advice. Detection relies on capitals and honorifics, so a street name may be flagged as a person.
"""

import re
from collections.abc import Collection
from typing import NamedTuple

CAPITALISED_WORD = r"[A-ZÀ-ÖØ-Þ][\w’'-]*[a-zà-öø-ÿ]"
HONORIFIC_PATTERN = re.compile(
    rf"\b(?:M\.|MM\.|Mr|Mme|Mlle|Monsieur|Madame|Mademoiselle|Dr|Docteur|Maître)\s+(?:{CAPITALISED_WORD})(?:\s+{CAPITALISED_WORD})?"
)
FULL_NAME_PATTERN = re.compile(rf"\b{CAPITALISED_WORD}\s+{CAPITALISED_WORD}\b")
PHONE_PATTERN = re.compile(r"(?<!\d)(?:\+\d{2,3}[ .]?|0)\d(?:[ ./-]?\d{2,3}){3,4}(?!\d)")
EMAIL_PATTERN = re.compile(r"\b[\w.+-]+@[\w-]+\.[\w.]+\b")
SENTENCE_ENDINGS = '.!?…:\n«“”"'
MASK = "[…]"


class Span(NamedTuple):
    start: int
    end: int
    text: str


def find_personal_data(text: str, place_names: Collection[str] = ()) -> list[Span]:
    """Return non-overlapping matches in order. `place_names` are never treated as people."""
    places = {name.casefold() for name in place_names}
    matches = [
        match
        for pattern in (EMAIL_PATTERN, PHONE_PATTERN, HONORIFIC_PATTERN, FULL_NAME_PATTERN)
        for match in pattern.finditer(text)
    ]
    spans: list[Span] = []
    for match in sorted(matches, key=lambda one: (one.start(), -one.end())):
        if spans and match.start() < spans[-1].end:
            continue
        if match.re is FULL_NAME_PATTERN and (
            _is_sentence_start(text, match.start()) or _is_place(match.group(), places)
        ):
            continue
        spans.append(Span(match.start(), match.end(), match.group()))
    return spans


def _is_sentence_start(text: str, start: int) -> bool:
    before = text[:start].rstrip()
    return not before or before[-1] in SENTENCE_ENDINGS


def _is_place(phrase: str, places: Collection[str]) -> bool:
    return phrase.casefold() in places or any(word.casefold() in places for word in phrase.split())


def mask_personal_data(text: str, place_names: Collection[str] = ()) -> str:
    for span in reversed(find_personal_data(text, place_names)):
        text = text[: span.start] + MASK + text[span.end :]
    return text
