"""Median of a histogram of integers."""

from collections.abc import Mapping


def compute_histogram_median(counts: Mapping[int, int]) -> float | None:
    total = sum(counts.values())
    if not total:
        return None
    low, high = (total - 1) // 2, total // 2
    return (_get_value_at_rank(counts, low) + _get_value_at_rank(counts, high)) / 2


def _get_value_at_rank(counts: Mapping[int, int], rank: int) -> int:
    """Return the value at a 0-based rank of the sorted histogram."""
    passed = 0
    for value in sorted(counts):
        passed += counts[value]
        if passed > rank:
            return value
    raise IndexError(rank)
