"""The part of a street that a row covers: its side and its numbers, to and from words. No database access."""

import re
from dataclasses import replace
from typing import NamedTuple

from django.utils.translation import gettext as _

from boucle.foundation.core import text
from boucle.foundation.territories.addresses.values import MAX_NUMBER, Side, Stretch

SIDES = dict.fromkeys("pair pairs paire paires even".split(), Side.EVEN)
SIDES |= dict.fromkeys("impair impairs impaire impaires odd".split(), Side.ODD)
FILLERS = frozenset(
    "cote cotes du de des le la les l n no nos numero numeros seulement uniquement side numbers only".split()
)
WHOLE = ("en totalite", "en entier")
DASH_BETWEEN_NUMBERS = re.compile(r"(?<=\d) ?[-–] ?(?=\d)")
CLOSED_RANGE = re.compile(r"(?:from )?(\d{1,5}) (?:a|au|to|jusqu au) (\d{1,5})|entre (\d{1,5}) et (\d{1,5})")
OPEN_RANGE = re.compile(r"(?:a partir|from(?: no)?) (?P<first>\d{1,5})|jusqu au (?P<last>\d{1,5})")


class Extent(NamedTuple):
    side: str = ""
    first: int = 0
    last: int = MAX_NUMBER

    def apply(self, stretch: Stretch) -> Stretch:
        return replace(stretch, side=self.side, first=self.first, last=self.last)


WHOLE_STREET = Extent()


def get_extent(stretch: Stretch) -> Extent:
    return Extent(stretch.side, stretch.first, stretch.last)


def parse(words: str) -> Extent | None:
    """Return None unless every word is understood: `sauf côté pair` must not become the even side."""
    found = text.tokenize(spell_dashes(words))
    if not found or " ".join(found) in WHOLE:
        return WHOLE_STREET
    found = [word for word in found if word not in FILLERS]
    sides = {SIDES[word].value for word in found if word in SIDES}
    limits = _parse_range(" ".join(word for word in found if word not in SIDES))
    if not found or limits is None or len(sides) > 1:
        return None
    return Extent("".join(sides), min(limits), max(limits))


def spell_dashes(words: str) -> str:
    return DASH_BETWEEN_NUMBERS.sub(" au ", words)


def format_part(street: str, extent: Extent) -> str:
    if extent.first == extent.last:
        return f"{extent.first} {street}"
    sides: dict[str, str] = {Side.EVEN: _("even side"), Side.ODD: _("odd side")}
    return " ".join(filter(None, [street, sides.get(extent.side), _format_range(extent)]))


def _format_range(extent: Extent) -> str:
    if extent.last < MAX_NUMBER:
        return _("from %(first)s to %(last)s") % {"first": extent.first or 1, "last": extent.last}
    return _("from no. %(first)s") % {"first": extent.first} if extent.first else ""


def _parse_range(words: str) -> list[int] | None:
    if closed := CLOSED_RANGE.fullmatch(words):
        return [int(each) for each in closed.groups() if each]
    if opened := OPEN_RANGE.fullmatch(words):
        return [int(opened["first"] or 0), int(opened["last"] or MAX_NUMBER)]
    return None if words else [0, MAX_NUMBER]
