"""The tolerant search of a name, an address or a number, for relatives, dispatchers and the shelter's desk."""

import re
from collections.abc import Iterable, Sequence

from rapidfuzz.distance import OSA

from boucle.foundation.core import person_names, text
from boucle.foundation.core.person_names import Name

MIN_PHONE_DIGITS = 6
PHONE_END = 9  # digits that "06…" and "+33 6…" share
MIN_MISSPELT_LETTERS = 5


class Query:
    """What somebody types to find a person: part of a name, an address, or the end of a phone number."""

    def __init__(self, typed: str) -> None:
        self.words = Name(typed).words
        digits = re.sub(r"\D", "", typed).lstrip("0")[-PHONE_END:]
        self.digits = digits if len(digits) >= MIN_PHONE_DIGITS else ""
        self.numbers = {word for word in self.words if word.isdecimal()}
        self.letters = [word for word in self.words if not word.isdecimal()]

    def may_be_in(self, street: str) -> bool:
        joined = "".join(text.tokenize(street))
        return all(
            word in joined or word in ("bis", "ter") or not word.isalpha() or not word[1:] for word in self.letters
        )

    def is_named_in(self, message: str) -> bool:
        """One of its names is enough: a caller may know "madame Daphné", and a relative ask for "Odile Daphné"."""
        wanted = [word for word in self.letters if word[1:] and word not in person_names.PARTICLES]
        written = Name(message).spellings
        if self.numbers:
            return written >= {*wanted, *self.numbers} or self.finds("", "", message)
        return any(word in written or _is_misspelt(word, written) for word in wanted)

    def finds(self, name: str, address: str, phones: str) -> bool:
        if self.digits and self.digits in re.sub(r"[^\d\n]", "", phones):
            return True
        if not self.words or not all(number in address or number in name for number in self.numbers):
            return False  # most of a town's addresses stop here
        own_words = Name(name).words if name else []
        address_words = text.tokenize(address)
        if not self.numbers <= {word.rstrip("abcdeirst") for word in (*own_words, *address_words)}:  # "5bis" is at 5
            return False
        joined = f"{''.join(own_words)} {''.join(address_words)}"
        return all(word in joined or _is_misspelt(word, own_words) for word in self.letters)


def count_hits(queries: Sequence[Query], name: str, aliases: str, address: str, phones: str) -> int:
    """Score a case against the fields of a form. `crisis/matching.js` does the same on a device that is offline.

    A field that says more than the case's name, as "Marie Ducasse" does of "Mme Ducasse", counts for half.
    """
    own_words = set(Name(name).words)
    found = sum(query.finds(f"{name} {aliases}", address, phones) for query in queries)
    return 2 * found + any(own_words and own_words <= set(query.words) for query in queries)


def _is_misspelt(word: str, candidates: Iterable[str]) -> bool:
    return len(word) >= MIN_MISSPELT_LETTERS and any(
        OSA.distance(word, each, score_cutoff=1) <= 1 for each in candidates
    )
