"""Changes that take effect during a run, such as a generator delivered at 18:00.

- When a reserve gets a new duration, the reserve starts again from full.
- When a reserve gets a new refill rate, the reserve keeps the whole minutes that it has left.
- A new restart time also applies to the services that are already waiting to restart.
- A new failure probability is compared with the random number already drawn for the backup. A working reserve
  continues. A backup that now starts has a full reserve.
"""

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from boucle.before.dominos.engine.model import Floats, Ints, Longs, Model
from boucle.before.dominos.enums import Change

AUTONOMY, REFILL, FAILURE, RESTART = KINDS = (Change.AUTONOMY, Change.REFILL, Change.FAILURE, Change.RESTART)


@dataclass(frozen=True)
class TimedChanges:
    """Mid-run changes as parallel arrays. `what` is the type of change, as an index into KINDS.

    `row` is a service for a change of restart time, and a gate otherwise. The unit of `value` depends on the type:

    - For a failure, it is a probability.
    - For a refill, it is the minutes of supply needed to restore one hour of reserve.
    - Otherwise it is minutes.
    """

    what: NDArray[np.int8]
    row: Longs
    minute: Ints
    value: Floats

    def __len__(self) -> int:
        return len(self.row)

    def find_rows(self, what: Change) -> Longs:
        return np.flatnonzero(self.what == KINDS.index(what))


def build_changes(rows: list[tuple[Change, int, int, float]]) -> TimedChanges:
    ordered = sorted(rows, key=lambda row: row[2])
    return TimedChanges(
        np.array([KINDS.index(what) for what, *_ in ordered], np.int8),
        np.array([row for _, row, *_ in ordered], np.int64),
        np.array([minute for *_, minute, _ in ordered], np.int32),
        np.array([value for *_, value in ordered], float),
    )


NO_CHANGES = build_changes([])


def _concatenate_changes(parts: list[TimedChanges]) -> TimedChanges:
    columns = zip(*((part.what, part.row, part.minute, part.value) for part in parts), strict=True)
    return TimedChanges(*(np.concatenate(column) for column in columns))


def expand_for_draws(model: Model, changes: TimedChanges, reserves: Ints, variates: Floats) -> TimedChanges:
    """Repeat the changes for each copy of a territory.

    `reserves` and `variates` have one row per copy. A variate is a random number, and a backup fails if its variate is
    below the failure probability.
    """
    copies = np.arange(len(variates))
    is_gate = changes.what != KINDS.index(RESTART)
    gates = {
        gate: SampledGate(reserves[:, gate], variates[:, gate], float(model.failure[gate]))
        for gate in changes.row[is_gate].tolist()
    }
    parts = [NO_CHANGES]
    for what, row, minute, value in zip(
        changes.what, changes.row.tolist(), changes.minute, changes.value.tolist(), strict=True
    ):
        if KINDS[what] in (RESTART, REFILL):
            parts.append(_broadcast_change(what, row * len(copies) + copies, minute, np.full(len(copies), value)))
        else:
            before = gates[row].effective_reserves
            gate = gates[row]
            gate.change(KINDS[what], value)
            affected = copies if KINDS[what] == AUTONOMY else np.flatnonzero(gate.effective_reserves != before)
            parts.append(
                _broadcast_change(
                    KINDS.index(AUTONOMY), row * len(copies) + affected, minute, gate.effective_reserves[affected]
                )
            )
    return _concatenate_changes(parts)


class SampledGate:
    """One gate's failure probability, and the reserve sampled for it in each Monte Carlo draw."""

    def __init__(self, reserves: Ints, variates: Floats, failure: float) -> None:
        self.reserves = reserves.astype(float)
        self.variates = variates
        self.failure = failure

    @property
    def effective_reserves(self) -> Floats:
        return np.where(self.variates < self.failure, 0.0, self.reserves)

    def change(self, what: Change, value: float) -> None:
        if what == FAILURE:
            self.failure = value
        else:
            self.reserves = np.full(len(self.variates), value)


def _broadcast_change(what: int, row: Longs, minute: int, values: Floats) -> TimedChanges:
    return TimedChanges(np.full(len(row), what, np.int8), row, np.full(len(row), minute, np.int32), values)
