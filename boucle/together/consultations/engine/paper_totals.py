"""Split per-option totals over a known number of ballots, so that they can join a count made of ballots."""

import heapq
from collections.abc import Mapping


def split_totals(totals: Mapping[int, int], ballots: int, weights: Mapping[int, int]) -> list[dict[int, int]]:
    """Return ballots whose votes add up to `totals`, as evenly loaded as possible.

    `weights` is what one vote for an option uses of a ballot's allowance: its cost, or 1.
    """
    result: list[dict[int, int]] = [{} for _ in range(ballots)]
    loads = [0] * ballots
    for option in sorted(totals, key=lambda each: (-weights[each], each)):
        share, rest = divmod(totals[option], ballots)
        lightest = set(heapq.nsmallest(rest, range(ballots), key=lambda index: (loads[index], len(result[index]))))
        for index, ballot in enumerate(result):
            if votes := share + (index in lightest):
                ballot[option] = votes
                loads[index] += votes * weights[option]
    return result
