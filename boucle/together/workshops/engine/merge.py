"""Merge two people's simultaneous edits of one text."""


def merge_text(base: str, current: str, edited: str, separator: str = "\n") -> str:
    """Apply the change from `base` to `edited` to `current`. A line that both changed is kept in both versions."""
    if current == base:
        return edited
    before, after = base.split(separator), edited.split(separator)
    kept = [line for line in current.split(separator) if line in after or line not in before]
    added = [line for line in after if line not in before and line not in kept]
    return separator.join([*kept, *added] if current else added).strip()
