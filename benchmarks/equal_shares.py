"""Benchmark equal shares with completion: 10,000 voters and 200 projects, with uniform then skewed preferences.

python -m benchmarks.equal_shares

The baseline is what any count must do: for each raise of the shares, one numpy sum of every project's supporters'
budgets. Loading the ballots into arrays is timed separately.
"""

import time
from collections.abc import Callable
from functools import partial
from typing import Any

import numpy as np

from boucle.together.consultations.engine import allocation, equal_shares, payments

VOTERS, PROJECTS, BUDGET = 10_000, 200, 1_000_000
MEAN_APPROVALS = 10  # per voter, roughly
MAX_SECONDS = 2.0
MIN_RATIO = 1 / 60
SEED = 20260101


def main() -> None:
    worst = 0.0
    for town, skew in (("tastes alike", 0.0), ("a few favourites", 1.0)):
        costs, ballots = _generate_election(skew)
        load_seconds, problem = _time_best(partial(allocation.problem, costs, ballots, BUDGET))
        print(f"{town}: {problem.given.nnz} approvals read in {load_seconds:.2f} s")
        for satisfaction in equal_shares.SATISFACTIONS:
            seconds, result = _time_best(partial(equal_shares.allocate, problem, satisfaction=satisfaction, step=1))
            raises = _count_raises(problem, satisfaction)
            baseline, _ = _time_best(partial(_run_baseline, problem, raises))
            line = f"  by {satisfaction}: {len(result.winners)} winners, {result.spent} spent, {raises} counts"
            print(f"{line}, {seconds:.2f} s; limit {baseline:.3f} s, ratio 1/{seconds / baseline:.0f}")
            worst = max(worst, seconds)
            if baseline / seconds < MIN_RATIO:
                raise SystemExit(f"the ratio is under 1/{1 / MIN_RATIO:.0f}")
    print(f"slowest {worst:.2f} s, bound {MAX_SECONDS:.0f} s")
    if worst > MAX_SECONDS:
        raise SystemExit(f"slower than {MAX_SECONDS:.0f} s")


def _generate_election(skew: float) -> tuple[dict[str, int], list[dict[str, int]]]:
    """Costs range from hundreds to hundreds of thousands; the n-th project's popularity is 1 / n ** skew."""
    rng = np.random.default_rng(SEED)
    popularity = -skew * np.log(np.arange(1, PROJECTS + 1))
    ranked = np.argsort(-(popularity + rng.gumbel(size=(VOTERS, PROJECTS))), axis=1)
    choices = 1 + rng.poisson(MEAN_APPROVALS, VOTERS)
    ballots = [dict.fromkeys(map(str, row[:number]), 1) for row, number in zip(ranked, choices, strict=True)]
    costs = rng.lognormal(10, 0.8, PROJECTS) // 100 * 100 + 500
    return {str(at): int(cost) for at, cost in enumerate(costs)}, ballots


def _count_raises(problem: allocation.Problem, satisfaction: str) -> int:
    """Infer the number of counts from each voter's final share."""
    purse = equal_shares.raise_shares(payments.SharesProblem(problem, satisfaction), 1)
    share = (purse.left.sum() + purse.spent) / VOTERS
    return round(share - BUDGET / VOTERS) + 2


def _run_baseline(problem: allocation.Problem, times: int) -> None:
    left = np.ones(VOTERS)
    supporters = np.split(problem.given.indices, problem.given.indptr[1:-1])
    for _ in range(times):
        for who in supporters:
            left[who].sum()


def _time_best(run: Callable[[], Any]) -> tuple[float, Any]:
    """Return the seconds of the fastest of three runs, and the result."""
    times = []
    for _ in range(3):
        started = time.perf_counter()
        result = run()
        times.append(time.perf_counter() - started)
    return min(times), result


if __name__ == "__main__":
    main()
