"""Contingency ranking: the costliest single (N-1) and double (N-2) service losses."""

from dataclasses import dataclass
from itertools import combinations
from typing import Any

import numpy as np

from boucle.before.dominos.engine import cases
from boucle.before.dominos.engine.model import Longs, Model


@dataclass(frozen=True)
class Case:
    """A set of services cut together, and the person-hours lost.

    `more` is how much the loss exceeds the sum of the losses from cutting each service alone.
    """

    services: tuple[int, ...]
    person_hours: float
    more: float = 0.0


def single(
    model: Model, horizon: int, *, length: int | None = None, among: Longs | None = None, **how: Any
) -> list[Case]:
    """Rank services by the person-hours lost when each is cut alone (N-1 analysis), costliest first.

    The cut lasts `length` minutes, by default the whole run (`horizon` minutes). `among` limits the services tested.
    `how` takes `workers` or `cluster`.
    """
    rows = np.arange(len(model)) if among is None else among
    costs = cases.compute_costs(model, rows[:, None], length or horizon, horizon, **how)
    order = np.lexsort((rows, -costs))
    return [Case((int(rows[index]),), float(costs[index])) for index in order]


def pairs(model: Model, horizon: int, *, length: int | None = None, among: Longs, **how: Any) -> list[Case]:
    """Rank pairs of services by the person-hours lost when both are cut (N-2 analysis), costliest first."""
    found = single(model, horizon, length=length, among=among, **how)
    alone = {case.services[0]: case.person_hours for case in found}
    both = np.array(list(combinations(sorted(alone), 2)), np.int64).reshape(-1, 2)
    costs = cases.compute_costs(model, both, length or horizon, horizon, **how)
    order = np.lexsort((both[:, 1], both[:, 0], -costs))
    named = [(tuple(both[index].tolist()), float(costs[index])) for index in order]
    return [Case(pair, cost, cost - alone[pair[0]] - alone[pair[1]]) for pair, cost in named]
