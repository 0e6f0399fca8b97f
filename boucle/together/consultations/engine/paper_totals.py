"""Invent ballots from per-option totals, so that paper totals can be counted together with real ballots."""

import heapq
from collections.abc import Mapping


def split_totals(totals: Mapping[int, int], ballots: int, weights: Mapping[int, int]) -> list[dict[int, int]]:
    """Invent a number of ballots (`ballots`) whose votes add up to `totals`. The votes are spread evenly.

    `weights` gives the weight of one vote for each option: the option's cost on a knapsack ballot, and otherwise 1.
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
