"""Median of a histogram of integers."""

from collections.abc import Mapping


def compute_histogram_median(counts: Mapping[int, int]) -> float | None:
    """Return the median, or None if there are no values. `counts` maps each value to its frequency."""
    total = sum(counts.values())
    if not total:
        return None
    low, high = (total - 1) // 2, total // 2
    return (_get_value_at_rank(counts, low) + _get_value_at_rank(counts, high)) / 2


def _get_value_at_rank(counts: Mapping[int, int], rank: int) -> int:
    """Return the value at a 0-based rank of the sorted histogram."""
    cumulative = 0
    for value in sorted(counts):
        cumulative += counts[value]
        if cumulative > rank:
            return value
    raise IndexError(rank)
