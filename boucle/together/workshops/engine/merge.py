"""Merge two people's simultaneous edits of one text."""


def merge_text(base: str, current: str, edited: str, separator: str = "\n") -> str:
    """Merge `current` and `edited` line by line. Both are edits of `base`.

    If both changed the same line, both versions of the line are kept.
    """
    if current == base:
        return edited
    before = base.split(separator)
    after = edited.split(separator)
    kept = [line for line in current.split(separator) if line in after or line not in before]
    added = [line for line in after if line not in before and line not in kept]
    return separator.join([*kept, *added] if current else added).strip()
