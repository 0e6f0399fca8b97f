"""How many people are counted twice, if every unanswered "same people?" has the answer yes."""

from collections import defaultdict
from collections.abc import Callable, Sequence
from typing import NamedTuple


class Entry(NamedTuple):
    id: int
    similar_to: int | None
    is_site: bool
    safe: int
    evacuated: int


def count_overlap(entries: Sequence[Entry], count: Callable[[Entry], int]) -> int:
    return sum(sum(map(count, group)) - count_once(group, count) for group in group_lookalikes(entries))


def count_once(group: Sequence[Entry], count: Callable[[Entry], int]) -> int:
    """Copies of a household are its largest. Households that come from a site are different parts of it."""
    sites = [count(entry) for entry in group if entry.is_site]
    others = [count(entry) for entry in group if not entry.is_site]
    return max(*sites, sum(others)) if sites else max(others)


def group_lookalikes(entries: Sequence[Entry]) -> list[list[Entry]]:
    """Group the entries whose questions lead to the same one."""
    targets = {entry.id: entry.similar_to for entry in entries}
    groups = defaultdict(list)
    for entry in entries:
        path = [entry.id]
        while (target := targets[path[-1]]) in targets and target not in path:
            path.append(target)
        last = min(path[path.index(target) :]) if target in path else path[-1]  # two entries may name each other
        groups[last].append(entry)
    return list(groups.values())
