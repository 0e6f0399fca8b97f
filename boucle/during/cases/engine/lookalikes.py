"""Which listed entry a new one may be. The answer is only ever a question for staff."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property

from boucle.foundation.core import text
from boucle.foundation.core.person_names import Likeness, Name

LISTS = ("register", "subscriber", "site")  # origins that say who lives here, and give no news
NAME_POINTS = {Likeness.SAME: 3, Likeness.PERHAPS: 1, Likeness.DIFFERENT: 0}
PHONE_POINTS = 2
HOUSE_POINTS = 3


@dataclass(frozen=True)
class Entry:
    id: int
    root_id: int
    origin: str
    name: str
    phones: str
    address: str
    is_site: bool = False
    house: str = ""  # see `Address.house_key`
    is_parted: bool = False  # a shelter has only some of them
    site_id: int | None = None  # of the site within which it is counted

    @cached_property
    def spelt(self) -> Name:
        return Name(self.name)

    @cached_property
    def numbers(self) -> frozenset[str]:
        return frozenset(self.phones.splitlines())

    @cached_property
    def tokens(self) -> set[str]:
        return {*self.spelt.spellings, *self.numbers, self.house} - {""}


class Index:
    def __init__(self, entries: Iterable[Entry]) -> None:
        self.by_token: dict[str, list[Entry]] = defaultdict(list)
        self.sites: list[Entry] = []
        for entry in entries:
            if entry.is_site:
                self.sites.append(entry)
            for token in entry.tokens:
                self.by_token[token].append(entry)

    def iter_candidates(self, entry: Entry) -> Iterator[Entry]:
        for token in entry.tokens:
            yield from (other for other in self.by_token[token] if may_be_same(entry, other))

    def find(self, entry: Entry, *, distinct: Collection[int], new: Collection[int]) -> int | None:
        """Return the id of the likeliest case. Of two `new` entries, only the later asks about the other."""
        scores: dict[int, int] = defaultdict(int)
        for other in self.iter_candidates(entry):
            if other.root_id not in distinct and (other.id < entry.id or other.id not in new):
                scores[other.root_id] = max(scores[other.root_id], score(entry, other))
        best = max(filter(scores.get, scores), key=lambda pk: (scores[pk], -pk), default=None)
        sites = (site.root_id for site in self.sites if site.root_id not in distinct and comes_from(entry, site))
        return best or next(sites, None)


def may_be_same(entry: Entry, other: Entry) -> bool:
    """Each list already has one entry for each person, but those whom a household left behind may be on it too."""
    is_other_line = entry.origin in LISTS and entry.origin == other.origin
    return entry.root_id != other.root_id and (entry.is_parted or other.is_parted or not is_other_line)


def score(entry: Entry, other: Entry) -> int:
    """A block of flats has many households, so a house alone counts only for relatives, or without a name."""
    are_named = bool(entry.name and other.name)
    points = NAME_POINTS[entry.spelt.compare(other.spelt)] if are_named else 0
    if not entry.numbers.isdisjoint(other.numbers):
        points += PHONE_POINTS
    if not entry.house or entry.house != other.house:
        return points or int(may_be_left_behind(entry, other) or may_be_left_behind(other, entry))
    if points:
        return points + HOUSE_POINTS
    if entry.site_id or other.site_id:  # sharing a site's address says nothing more
        return 0 if entry.is_site or other.is_site else int(entry.spelt.may_be_relative(other.spelt))
    has_news = entry.origin not in LISTS or other.origin not in LISTS or entry.is_parted or other.is_parted
    return int(not are_named or (has_news and entry.spelt.may_be_relative(other.spelt)))


def may_be_left_behind(entry: Entry, arrival: Entry) -> bool:
    """News of a relative may be of those whom a shelter still awaits, unless each gave a different house."""
    if not arrival.is_parted or entry.origin in LISTS or (entry.house and arrival.house):
        return False
    return entry.spelt.may_be_relative(arrival.spelt)


def comes_from(entry: Entry, site: Entry) -> bool:
    """A camper gives the campsite, or its address, as their own."""
    if entry.origin in LISTS or entry.site_id or entry.root_id == site.root_id:
        return False
    if entry.house and entry.house == site.house:
        return True
    words = set(text.tokenize(f"{entry.name} {entry.address}"))
    names = [site.name] if site.house else [site.name, site.address]
    keys = ({word for word in text.tokenize(each) if word[3:] or word.isdecimal()} for each in names)
    return any(key and key <= words for key in keys)


class Sieve:
    """A quick test that no lookalike of some entries fails, which spares reading the names of a whole town."""

    def __init__(self, entries: Collection[Entry]) -> None:
        self.numbers = {number for entry in entries for number in entry.numbers}
        self.houses = {entry.house for entry in entries if entry.house}
        self.words = {word for entry in entries for word in entry.spelt.words}
        self.joined_names = " ".join("".join(entry.spelt.words) for entry in entries)

    def may_resemble(self, name_key: str, phones: str, house: str) -> bool:
        if not self.numbers.isdisjoint(phones.splitlines()) or not name_key.isascii():
            return True
        if house in self.houses:
            return True
        return bool(name_key) and self._shares_a_word(name_key)

    def _shares_a_word(self, name_key: str) -> bool:
        is_within = any(word in self.joined_names for word in name_key.split())
        return is_within or any(word in name_key for word in self.words)
