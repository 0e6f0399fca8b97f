"""Decide whether two descriptions, from two sources or from the town, are of one thing."""

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import product
from typing import Any

from boucle.foundation.core import text, tiles

# name, address, phone, point ([lat, lon]), people; of a town hall, email; of a zone, hectares and outline (a digest).
# A zone has a hazard if it is known, and is not a flood. What a source does not say is absent.
Facts = dict[str, Any]

NAMESAKE_METRES = 400  # a source may give a school's gate, and another the middle of its grounds
NAMELESS_METRES = 80
CELL_DEGREES = 0.0015  # wider than NAMELESS_METRES
MOVED_METRES = 50
PHONE_END = 9  # digits that "04…" and "+33 4…" share
ZONES = ("flood_zone", "ppr")
SERVICES = ("town_hall", "police", "fire", "prefecture")
# Each tells two establishments of one name apart. "primaire" is absent: it may hold the first two.
LEVELS = frozenset({"maternelle", "elementaire", "college", "lycee", "creche"})
COMMON_WORDS = LEVELS | frozenset(
    text.tokenize(
        "de du des d la le les l et en a au école écoles primaire fondamentale groupe scolaire public publique privé"
        " privée communal communale municipal municipale libre ehpad résidence maison retraite repos camping salle"
        " poste électrique"
    )
)
SERVICE_NAMES = {
    "town_hall": re.compile(
        r"^(standard )?(de la )?(mairie|hotel de ville|(maison|administration) communale|town hall|municipal offices)\b"
    ),
    "police": re.compile(r"\b(gendarmerie|commissariat|police (nationale|locale|zone)|zone de police)\b"),
    "fire": re.compile(r"\b(sdis|pompiers|(centre|zone) de secours|fire and rescue|rescue zone)\b"),
    "prefecture": re.compile(r"\bprefecture\b"),
}


@dataclass(frozen=True)
class Found:
    """One thing, as a source describes it."""

    key: str
    kind: str
    facts: Facts
    source: str
    reference: str = ""
    geometry: dict[str, Any] | None = None
    is_gone: bool = False  # the source says that it has closed


@dataclass(frozen=True)
class Thing:
    family: str  # only things of one family are compared
    facts: Facts
    reference: str = ""
    owner: str = ""  # the record that it is known to be

    @cached_property
    def words(self) -> frozenset[str]:
        return frozenset(text.tokenize(self.facts.get("name", "")))

    @cached_property
    def own_words(self) -> frozenset[str]:
        return self.words - COMMON_WORDS


def find_service(name: str) -> str:
    """Return the kind of service that a line of the directory names, or ""."""
    words = " ".join(text.tokenize(name))
    return next((kind for kind, pattern in SERVICE_NAMES.items() if pattern.search(words)), "")


def measure(one: Facts, other: Facts) -> float | None:
    """Return the distance in metres, if both have a point."""
    if "point" not in one or "point" not in other:
        return None
    return tiles.distance_metres(one["point"][0], one["point"][1], other["point"][0], other["point"][1])


def are_distinct(one: Thing, other: Thing) -> bool:
    """Return whether something proves that these are two things."""
    if one.owner and other.owner:
        return one.owner != other.owner
    if one.reference and other.reference:
        return one.reference != other.reference
    levels = one.words & LEVELS
    other_levels = other.words & LEVELS
    return one.family != other.family or bool(levels and other_levels and levels.isdisjoint(other_levels))


def are_alike(one: Thing, other: Thing) -> bool:
    if are_distinct(one, other):
        return False
    if (one.owner and other.owner) or (one.reference and other.reference):
        return True
    if one.family in SERVICES:
        phones = {_get_phone_end(one.facts), _get_phone_end(other.facts)}
        return len(phones - {""}) < 2
    metres = measure(one.facts, other.facts)
    if one.own_words and other.own_words:
        is_namesake = one.own_words <= other.own_words or other.own_words <= one.own_words
        return is_namesake and (metres is None or metres <= NAMESAKE_METRES)
    return one.words == other.words if metres is None else metres <= NAMELESS_METRES


def _get_phone_end(facts: Facts) -> str:
    return re.sub(r"\D", "", facts.get("phone", ""))[-PHONE_END:]


class Index:
    """Finds the few things that may be like another, so that a city's thousands are not all compared."""

    def __init__(self) -> None:
        self._by_key: defaultdict[object, set[int]] = defaultdict(set)

    def add(self, number: int, thing: Thing) -> None:
        for key in _list_keys(thing, reach=0):
            self._by_key[key].add(number)

    def find(self, thing: Thing) -> list[int]:
        return sorted({number for key in _list_keys(thing, reach=1) for number in self._by_key.get(key, ())})


def _list_keys(thing: Thing, *, reach: int) -> list[object]:
    """Alike things share a key. `reach` adds the neighbouring cells of the map."""
    keys: list[object] = [*thing.own_words, thing.reference, thing.owner, thing.words]
    keys += [thing.family] if thing.family in SERVICES else []
    if "point" in thing.facts:
        row, column = (int(degrees // CELL_DEGREES) for degrees in thing.facts["point"])
        keys += product(range(row - reach, row + reach + 1), range(column - reach, column + reach + 1))
    return [key for key in keys if key != ""]


def find_closest(thing: Thing, candidates: Iterable[tuple[int, Thing]]) -> int | None:
    """Return the number of the alike candidate that shares the most words, or else of the nearest."""
    alike = [(number, each) for number, each in candidates if are_alike(thing, each)]
    return min(alike, key=lambda each: rank_pair(thing, each[1]))[0] if alike else None


def rank_pair(one: Thing, other: Thing) -> tuple[bool, int, float]:
    """The likeliest pair has the lowest rank."""
    is_sure = bool(one.owner and other.owner) or bool(one.reference and other.reference)
    return not is_sure, -len(one.words & other.words), measure(one.facts, other.facts) or 0


def group(things: Sequence[Thing]) -> list[list[int]]:
    """Gather the indexes of the things that are one.

    The most precise come first, so that a school group or a nameless point joins a school, and never binds two.
    """

    def rank(index: int) -> tuple[bool, bool, bool]:
        thing = things[index]
        return not thing.reference, not thing.own_words, not thing.words & LEVELS

    groups: list[list[int]] = []
    placed = Index()
    group_of = dict[int, int]()
    for index in sorted(range(len(things)), key=rank):
        thing = things[index]
        candidates = (
            (group_of[each], things[each])
            for each in placed.find(thing)
            if not any(are_distinct(thing, things[member]) for member in groups[group_of[each]])
        )
        number = find_closest(thing, candidates)
        if number is None:
            number = len(groups)
            groups.append([])
        groups[number].append(index)
        group_of[index] = number
        placed.add(index, thing)
    return groups


def merge(descriptions: Sequence[Facts]) -> Facts:
    """Take each fact from the first description that has it."""
    return {name: value for facts in reversed(descriptions) for name, value in facts.items()}


def list_differences(old: Facts, new: Facts) -> list[str]:
    """Name the facts of `new` that `old` lacks or contradicts. Spelling and a few metres are no difference."""
    return [name for name in new if name not in old or not _is_same_fact(name, old, new)]


def _is_same_fact(name: str, old: Facts, new: Facts) -> bool:
    if name == "point":
        return (measure(old, new) or 0) <= MOVED_METRES
    if name == "phone":
        return _get_phone_end(old) == _get_phone_end(new)
    return text.tokenize(str(old[name])) == text.tokenize(str(new[name]))
