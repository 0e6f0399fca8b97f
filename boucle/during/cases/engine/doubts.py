"""How many people are counted twice, if every unanswered "same people?" has the answer yes."""

from collections import defaultdict
from collections.abc import Callable, Sequence
from typing import NamedTuple


class Entry(NamedTuple):
    id: int
    similar_to: int | None
    is_site: bool
    is_grave: bool
    safe: int
    evacuated: int
    people: int = 0


def count_doubtfully_safe(entries: Sequence[Entry]) -> int:
    """Nobody is surely safe while a lookalike is in difficulty. A site's other people are not concerned by that."""
    total = 0
    for group in group_lookalikes(entries):
        is_disputed = any(entry.is_grave for entry in group) and not any(entry.is_site for entry in group)
        sure = 0 if is_disputed else count_once(group, lambda entry: entry.safe)
        total += sum(entry.safe for entry in group) - sure
    return total


def count_evacuated_twice(entries: Sequence[Entry]) -> int:
    once = sum(count_once(group, lambda entry: entry.evacuated) for group in group_lookalikes(entries))
    return sum(entry.evacuated for entry in entries) - once


def count_repeated(group: Sequence[Entry]) -> int:
    """Count the people whom linking these lookalikes would take off the total."""
    return sum(entry.people for entry in group) - count_once(group, lambda entry: entry.people)


def count_once(group: Sequence[Entry], count: Callable[[Entry], int]) -> int:
    """Copies of a household are its largest. Households that come from a site are different parts of it."""
    sites = {entry.id: count(entry) for entry in group if entry.is_site}
    if not sites:
        return max(map(count, group))
    others = [entry for entry in group if not entry.is_site]
    apart = [entry._replace(similar_to=None) if entry.similar_to in sites else entry for entry in others]
    return max(*sites.values(), sum(max(map(count, copies)) for copies in group_lookalikes(apart)))


def group_lookalikes(entries: Sequence[Entry]) -> list[list[Entry]]:
    """Group the entries whose questions lead to the same one, even if only another crisis lists that one."""
    targets = {entry.id: entry.similar_to for entry in entries}
    groups = defaultdict(list)
    for entry in entries:
        path = [entry.id]
        while (target := targets[path[-1]]) in targets and target not in path:
            path.append(target)
        # Two entries may name each other.
        last = min(path[path.index(target) :]) if target in path else target or path[-1]
        groups[last].append(entry)
    return list(groups.values())
