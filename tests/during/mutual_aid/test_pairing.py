"""Pairing is near optimal, respects capacity, and favours those who have waited."""

import numpy as np
import pytest
from scipy.optimize import linear_sum_assignment

from boucle.during.mutual_aid.engine import pairing


def make(count: int, helpers: int, seed: int) -> tuple[pairing.Needs, pairing.Offers]:
    chance = np.random.default_rng(seed)

    def places(number: int) -> tuple[np.ndarray, np.ndarray]:
        return chance.normal(45.75, 0.03, number), chance.normal(4.85, 0.04, number)

    needs = pairing.Needs(
        *places(count),
        1 << chance.integers(0, 3, count),
        chance.integers(1, 16, count),
        chance.integers(0, 3, count),
        chance.integers(0, 9, count),
    )
    offers = pairing.Offers(
        *places(helpers),
        chance.integers(1, 8, helpers),
        chance.integers(1, 16, helpers),
        chance.integers(0, 4, helpers),
        chance.choice([1, 5, 15], helpers),
        np.ones(helpers, dtype=int),
        np.zeros(helpers, dtype=int),
        chance.integers(0, 4, helpers),
    )
    return needs, offers


@pytest.mark.parametrize(("count", "helpers"), [(150, 150), (200, 60), (60, 200)])
def test_the_pairs_cost_at_most_one_per_cent_more_than_the_best(count: int, helpers: int) -> None:
    needs, offers = make(count, helpers, seed=count)
    pairs = pairing.match_all(needs, offers, nearest=helpers)
    leaving = pairing.UNMET_COST + pairing.UNMET_COST_PER_DAY * needs.waited
    need, offer = np.divmod(np.arange(count * helpers), helpers)
    costs = pairing.compute_costs(needs, offers, need, offer).reshape(count, helpers)
    costs = np.minimum(costs, 1e6)
    whole = np.hstack((costs, np.repeat(leaving[:, None], count, axis=1)))
    rows, columns = linear_sum_assignment(whole)
    left = np.setdiff1d(np.arange(count), pairs.need)
    ours = pairs.cost.sum() + leaving[left].sum()
    assert whole[rows, columns].sum() <= ours + 1e-6 <= whole[rows, columns].sum() * 1.01
    assert len(set(pairs.offer.tolist())) == len(pairs.offer) == len(set(pairs.need.tolist()))


def test_whoever_was_never_asked_and_whoever_waits_come_first() -> None:
    one = np.ones(1, dtype=int)
    needs = pairing.Needs(
        np.array([45.7, 45.7]), np.array([4.8, 4.8]), one.repeat(2), one.repeat(2), one * 0, np.array([0, 9])
    )
    needs = needs._replace(trust=np.zeros(2, dtype=int))
    offers = pairing.Offers(
        np.array([45.7, 45.7]), np.array([4.8, 4.8]), *(one.repeat(2) for _ in range(3)), one.repeat(2) * 5,
        one.repeat(2), one.repeat(2) * 0, np.array([3, 0]),
    )  # fmt: skip
    best = pairing.rank_offers(pairing.Needs(*(column[:1] for column in needs)), offers)
    assert best.offer.tolist() == [1, 0]
    alone = pairing.Offers(*(column[:1] for column in offers))
    assert pairing.match_all(needs, alone).need.tolist() == [1]
    nobody = pairing.Offers(*(column[:0] for column in offers))
    assert len(pairing.match_all(needs, nobody).need) == 0 == len(pairing.rank_offers(needs, nobody).offer)
