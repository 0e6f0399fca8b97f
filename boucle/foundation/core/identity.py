"""Decide whether two sets of contact details belong to the same person."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from boucle.foundation.core import honorifics, phones
from boucle.foundation.core.text import fold, tokenize

JOB_TITLE = re.compile(
    r",|\b(maire|mairie|bourgmestre|adjoint|echevin|secretari?a[ti]|responsable|referent|coordi|direct|service|chef)"
)
MAILBOX_ONLY = 1  # score when only the email address matches


@dataclass(frozen=True)
class Identity:
    name: str
    phone: str
    email: str
    country: str

    @cached_property
    def tokens(self) -> list[str]:
        return tokenize(self.name)

    @cached_property
    def words(self) -> list[str]:
        words = self.tokens
        return words[1:] if words[1:] and words[0] in honorifics.INDIVIDUAL else words

    @cached_property
    def numbers(self) -> set[str]:
        return set(phones.list_numbers(self.phone, self.country))

    @cached_property
    def mobiles(self) -> set[str]:
        return set(filter(phones.is_mobile, self.numbers))

    @cached_property
    def keys(self) -> set[str]:
        """Return keys for finding candidates quickly. Two identities can match only if they have a key in common."""
        letters = "".join(sorted("".join(self.words)))
        return {letters, self.email.casefold(), *phones.list_index_keys([self.phone])} - {""}

    @property
    def is_job_title(self) -> bool:
        """Return whether the name may be a job title or a nickname. Such a name cannot identify a person."""
        return len(self.words) < 2 or bool(JOB_TITLE.search(fold(self.name)))

    def has_other_email(self, other: "Identity") -> bool:
        return bool(self.email and other.email) and self.email.casefold() != other.email.casefold()

    def has_other_mobile(self, other: "Identity") -> bool:
        return bool(self.mobiles and other.mobiles) and not self.mobiles & other.mobiles


def score_match(one: Identity, other: Identity) -> int:
    """Return 0 for two different people, and otherwise a score that grows with the evidence.

    A shared email address or phone is not enough if the names conflict, because colleagues may share one. Treat two
    people with the same name as different if both their email addresses and their mobile numbers differ.
    """
    if not one.keys & other.keys:
        return 0
    has_same_email = bool(one.email) and one.email.casefold() == other.email.casefold()
    if not are_names_compatible(one, other):
        may_be_one = one.is_job_title or other.is_job_title or one.words[0] == other.words[0]
        return MAILBOX_ONLY if has_same_email and may_be_one and not one.has_other_mobile(other) else 0
    has_same_name = _is_same_name(one.words, other.words)
    has_same_phone = bool(one.numbers & other.numbers if has_same_name else one.mobiles & other.mobiles)
    if not (has_same_email or has_same_phone):
        is_namesake = one.has_other_mobile(other) and (one.has_other_email(other) or len(one.words) < 2)
        return 3 if has_same_name and not is_namesake else 0
    return 4 * has_same_email + 3 * has_same_name + 2 * has_same_phone


def pair(left: Sequence[Identity], right: Sequence[Identity]) -> dict[int, int]:
    """Map each index of `left` to the index of the same person in `right`. Ambiguous matches are left out."""
    scores = {(i, j): score for i, a in enumerate(left) for j, b in enumerate(right) if (score := score_match(a, b))}
    pairs: dict[int, int] = {}
    for (i, j), score in sorted(scores.items(), key=lambda item: -item[1]):
        rivals = [(a, b) for (a, b), each in scores.items() if (a == i) != (b == j) and each >= score]
        is_contested = any(a not in pairs and b not in pairs.values() for a, b in rivals)
        if not is_contested and i not in pairs and j not in pairs.values():
            pairs[i] = j
    return pairs


def _is_same_name(one: list[str], other: list[str]) -> bool:
    """Compare in any word order and without spaces, so that “LEGOFF Hélène” is “Hélène Le Goff”."""
    rotations = {"".join(one[at:] + one[:at]) for at in range(len(one))}
    return "".join(other) in rotations or (bool(one) and sorted(one) == sorted(other))


def are_names_compatible(one: Identity, other: Identity) -> bool:
    """Return whether two names may belong to one person. Either may be empty or abbreviated, as in “H. Le Goff”."""
    titles = {word for each in (one, other) for word in each.tokens[:1]}
    if titles & honorifics.MALE and titles & honorifics.FEMALE:
        return False
    return _is_same_name(one.words, other.words) or any(
        all(word in full or any(each[0] == word for each in full) for word in short)
        for short, full in ((one.words, other.words), (other.words, one.words))
    )
