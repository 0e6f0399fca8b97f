"""Compute the cost of losses in person-hours, and find the first failure of each vital function.

A person-hour is one person without one service for one hour. A home without water and telephone counts twice.
"""

from dataclasses import dataclass

import numpy as np

from boucle.before.dominos.engine.model import Column, Floats, Longs, Model
from boucle.before.dominos.engine.timeline import Losses

HOUR = 60


@dataclass(frozen=True)
class Tally:
    """The person-hours lost, in total and by category. Each breakdown follows the order of its column's names."""

    total: float
    by_place: Floats
    by_vulnerability: Floats
    by_kind: Floats
    share: float  # fraction of all person-hours within the horizon that were lost


@dataclass(frozen=True)
class Break:
    """The first loss among the vital services of one kind. `kind` is an index into the kind names."""

    kind: int
    service: int
    minute: int


def tally(model: Model, losses: Losses) -> Tally:
    services = model.services
    by_place, by_vulnerability, by_kind = (
        sum_by_column(column, model, losses)[0] for column in (services.place, services.vulnerability, services.kind)
    )
    total = float(compute_person_minutes(model, losses).sum()) / HOUR
    served = int(services.people.sum()) * losses.horizon / HOUR
    return Tally(total, by_place, by_vulnerability, by_kind, total / served if served else 0.0)


def compute_person_minutes(model: Model, losses: Losses) -> Longs:
    return model.services.people[losses.service // _count_copies(model, losses)] * losses.minutes


def sum_by_column(column: Column, model: Model, losses: Losses) -> Floats:
    """Return the person-hours lost, with one row per copy of the territory and one column per value of `column`."""
    copies = _count_copies(model, losses)
    width = len(column.names)
    service, copy = np.divmod(losses.service, copies)
    found = np.bincount(copy * width + column.codes[service], compute_person_minutes(model, losses), copies * width)
    return found.reshape(copies, width) / HOUR


def sum_by_copy(model: Model, losses: Losses) -> Floats:
    copies = _count_copies(model, losses)
    return np.bincount(losses.service % copies, compute_person_minutes(model, losses), copies) / HOUR


def _count_copies(model: Model, losses: Losses) -> int:
    """Return how many copies of the territory were simulated; 1 if it has no services."""
    return max(losses.services // max(len(model), 1), 1)


def breaks(model: Model, losses: Losses) -> list[Break]:
    """Return the first loss of each kind of vital service, earliest first."""
    rows = np.flatnonzero(model.services.is_vital[losses.service])
    rows = rows[np.lexsort((losses.service[rows], losses.wave[rows], losses.start[rows]))]
    kinds, firsts = np.unique(model.services.kind.codes[losses.service[rows]], return_index=True)
    found = sorted(zip(firsts.tolist(), kinds.tolist(), strict=True))
    return [Break(kind, int(losses.service[rows[index]]), int(losses.start[rows[index]])) for index, kind in found]
