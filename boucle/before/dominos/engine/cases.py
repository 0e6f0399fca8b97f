"""Simulate many small sets of outages in batches. Each set runs in its own copy of the territory."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np

from boucle.before.dominos.engine import parallel, run, tally
from boucle.before.dominos.engine.model import Floats, Longs, Model
from boucle.before.dominos.engine.timeline import Outages

MAX_BATCH_CELLS = 20_000_000  # services plus gates, summed over all the copies of a batch


@dataclass(frozen=True)
class SharedInput:
    """The input sent to every worker process. Outages last `length` minutes in a run of `horizon` minutes."""

    model: Model
    length: int
    horizon: int


def compute_costs(model: Model, lost: Sequence[Longs] | Longs, length: int, horizon: int, **how: Any) -> Floats:
    """Return the person-hours lost in each case. Each row of `lost` is one case: the services to cut together."""
    parts = list(_iter_chunks(np.asarray(lost, np.int64), model))
    found = parallel.parallel_map(_compute_chunk_costs, SharedInput(model, length, horizon), parts, **how)
    return np.concatenate([np.empty(0), *found])


def _iter_chunks(lost: Longs, model: Model) -> Iterator[Longs]:
    """Yield chunks of a fixed size, so that results do not depend on the number of workers."""
    step = max(1, MAX_BATCH_CELLS // (len(model) + model.gates + 1))
    for first in range(0, len(lost), step):
        yield lost[first : first + step]


def _compute_chunk_costs(work: SharedInput, lost: Longs) -> Floats:
    services = (lost * len(lost) + np.arange(len(lost))[:, None]).ravel()
    start = np.zeros(len(services), np.int32)
    outages = Outages(services, start, start + np.int32(work.length))
    return tally.sum_by_copy(work.model, run.run(work.model, outages, work.horizon, copies=len(lost), explains=False))
