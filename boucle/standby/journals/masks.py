"""Combine what two sides masked in one text. A redaction is final, so it is never a conflict to choose from."""

from itertools import groupby

from boucle.foundation.personal_data.engine import MASK
from boucle.standby.journals.changes import Row


def combine(old: Row, site: Row, laptop: Row) -> dict[str, str]:
    """Return the text of each column in which the site masked words, and the laptop at most masked others."""
    masked = (
        name for name, value in site.items() if isinstance(value, str) and MASK in value and value != old.get(name)
    )
    texts = {name: _combine_texts(old.get(name), site[name], laptop.get(name)) for name in masked}
    return {name: text for name, text in texts.items() if text is not None}


def _combine_texts(original: object, first: str, second: object) -> str | None:
    if not (isinstance(original, str) and isinstance(second, str)):
        return None
    kept_by_first = _find_kept(original, first)
    kept_by_second = _find_kept(original, second)
    if kept_by_first is None or kept_by_second is None:
        return None
    kept = kept_by_first & kept_by_second
    runs = groupby(range(len(original)), key=kept.__contains__)
    return "".join("".join(original[at] for at in run) if is_kept else MASK for is_kept, run in runs)


def _find_kept(original: str, text: str) -> set[int] | None:
    """Return the positions of `original` that `text` still shows, or None if it differs by more than masks."""
    first, *others = text.split(MASK)
    if not others:
        return set(range(len(original))) if text == original else None
    *middle, last = others
    end = len(original) - len(last)
    if not (original.startswith(first) and original.endswith(last) and len(first) < end):
        return None
    kept = {*range(len(first)), *range(end, len(original))}
    position = len(first)
    for piece in middle:
        start = original.find(piece, position + 1, end - 1)
        if start < 0:
            return None
        position = start + len(piece)
        kept.update(range(start, position))
    return kept
