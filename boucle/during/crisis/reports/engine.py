"""Merge concurrent edits of a situation report, work out who wrote a text, and rank the numbers that changed."""

import hashlib
from collections.abc import Mapping, Sequence
from difflib import SequenceMatcher

MIN_UNCHANGED_SHARE = 0.5  # if more of the text than this is unchanged, the edit does not change the author


def hash_text(text: str) -> str:
    return hashlib.blake2b(text.encode(), digest_size=8).hexdigest()


def merge_edit(base: str, submitted: str, current: str) -> tuple[str, bool]:
    """Merge an edit with a concurrent edit, and return (merged text, whether the two conflicted).

    `base` is the hash of the text from which `submitted` was edited. `current` is the text now stored.
    """
    if submitted == current or hash_text(current) == base:
        return submitted, False
    if hash_text(submitted) == base:  # not edited
        return current, False
    return _merge_lines(current, submitted), True


def _merge_lines(first: str, second: str) -> str:
    old = first.split("\n")
    new = second.split("\n")
    lines: list[str] = []
    for tag, old_from, old_to, new_from, new_to in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        lines += old[old_from:old_to]
        if tag != "equal":
            lines += new[new_from:new_to]
    return "\n".join(lines)


def is_correction(before: str, after: str) -> bool:
    """Return whether `after` is a light edit of `before`: at least half of its words are unchanged."""
    old = before.split()
    new = after.split()
    unchanged = sum(block.size for block in SequenceMatcher(None, old, new, autojunk=False).get_matching_blocks())
    return bool(new) and unchanged >= MIN_UNCHANGED_SHARE * len(new)


def find_main_author(texts: Sequence[tuple[int, str]], default: int) -> int:
    word_counts: dict[int, int] = {}
    for author, text in texts:
        word_counts[author] = word_counts.get(author, 0) + len(text.split())
    highest = max(word_counts.values(), default=0)
    return next((author for author, count in word_counts.items() if count == highest), default) if highest else default


def rank_changes(before: Mapping[str, float], now: Mapping[str, float]) -> list[str]:
    """Return the names of the figures that changed, largest relative change first."""
    changes = {name: abs(value - before[name]) / max(before[name], 1) for name, value in now.items() if name in before}
    return sorted((name for name, change in changes.items() if change), key=lambda name: -changes[name])
