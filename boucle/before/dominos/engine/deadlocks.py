"""Find the services that cannot restart after all outages end, because they wait for one another.

Reserves are taken as empty, and every service whose suppliers are up is restarted until nothing changes. The services
still down are the cycles and whatever depends on them.
"""

from dataclasses import dataclass

import numpy as np
import scipy

from boucle.before.dominos.engine.model import Flags, Longs, Model
from boucle.before.dominos.engine.state import State


@dataclass(frozen=True)
class Deadlock:
    """Services that wait for one another in a cycle (`loop`).

    `held` is the number of services that stay down: those in the cycle, plus those that depend on the cycle.
    """

    loop: tuple[int, ...]
    held: int


def after(model: Model, is_down: Flags) -> list[Deadlock]:
    """Return the deadlocks that remain after every outage has ended, largest first.

    `is_down` marks the services that are down.
    """
    stuck = np.flatnonzero(_find_stuck(model, is_down))
    return _find_cycles(stuck, _pick_blockers(model, stuck)) if len(stuck) else []


def black_start(model: Model) -> list[Deadlock]:
    """Return the deadlocks that would prevent a restart after a total blackout."""
    return after(model, np.ones(len(model), bool))


def _find_stuck(model: Model, is_down: Flags) -> Flags:
    """Return a mask of the down services that cannot restart even when no outage remains."""
    state = State(model, 1, np.zeros_like(model.autonomy))
    state.mark_down(np.flatnonzero(is_down), 0)
    waiting = np.flatnonzero(is_down)
    while len(waiting):
        free = state.unique_services(waiting[state.is_down[waiting] & (state.blocked[waiting] == 0)])
        waiting = state.service_of(state.mark_up(free))
    return state.is_down


def _pick_blockers(model: Model, stuck: Longs) -> Longs:
    """For each service that cannot restart, pick one supplier that it waits for. Return the indexes in `stuck`."""
    position = np.full(len(model), -1, np.int64)
    position[stuck] = np.arange(len(stuck))
    edge_gate = np.repeat(np.arange(model.gates), np.diff(model.fed_from))
    missing = np.bincount(edge_gate, position[model.suppliers] >= 0, model.gates)
    edges = np.flatnonzero((missing > model.slack)[edge_gate] & (position[model.suppliers] >= 0))[::-1]
    found = np.zeros(len(stuck), np.int64)
    waiting = position[model.gate_service[edge_gate[edges]]]
    found[waiting[waiting >= 0]] = position[model.suppliers[edges[waiting >= 0]]]
    return found


def _find_cycles(stuck: Longs, following: Longs) -> list[Deadlock]:
    """Return the deadlocks. Each is a strongly connected component of the graph of services waiting for suppliers."""
    count = len(stuck)
    graph = scipy.sparse.coo_array((np.ones(count, np.int8), (np.arange(count), following)), (count, count)).tocsr()
    _, strong = scipy.sparse.csgraph.connected_components(graph, connection="strong")
    _, weak = scipy.sparse.csgraph.connected_components(graph, connection="weak")
    held = np.bincount(weak)
    sizes = np.bincount(strong)
    _, firsts = np.unique(np.where(sizes[strong] > 1, strong, -1), return_index=True)
    deadlocks = [
        Deadlock(tuple(stuck[_trace_cycle(int(first), following)].tolist()), int(held[weak[first]]))
        for first in firsts
        if sizes[strong[first]] > 1
    ]
    return sorted(deadlocks, key=lambda deadlock: (-deadlock.held, deadlock.loop))


def _trace_cycle(first: int, following: Longs) -> list[int]:
    loop = [first]
    while (after := int(following[loop[-1]])) != first:
        loop.append(after)
    return loop
