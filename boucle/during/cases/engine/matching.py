"""The one tolerant comparison of names, for relatives' searches, the shelter's desk and possible duplicates."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise

from rapidfuzz.distance import OSA

from boucle.foundation.core import text

# Not `core.honorifics`: name keys are stored, so this list cannot change without a migration.
TITLES = frozenset({"famille", "family", "m", "mr", "mrs", "mme", "mlle", "monsieur", "madame", "et"})
MIN_PHONE_DIGITS = 6
PHONE_END = 9  # digits that "06…" and "+33 6…" share
MIN_MISSPELT_LETTERS = 5
STROKED_LETTERS = str.maketrans("łøđı", "lodi")  # Unicode does not split these into a letter and an accent


def list_words(value: str) -> list[str]:
    words = re.findall(r"\w+", text.fold(value).translate(STROKED_LETTERS))
    return [word for word in words if word not in TITLES] or words


@dataclass(frozen=True)
class Name:
    written: str

    @cached_property
    def words(self) -> list[str]:
        return list_words(self.written)

    @cached_property
    def spellings(self) -> frozenset[str]:
        """Its words, and each two that may be written as one: "N'Diaye" and "Le Goff"."""
        return frozenset([*self.words, *map("".join, pairwise(self.words))])

    def is_within(self, other: "Name") -> bool:
        """Return whether the other name has every word of this one, as "Léa Roux" has those of "Famille Roux"."""
        joined = {word for pair in pairwise(self.words) if "".join(pair) in other.spellings for word in pair}
        return bool(self.words) and all(word in other.spellings or word in joined for word in self.words)

    def is_same(self, other: "Name") -> bool:
        return self.is_within(other) and other.is_within(self)


class Query:
    """What somebody types to find a person: part of a name, an address, or the end of a phone number."""

    def __init__(self, typed: str) -> None:
        self.words = list_words(typed)
        digits = re.sub(r"\D", "", typed).lstrip("0")[-PHONE_END:]
        self.digits = digits if len(digits) >= MIN_PHONE_DIGITS else ""
        self.numbers = {word for word in self.words if word.isdecimal()}
        self.letters = [word for word in self.words if not word.isdecimal()]

    def may_be_in(self, street: str) -> bool:
        joined = "".join(text.tokenize(street))
        return all(
            word in joined or word in ("bis", "ter") or not word.isalpha() or not word[1:] for word in self.letters
        )

    def finds(self, name: str, address: str, phones: str) -> bool:
        if self.digits and self.digits in re.sub(r"[^\d\n]", "", phones):
            return True
        if not self.words or not all(number in address or number in name for number in self.numbers):
            return False  # most of a town's addresses stop here
        own_words = list_words(name) if name else []
        address_words = text.tokenize(address)
        if not self.numbers <= {word.rstrip("abcdeirst") for word in (*own_words, *address_words)}:  # "5bis" is at 5
            return False
        joined = f"{''.join(own_words)} {''.join(address_words)}"
        return all(word in joined or _is_misspelt(word, own_words) for word in self.letters)


def count_hits(queries: Sequence[Query], name: str, aliases: str, address: str, phones: str) -> int:
    """Score a case against the fields of a form. `crisis/matching.js` does the same on a device that is offline.

    A field that says more than the case's name, as "Marie Ducasse" does of "Mme Ducasse", counts for half.
    """
    own_words = set(list_words(name))
    found = sum(query.finds(f"{name} {aliases}", address, phones) for query in queries)
    return 2 * found + any(own_words and own_words <= set(query.words) for query in queries)


def _is_misspelt(word: str, candidates: list[str]) -> bool:
    return len(word) >= MIN_MISSPELT_LETTERS and any(
        OSA.distance(word, each, score_cutoff=1) <= 1 for each in candidates
    )


def build_name_key(name: str) -> str:
    """Return a comparison key that ignores case, accents, titles and word order (“Mme Léa MARTIN”, “martin lea”)."""
    words = re.findall(r"\w+", text.fold(name))
    return " ".join(sorted([word for word in words if word not in TITLES] or words)) or name
