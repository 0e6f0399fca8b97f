"""The hash chain of a contribution's history (Haber and Stornetta, 1991).

Each transition's SHA-256 hash covers the transition and the previous hash.
"""

import hashlib
import json
from collections.abc import Iterable, Sequence
from datetime import UTC, datetime
from typing import NamedTuple

from boucle.foundation.personal_data.engine import MASK


class ChainEntry(NamedTuple):
    contribution: str  # uid
    number: int
    verb: str
    source: str
    target: str
    role: str
    actor: int | None
    at: datetime
    reason: str
    note: str
    changed: Sequence[str]


def compute_hash(entry: ChainEntry, previous_hash: str) -> str:
    at = entry.at.astimezone(UTC).isoformat(timespec="microseconds")
    payload = [*entry[:7], at, entry.reason, entry.note, list(entry.changed), previous_hash]
    return hashlib.sha256(json.dumps(payload, ensure_ascii=False, separators=(",", ":")).encode()).hexdigest()


def find_chain_break(entries: Iterable[tuple[ChainEntry, str, str]]) -> int | None:
    """Return the number of the first invalid entry, or None. Pass `(entry, previous_hash, hash)` tuples in order."""
    expected_previous = ""
    expected_number = 1
    for entry, previous_hash, hash_ in entries:
        if (
            entry.number != expected_number
            or previous_hash != expected_previous
            # A masked note no longer matches its hash, so only its place in the chain is checked.
            or (compute_hash(entry, previous_hash) != hash_ and MASK not in entry.note)
        ):
            return expected_number
        expected_previous = hash_
        expected_number = entry.number + 1
    return None
