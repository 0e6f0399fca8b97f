"""Monte Carlo simulation, which repeats the same outages with random durations of backup power and other reserves.

A gate is a group of suppliers with one reserve. The reserve's duration (its "autonomy") follows a triangular
distribution: low, likely, high. The backup fails to start with the probability in the gate's `failure` field. Draw i is
seeded from (seed, i) alone.
"""

from dataclasses import dataclass
from typing import Any

import numpy as np

from boucle.before.dominos.engine import parallel, run, tally, timed_changes
from boucle.before.dominos.engine.model import Floats, Ints, Longs, Model
from boucle.before.dominos.engine.timed_changes import NO_CHANGES, TimedChanges
from boucle.before.dominos.engine.timeline import NEVER, Losses, Outages

MAX_BATCH_CELLS = 14_000_000  # services plus gates, summed over all the draws of a batch
QUANTILES = (0.05, 0.5, 0.95)


@dataclass(frozen=True)
class Draws:
    """Monte Carlo results.

    `by_place` and `by_vulnerability` hold the person-hours lost, with one row per draw. `breaks` has one row per draw
    too, with the minute at which each kind of vital service is first lost, or NEVER. `lost` counts, per service, the
    draws in which it is lost.
    """

    by_place: Floats
    by_vulnerability: Floats
    breaks: Ints
    lost: Longs

    @property
    def total(self) -> Floats:
        found: Floats = self.by_place.sum(axis=1)
        return found


@dataclass(frozen=True)
class Band:
    """The mean, and the 5th, 50th and 95th percentiles."""

    mean: float
    low: float
    middle: float
    high: float


@dataclass(frozen=True)
class SharedInput:
    model: Model
    outages: Outages
    horizon: int
    seed: int
    later: TimedChanges


def draw(
    model: Model, outages: Outages, horizon: int, draws: int, seed: int, *, later: TimedChanges = NO_CHANGES, **how: Any
) -> Draws:
    """Simulate the outages `draws` times with random reserve durations. `later` holds the changes made mid-run."""
    count = min(draws, -(-draws * (len(model) + model.gates + 1) // MAX_BATCH_CELLS))
    parts = [range(draws * part // count, draws * (part + 1) // count) for part in range(count)]
    found = parallel.parallel_map(_run_draws, SharedInput(model, outages, horizon, seed, later), parts, **how)
    return Draws(
        np.concatenate([part.by_place for part in found]),
        np.concatenate([part.by_vulnerability for part in found]),
        np.concatenate([part.breaks for part in found]),
        np.sum([part.lost for part in found], axis=0),
    )


def band(values: Floats) -> Band:
    low, middle, high = np.quantile(values, QUANTILES).tolist()
    return Band(float(values.mean()), low, middle, high)


def _run_draws(work: SharedInput, numbers: range) -> Draws:
    model = work.model
    copies = len(numbers)
    autonomy, later = _sample_batch(work, numbers)
    outages = work.outages.in_each(copies)
    losses = run.run(model, outages, work.horizon, copies=copies, autonomy=autonomy, explains=False, later=later)
    services = model.services
    is_lost = np.zeros(losses.services, bool)
    is_lost[losses.service] = True
    return Draws(
        tally.sum_by_column(services.place, model, losses),
        tally.sum_by_column(services.vulnerability, model, losses),
        _compute_first_breaks(model, losses, copies),
        is_lost.reshape(len(model), copies).sum(axis=1),
    )


def _sample_batch(work: SharedInput, numbers: range) -> tuple[Ints, TimedChanges]:
    """Sample every reserve's duration for the draws in `numbers`, and repeat the mid-run changes for each draw."""
    model = work.model
    reserves, variates = (
        np.stack(arrays) for arrays in zip(*(sample_gates(model, work.seed, number) for number in numbers), strict=True)
    )
    autonomy = np.where(variates < model.failure, 0, reserves).astype(np.int32).T.ravel()
    return autonomy, timed_changes.expand_for_draws(model, work.later, reserves, variates)


def sample_autonomies(model: Model, seed: int, number: int) -> Ints:
    """Return how many minutes each gate's reserve lasts in the draw with this `number`."""
    reserves, variates = sample_gates(model, seed, number)
    return np.where(variates < model.failure, 0, reserves).astype(np.int32)


def sample_gates(model: Model, seed: int, number: int) -> tuple[Ints, Floats]:
    """Return two arrays with a value per gate: its reserve in minutes, and a random number from 0 to 1.

    The gate's backup fails to start if that number is below the gate's failure probability.
    """
    rng = np.random.default_rng(np.random.SeedSequence(seed, spawn_key=(number,)))
    return _triangular_quantile(model, rng.random(model.gates)), rng.random(model.gates)


def _triangular_quantile(model: Model, level: Floats) -> Ints:
    """Return the quantile at `level` of each reserve's duration (a triangular distribution), in whole minutes."""
    low, middle, high = (values.astype(float) for values in (model.low, model.autonomy, model.high))
    rising = middle - low
    falling = high - middle
    width = high - low
    is_low = level * width < rising
    distance = np.sqrt(width * np.where(is_low, level * rising, (1 - level) * falling))
    found: Ints = np.rint(np.where(is_low, low + distance, high - distance)).astype(np.int32)
    return found


def _compute_first_breaks(model: Model, losses: Losses, copies: int) -> Ints:
    kinds = len(model.services.kind.names)
    found = np.full(copies * kinds, NEVER, np.int32)
    service, copy = np.divmod(losses.service, copies)
    vital = model.services.is_vital[service]
    index = copy * kinds + model.services.kind.codes[service]
    np.minimum.at(found, index[vital], losses.start[vital])
    return found.reshape(copies, kinds)
