"""Bertsekas's auction algorithm for the assignment problem.

Its result is within a given fraction of the minimum cost. On large sparse problems it is many times faster than an
exact method.
"""

import numpy as np


def solve_assignment(
    slots: np.ndarray, costs: np.ndarray, unassigned_cost: np.ndarray, *, tolerance: float
) -> np.ndarray:
    """Give each row at most one slot and each slot at most one row. Return each row's slot, or -1 if it gets none.

    `slots[i]` lists the slots that row `i` may take, and `costs[i]` the cost of each. Shorter lists are padded with
    infinite costs. `unassigned_cost[i]` is the cost of leaving row `i` without a slot. The total cost may exceed the
    minimum by the fraction `tolerance`.
    """
    prices = np.zeros(int(slots.max()) + 1 if slots.size else 0)
    holder = np.full(len(prices), -1, dtype=np.int64)
    assigned = np.full(len(costs), -1, dtype=np.int64)
    min_cost = np.min(costs, axis=1, initial=np.inf)
    step = tolerance * float(np.mean(np.minimum(min_cost, unassigned_cost)))
    bidding = np.flatnonzero(min_cost < unassigned_cost)
    while len(bidding):
        offered = costs[bidding] + prices[slots[bidding]]
        row = np.arange(len(bidding))
        chosen = offered.argmin(axis=1)
        best = offered[row, chosen]
        offered[row, chosen] = np.inf
        second = np.minimum(offered.min(axis=1), unassigned_cost[bidding])
        stays = best < unassigned_cost[bidding]
        bidders = bidding[stays]
        slot = slots[bidding, chosen][stays]
        bid = prices[slot] + (second - best)[stays] + step
        order = np.lexsort((bid, slot))  # the highest bid for each slot comes last
        is_last = np.append(slot[order][1:] != slot[order][:-1], True)[: len(order)]
        won = order[is_last]
        lost = holder[slot[won]]
        assigned[lost[lost >= 0]] = -1
        holder[slot[won]], assigned[bidders[won]] = bidders[won], slot[won]
        prices[slot[won]] = bid[won]
        bidding = np.concatenate((lost[lost >= 0], np.delete(bidders, won)))
    return assigned
