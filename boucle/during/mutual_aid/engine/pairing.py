"""Match needs (requests for help) with volunteers' offers, for one need or for all at once, by minimising a cost.

The cost of a pair is its distance. It is multiplied by penalties if the two people share no time slot, if the volunteer
already helps others, and if the volunteer was often asked. The cost of leaving a need unmet grows each day.
"""

from typing import NamedTuple

import numpy as np
import scipy

from boucle.during.mutual_aid.engine import auction

KM_PER_DEGREE = 111.2
NEAREST_OFFERS = 16  # number of offers compared for each need
MIN_DISTANCE_KM = 0.3  # shorter distances cost the same
TIME_MISMATCH_FACTOR = 2.0  # cost multiplier when the two people have no time slot in common
PENALTY_PER_REQUEST = 0.1  # for each time the volunteer was asked
UNMET_COST, UNMET_COST_PER_DAY = 40.0, 4.0
JITTER_KM = 0.005
MAX_REACH_KM = 100.0
MAX_SLOTS = 3  # a volunteer gets at most this many proposals at once, whatever their capacity
COST_TOLERANCE = 0.01  # the result may cost this fraction more than the optimum


class Needs(NamedTuple):
    """Arrays with one row per need.

    `theme` and `moments` (time slots) are bitmasks. `trust` is the verification level that the volunteer must have.
    """

    lat: np.ndarray
    lon: np.ndarray
    theme: np.ndarray
    moments: np.ndarray
    trust: np.ndarray
    waited: np.ndarray  # days


class Offers(NamedTuple):
    """Arrays with one row per offer.

    `theme` and `moments` (time slots) are bitmasks. `trust` is the volunteer's verification level. `helped` is the
    number of people whom the volunteer is helping now. `free` is how many more people the volunteer can help.
    """

    lat: np.ndarray
    lon: np.ndarray
    theme: np.ndarray
    moments: np.ndarray
    trust: np.ndarray
    reach: np.ndarray  # kilometres
    free: np.ndarray
    helped: np.ndarray
    asked: np.ndarray  # number of times that the volunteer was asked


class Pairs(NamedTuple):
    """Parallel arrays: for each pair, its row index in `Needs`, its row index in `Offers`, and its cost."""

    need: np.ndarray
    offer: np.ndarray
    cost: np.ndarray


def _project_to_km(lat: np.ndarray, lon: np.ndarray, mean_lat: float) -> np.ndarray:
    """Project coordinates to kilometres on a plane; accurate to 1 % within a few hundred kilometres."""
    return np.column_stack((lon * KM_PER_DEGREE * np.cos(np.radians(mean_lat)), lat * KM_PER_DEGREE))


def compute_distances(needs: Needs, offers: Offers, need: np.ndarray, offer: np.ndarray) -> np.ndarray:
    """Return the distance in kilometres of each pair. `need` and `offer` are parallel arrays of row indexes."""
    mean_lat = float(np.mean(needs.lat)) if len(needs.lat) else 0.0
    need_xy = _project_to_km(needs.lat, needs.lon, mean_lat)
    offer_xy = _project_to_km(offers.lat, offers.lon, mean_lat)
    return np.asarray(np.hypot(*(need_xy[need] - offer_xy[offer]).T))


def compute_costs(needs: Needs, offers: Offers, need: np.ndarray, offer: np.ndarray) -> np.ndarray:
    """Return the cost of each pair; infinite if it is not feasible."""
    distance = compute_distances(needs, offers, need, offer)
    cost = np.maximum(distance, MIN_DISTANCE_KM)
    cost *= np.where(needs.moments[need] & offers.moments[offer], 1.0, TIME_MISMATCH_FACTOR)
    cost *= 1 + offers.helped[offer]
    cost *= 1 + PENALTY_PER_REQUEST * np.minimum(offers.asked[offer], 10)
    is_feasible = (
        (needs.theme[need] & offers.theme[offer] != 0)
        & (offers.trust[offer] >= needs.trust[need])
        & (offers.free[offer] > 0)
        & (distance <= offers.reach[offer])
    )
    return np.where(is_feasible, cost, np.inf)


def rank_offers(needs: Needs, offers: Offers, limit: int = 5) -> Pairs:
    """Return the `limit` feasible offers of lowest cost for the first row of `needs`, lowest cost first."""
    offer = np.arange(len(offers.lat))
    cost = compute_costs(needs, offers, np.zeros_like(offer), offer)
    if limit < len(cost):
        offer = np.argpartition(cost, limit)[:limit]
    offer = offer[np.isfinite(cost[offer])]
    offer = offer[np.lexsort((offer, cost[offer]))]
    return Pairs(np.zeros_like(offer), offer, cost[offer])


def list_feasible_pairs(needs: Needs, offers: Offers, nearest: int = NEAREST_OFFERS) -> Pairs:
    """Return the feasible pairs between each need and its nearest offers, theme by theme.

    Each point is moved by a few random metres. Otherwise all the people at one position would get the same nearest
    offers.
    """
    mean_lat = float(np.mean(needs.lat)) if len(needs.lat) else 0.0
    need_xy = _project_to_km(needs.lat, needs.lon, mean_lat)
    offer_xy = _project_to_km(offers.lat, offers.lon, mean_lat)
    rng = np.random.default_rng(0)
    need_xy, offer_xy = (each + rng.uniform(-JITTER_KM, JITTER_KM, each.shape) for each in (need_xy, offer_xy))
    found = []
    for theme in np.unique(needs.theme):
        asking = np.flatnonzero(needs.theme == theme)
        for trust in np.unique(needs.trust[asking]):
            subset = asking[needs.trust[asking] == trust]
            fitting = np.flatnonzero((offers.theme & theme != 0) & (offers.trust >= trust) & (offers.free > 0))
            if not len(fitting):
                continue
            _, places = scipy.spatial.cKDTree(offer_xy[fitting]).query(
                need_xy[subset], k=min(nearest, len(fitting)), distance_upper_bound=MAX_REACH_KM
            )
            places = places.reshape(len(subset), -1)
            rows, columns = np.nonzero(places < len(fitting))
            found.append((subset[rows], fitting[places[rows, columns]]))
    if not found:
        empty = np.zeros(0, dtype=np.int64)
        return Pairs(empty, empty, np.zeros(0))
    need, offer = (np.concatenate(parts) for parts in zip(*found, strict=True))
    cost = compute_costs(needs, offers, need, offer)
    is_feasible = np.isfinite(cost)
    return Pairs(need[is_feasible], offer[is_feasible], cost[is_feasible])


def match_all(needs: Needs, offers: Offers, nearest: int = NEAREST_OFFERS) -> Pairs:
    """Assign at most one offer to each need, within each offer's capacity, at nearly minimal total cost."""
    pairs = list_feasible_pairs(needs, offers, nearest)
    if not len(pairs.need):
        return pairs
    unmet_cost = UNMET_COST + UNMET_COST_PER_DAY * needs.waited
    slots, costs, owner = expand_to_slots(pairs, offers, len(unmet_cost))
    slot = auction.solve_assignment(slots, costs, unmet_cost, tolerance=COST_TOLERANCE)
    need = np.flatnonzero(slot >= 0)
    offer = owner[slot[need]]
    place = np.argmax(slots[need] == slot[need][:, None], axis=1)
    return Pairs(need, offer, costs[need, place])


def expand_to_slots(pairs: Pairs, offers: Offers, count: int) -> tuple[np.ndarray, np.ndarray, np.ndarray]:
    """Split each offer into slots, one per person whom the volunteer can help.

    An offer's second slot costs twice as much as its first, its third slot three times as much, and so on. `count` is
    the number of needs. Return three arrays:
    - The candidate slots of each need.
    - The cost of each candidate slot, padded with infinity.
    - The offer to which each slot belongs.
    """
    asked_by = np.bincount(pairs.offer, minlength=len(offers.lat))
    places = np.minimum(np.minimum(offers.free, MAX_SLOTS), asked_by).astype(np.int64)
    first = np.cumsum(places) - places
    times = places[pairs.offer]
    rows = np.repeat(pairs.need, times)
    step = np.arange(len(rows)) - np.repeat(np.cumsum(times) - times, times)
    order = np.argsort(rows, kind="stable")
    rows = rows[order]
    columns = (np.repeat(first[pairs.offer], times) + step)[order]
    values = (np.repeat(pairs.cost, times) * (1 + step))[order]
    each = np.bincount(rows, minlength=count)
    at = np.arange(len(rows)) - np.repeat(np.cumsum(each) - each, each)
    slots = np.zeros((count, int(each.max())), dtype=np.int64)
    costs = np.full(slots.shape, np.inf)
    slots[rows, at] = columns
    costs[rows, at] = values
    return slots, costs, np.repeat(np.arange(len(places)), places)
