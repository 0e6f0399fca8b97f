"""Benchmark mutual aid matching: 100,000 needs against 100,000 offers, then the best offers for one need.

python -m benchmarks.matching [number]
"""

import resource
import sys
import time

import numpy as np
from scipy.sparse import coo_array
from scipy.sparse.csgraph import min_weight_full_bipartite_matching

from benchmarks import figures
from boucle.during.mutual_aid.engine import pairing

MAX_SECONDS, MAX_SINGLE_SECONDS = 10.0, 0.050
MAX_MEMORY_MIB = 1024
MAX_COST_RATIO = 1.01  # relative to the optimum
TOWNS, SEED = 60, 1


def main() -> None:
    number = int(sys.argv[1]) if sys.argv[1:] else 100_000
    needs, offers = _generate_needs_and_offers(number)
    started = time.perf_counter()
    pairing.match_all(needs, offers)
    seconds = time.perf_counter() - started
    single_need = pairing.Needs(*(column[:1] for column in needs))
    started = time.perf_counter()
    pairing.rank_offers(single_need, offers)
    best = time.perf_counter() - started
    memory = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
    ratio = _compute_cost_ratio(*_generate_needs_and_offers(number // 10))
    figures.report(f"{number:,} needs and offers", seconds, "s", at_most=MAX_SECONDS)
    figures.report("memory", memory, "MiB", at_most=MAX_MEMORY_MIB)
    figures.report("cost above the optimum, on a tenth", 100 * (ratio - 1), "%", at_most=100 * (MAX_COST_RATIO - 1))
    figures.report("best offers for one need", 1000 * best, "ms", at_most=1000 * MAX_SINGLE_SECONDS)


def _generate_needs_and_offers(number: int) -> tuple[pairing.Needs, pairing.Offers]:
    """Spread them over towns of very different sizes, in an area thirty kilometres wide."""
    rng = np.random.default_rng(SEED)
    towns, sizes = rng.uniform(0, 0.27, (TOWNS, 2)), rng.pareto(1.2, TOWNS) + 0.2

    def place() -> tuple[np.ndarray, np.ndarray]:
        points = towns[rng.choice(TOWNS, number, p=sizes / sizes.sum())] + rng.normal(0, 0.012, (number, 2))
        return 45.7 + points[:, 0], 4.8 + points[:, 1]

    needs = pairing.Needs(
        *place(),
        1 << rng.integers(0, 10, number),
        rng.integers(1, 16, number),
        rng.choice([0, 0, 1, 2, 3], number),
        rng.integers(0, 9, number),
    )
    offers = pairing.Offers(
        *place(),
        (1 << rng.integers(0, 10, number)) | (1 << rng.integers(0, 10, number)),
        rng.integers(1, 16, number),
        rng.choice([0, 1, 1, 2, 3], number),
        rng.choice([1, 5, 8, 15], number),
        rng.choice([1, 1, 2], number),
        np.zeros(number, dtype=int),
        rng.integers(0, 4, number),
    )
    return needs, offers


def _compute_cost_ratio(needs: pairing.Needs, offers: pairing.Offers) -> float:
    """Return the cost of our matching over the optimal cost on the same candidate pairs."""
    unmet_costs = pairing.UNMET_COST + pairing.UNMET_COST_PER_DAY * needs.waited
    seats, costs, owner = pairing.expand_to_slots(pairing.list_feasible_pairs(needs, offers), offers, len(unmet_costs))
    rows, places = np.nonzero(np.isfinite(costs))
    everybody = np.arange(len(unmet_costs))
    graph = coo_array(
        (
            np.concatenate((costs[rows, places], unmet_costs)),
            (
                np.concatenate((rows, everybody)),
                np.concatenate((seats[rows, places], len(owner) + everybody)),
            ),
        ),
        shape=(len(unmet_costs), len(owner) + len(unmet_costs)),
    ).tocsr()
    optimal = float(np.asarray(graph[min_weight_full_bipartite_matching(graph)]).sum())
    pairs = pairing.match_all(needs, offers)
    unmatched = np.setdiff1d(everybody, pairs.need)
    return float(pairs.cost.sum() + unmet_costs[unmatched].sum()) / optimal


if __name__ == "__main__":
    figures.run(main)
