"""Find and mask personal details. Names are guessed from capitals and honorifics, so a result is only advice."""

import re
from collections.abc import Callable, Collection, Iterable, Iterator
from enum import Enum, auto
from typing import NamedTuple

from boucle.foundation.core import honorifics
from boucle.foundation.privacy import addresses, home_security
from boucle.foundation.privacy.given_names import starts_with_given_name

MASK = "[…]"

_GAP = r"(?>[^\S\n]?[./()\-\u2010-\u2015]?[^\S\n]?)"
# A leading lookahead only saves time: it rejects most positions in one step.
_PHONE = re.compile(
    r"(?=[\d+])"
    rf"(?<!\d)(?:(?:\+|00) ?(?:3[23](?: ?\(0\)| 0)?(?:{_GAP}\d){{8,9}}|[1-9]\d{{0,2}}(?: ?\(0\))?(?:{_GAP}\d){{6,11}})"
    rf"|0{_GAP}[1-9](?:{_GAP}\d){{7,8}}"
    r"|[1-9](?:[\s.]?\d\d){4})(?!\d)"  # a spreadsheet drops the leading zero
)
# Dates, opening hours and decimals, whose digits would join into a phone number.
_OTHER_NUMBER = re.compile(
    r"(?=\d)(?<![\d+])(?<!\d[./-])(?:[0-3]?\d[./-][01]?\d[./-](?:19|20)\d\d|(?:19|20)\d\d-\d\d-\d\d"
    r"|[0-2]\d\.[0-5]\d ?- ?[0-2]\d\.[0-5]\d|(?<!\d )(?:0|[1-9]\d{0,2})[.,]\d{5,})(?!\d)"
)
_EMAIL = re.compile(r"[\w.+-]{1,64}@[\w-]+(?:\.[\w-]+)*")
_CAPITAL, _SMALL = "[A-ZÀ-ÖØ-Þ]", "[a-zß-öø-ÿ]"
_WORD = rf"{_CAPITAL}[\w’'-]{{0,40}}"
_SURNAME = rf"(?:{_CAPITAL}\.\s?)?{_WORD}(?:[^\S\n]{_WORD})?"
_TITLED_NAME = re.compile(
    rf"\b(?=\w)(?P<place>\b(?i:{addresses.STREET}|salle|[ée]cole)\s(?:du\s)?)?"
    rf"(?<![\w’'])(?<!\b{_CAPITAL}\.)(?:(?:MM?|Mrs?|Ms|Dr|Mme|Dhr|Mevr)\.\s*|(?<!\d\s)M\s+"
    rf"|{honorifics.build_pattern(honorifics.ALL - {'m', 'mm', 'ms'})}\s+|Ms\s+){_SURNAME}"
)
_INTRODUCED_NAME = re.compile(rf"(?i:\b(?:demander|contacter|contact ?:|appeler|aupr[èe]s de) |\()(?P<name>{_SURNAME})")
# “Anne Martin”, “Anne MARTIN”, “MARTIN Anne”, “A. Martin”; but not “Le Rhône” or “Le PCS”.
_CAPITALISED_WORDS = re.compile(
    rf"\b(?:(?!(?:Le|La|Les|Un|Une|En|Au|Du|Ce)\b)(?:{_CAPITAL}{_SMALL}[\w’'-]{{0,40}}|{_CAPITAL}\.)(?=\s+{_CAPITAL}\w)"
    rf"|{_CAPITAL}{{2,}}(?=\s+{_CAPITAL}{_SMALL}))(?:\s+(?={_CAPITAL}\w){_WORD}){{1,2}}"
)
_NUMBER_AND_STREET = re.compile(
    rf"{addresses.NUMBER_BEFORE_STREET.pattern}(?:de\s+la\s+|la\s+)?\w+\.?(?: (?:d[eu]s?|la))*(?: [\w’'-]+)?", re.I
)

Bounds = Iterator[tuple[int, int]]


class Detail(Enum):
    PHONE = auto()
    EMAIL = auto()
    NAME = auto()  # after an honorific, or a given name after a word such as "contacter"
    HOUSE_NUMBER = auto()  # with its street
    ACCESS_CODE = auto()  # also where a key is, or that a home is empty
    POSSIBLE_NAME = auto()  # capitalised words, which may as well name a hall or a shop


CONTACT = (Detail.PHONE, Detail.EMAIL)
LIKELY = (*CONTACT, Detail.NAME, Detail.HOUSE_NUMBER, Detail.ACCESS_CODE)


class Span(NamedTuple):
    type: Detail
    start: int
    end: int
    text: str


def find(text: str, types: Iterable[Detail] = LIKELY, *, places: Collection[str] = ()) -> list[Span]:
    """Return the details in reading order, except those inside another. `places` are never possible names."""
    known = {name.casefold() for name in places}
    found = [Span(each, start, end, text[start:end]) for each in types for start, end in _FINDERS[each](text)]
    spans: list[Span] = []
    for span in sorted(found, key=lambda each: (each.start, -each.end, each.type.value)):
        words = span.text.casefold()
        is_place = span.type is Detail.POSSIBLE_NAME and not known.isdisjoint([words, *words.split()])
        if not is_place and not (spans and span.end <= spans[-1].end):
            spans.append(span)
    return spans


def list_texts(text: str, types: Iterable[Detail] = LIKELY) -> list[str]:
    return list(dict.fromkeys(span.text.strip() for span in find(text, types)))


def mask(text: str, spans: Iterable[Span]) -> str:
    """Replace the spans that `find` returned for this text."""
    parts = []
    end = 0
    for span in spans:
        if span.start >= end:
            parts += [text[end : span.start], MASK]
        end = span.end
    return "".join(parts) + text[end:]


def _match(text: str, *patterns: re.Pattern[str]) -> Bounds:
    return (found.span() for pattern in patterns for found in pattern.finditer(text))


def _find_names(text: str) -> Bounds:
    for found in _TITLED_NAME.finditer(text):
        # "rue M. Berthelot" and "rue du Docteur Roux" are streets, but "sur place Mme Roux" is a person.
        if not (found["place"] and text.startswith(("M.", "D", "d"), found.end("place"))):
            yield max(found.start(), found.end("place")), found.end()
    yield from (
        found.span("name") for found in _INTRODUCED_NAME.finditer(text) if starts_with_given_name(found["name"])
    )


_FINDERS: dict[Detail, Callable[[str], Bounds]] = {
    Detail.PHONE: lambda text: _match(_OTHER_NUMBER.sub(lambda found: "x" * len(found[0]), text), _PHONE),
    Detail.EMAIL: lambda text: _match(text if "@" in text else "", _EMAIL),
    Detail.NAME: _find_names,
    Detail.HOUSE_NUMBER: lambda text: _match(text, _NUMBER_AND_STREET, addresses.NUMBER_AFTER_STREET),
    Detail.ACCESS_CODE: lambda text: _match(text, home_security.DISCLOSURE),
    Detail.POSSIBLE_NAME: lambda text: _match(text, _CAPITALISED_WORDS),
}
