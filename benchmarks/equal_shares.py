"""Benchmark equal shares with completion: 10,000 voters and 200 projects, with uniform then skewed preferences.

python -m benchmarks.equal_shares

The baseline is what any count must do: for each raise of the shares, one numpy sum of every project's supporters'
budgets.
"""

from functools import partial

import numpy as np

from benchmarks import figures
from boucle.together.consultations.engine import allocation, equal_shares, payments

VOTERS, PROJECTS, BUDGET = 10_000, 200, 1_000_000
MEAN_APPROVALS = 10  # per voter, roughly
MAX_SECONDS = 2.0
MAX_RATIO = 60
REPEATS = 3
SEED = 20260101


def main() -> None:
    times = []
    for skew in (0.0, 1.0):
        problem = allocation.problem(*_generate_election(skew), BUDGET)
        for satisfaction in equal_shares.SATISFACTIONS:
            ours = partial(equal_shares.allocate, problem, satisfaction=satisfaction, step=1)
            sums = partial(_run_baseline, problem, _count_raises(problem, satisfaction))
            times.append([figures.time_call(work, REPEATS)[0] for work in (ours, sums)])
    figures.report("slowest count", max(times)[0], "s", at_most=MAX_SECONDS)
    seconds, baseline = max(times, key=lambda pair: pair[0] / pair[1])
    figures.report("count with the worst ratio", seconds, "s", baseline=baseline, at_most=MAX_RATIO, relative=True)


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


if __name__ == "__main__":
    figures.run(main)
