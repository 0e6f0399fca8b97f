"""Pseudonyms for anonymous participants: hashed rather than sequential, and stable within a consultation."""

import hashlib
from collections.abc import Iterable, Mapping

MAX_PSEUDONYM = 999


def assign_pseudonyms(salt: str, participants: Iterable[str]) -> Mapping[str, int]:
    """Give each participant a number from 1 to 999. Pass the participants in the order in which they first spoke.

    The number is a hash, so it does not reveal that order. If two participants get the same number, the later one takes
    the next free number. With more than 999 participants, numbers continue upwards.
    """
    assigned: dict[str, int] = {}
    taken: set[int] = set()
    for participant in dict.fromkeys(participants):
        number = _hash_to_number(salt, participant)
        while number in taken:
            number = number % MAX_PSEUDONYM + 1 if len(taken) < MAX_PSEUDONYM else number + 1
        taken.add(number)
        assigned[participant] = number
    return assigned


def _hash_to_number(salt: str, participant: str) -> int:
    return int.from_bytes(hashlib.sha256(f"{salt}:{participant}".encode()).digest()[:8], "big") % MAX_PSEUDONYM + 1
