"""Method of Equal Shares: each voter gets an equal share of the budget, and supporters jointly pay for projects.

Source: Peters, Pierczyński, Skowron, Proportional Participatory Budgeting with Additive Utilities, NeurIPS 2021.

A project is affordable at `rho` if its supporters cover its cost, each paying min(balance, rho × utility). The
affordable project with the lowest rho is funded, until none is left. Utility is the ballot's points (`satisfaction`
`number`) or points × cost (`cost`). Negative points count as zero.

Completion: (1) Shares are raised by `step` and the count is rerun, until no project fits the remainder or the budget is
exceeded, in which case the previous count stands. `step` is in whole currency units per voter; 1 is *add1*. It defaults
to 1% of the initial share, at least 1. Shares never exceed ten times the initial one. (2) The remainder goes to the
most voted projects that fit (city greedy).

Ties: two rho equal to nine significant digits are tied, and the order of `allocation` decides. Payments are floating
point, with a relative tolerance of 1e-9.
"""

from collections.abc import Iterator

from boucle.together.consultations.engine import allocation, payments

SATISFACTIONS = (payments.COST, payments.NUMBER)
MAX_SHARE_FACTOR = 10  # times the initial share


def allocate(
    asked: allocation.Problem,
    *,
    satisfaction: str = payments.COST,
    step: int | None = None,
    completes: bool = True,
    fills: bool = True,
) -> allocation.Allocation:
    """Allocate the budget by the Method of Equal Shares. The module docstring explains `step` and completion.

    If `completes` is false, the remainder stays unspent. If `fills` is false, the initial share is rounded down to a
    multiple of `step` and there is no final greedy pass.
    """
    if satisfaction not in SATISFACTIONS:
        raise ValueError(f"no such satisfaction: {satisfaction}")
    if step is not None and step < 1:
        raise ValueError("a step is at least one unit of money")
    count = payments.SharesProblem(asked, satisfaction)
    first = _compute_initial_share(asked) if fills or step is None else _compute_initial_share(asked) // step * step
    state = (
        raise_shares(count, step, first)
        if completes
        else payments.simulate_payments(count, _compute_initial_share(asked))
    )
    funded = {
        payment.at: _explain_funded(asked, payment, before) for payment, before in _with_remaining_budget(asked, state)
    }
    if completes and fills:
        return allocation.build_allocation(
            asked, allocation.fund_in_order(asked, funded, asked.budget - state.spent, code=allocation.COMPLETED)
        )
    return allocation.build_allocation(asked, {**funded, **_explain_unfunded(count, state)})


def _compute_initial_share(asked: allocation.Problem) -> float:
    voters = asked.given.shape[0]
    return asked.budget / voters if voters else 0.0


def raise_shares(
    count: payments.SharesProblem, step: int | None = None, first: float | None = None
) -> payments.CountState:
    """Rerun the count with a growing share per voter, and return the last result within the budget.

    The share starts at `first` (by default budget / voters) and grows by `step` (by default 1% of `first`).
    """
    first = _compute_initial_share(count.asked) if first is None else first
    step = step or max(1, -int(-first // 100))
    certain = payments.FundedPrefix(count)
    best = payments.simulate_payments(count, first, certain)
    raises = 0
    while _can_fund_more(count, best) and first + (raises + 1) * step <= MAX_SHARE_FACTOR * first:
        raises += 1
        state = payments.simulate_payments(count, first + raises * step, certain)
        if state.spent > count.asked.budget:
            break
        best = state
    return best


def _can_fund_more(count: payments.SharesProblem, state: payments.CountState) -> bool:
    left = count.asked.budget - state.spent
    excluded = state.blocked.union(payment.at for payment in state.payments)
    return any(index not in excluded and count.asked.costs[index] <= left for index in count.supporters)


def _with_remaining_budget(
    asked: allocation.Problem, state: payments.CountState
) -> Iterator[tuple[payments.Payment, int]]:
    left = asked.budget
    for payment in state.payments:
        yield payment, left
        left -= asked.costs[payment.at]


def _explain_funded(asked: allocation.Problem, payment: payments.Payment, left: int) -> allocation.Reason:
    return asked.build_reason(
        payment.at,
        allocation.FUNDED,
        left_before=left,
        supporters=len(payment.paid),
        paid_most=float(payment.paid.max(initial=0)),
    )


def _explain_unfunded(count: payments.SharesProblem, state: payments.CountState) -> dict[int, allocation.Reason]:
    problem = count.asked
    funded = {payment.at for payment in state.payments}
    reasons = {}
    for index in problem.order:
        if index in funded:
            continue
        exclusion = allocation.find_exclusion(problem, index)
        if exclusion is None and (rivals := problem.conflicts[index] & funded):
            first = next(payment.at for payment in state.payments if payment.at in rivals)
            exclusion = problem.build_reason(index, allocation.INCOMPATIBLE, because=problem.ids[first])
        reasons[index] = exclusion or _explain_shortfall(count, state, index)
    return reasons


def _explain_shortfall(count: payments.SharesProblem, state: payments.CountState, index: int) -> allocation.Reason:
    balance = float(state.left[count.supporters[index].who].sum())
    return count.asked.build_reason(
        index, allocation.SHORT, left_before=count.asked.budget - state.spent, supporters_have=balance
    )
