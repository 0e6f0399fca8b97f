"""Measure how evenly outage hours are spread over people, with the Gini coefficient and Jain's index.

Gini is 0 when everyone is cut equally. Jain's index (Jain, Chiu and Hawe 1984), (Σx)² / (n·Σx²), is 1 when everyone is
cut equally and 1/n when only one person is cut.
"""

from dataclasses import dataclass

import numpy as np

from boucle.before.dominos.engine.model import Floats, Longs, Model
from boucle.before.dominos.engine.timeline import Outages, merge_outages


@dataclass(frozen=True)
class Equity:
    """Fairness measures. `mean` is the hours cut per person, and `never` is the share of people who are never cut."""

    mean: float
    never: float | None
    gini: float | None
    jain: float | None
    worst_to_mean: float | None


def of_outages(model: Model, outages: Outages, horizon: int) -> Equity:
    """Compute how fairly the outages are spread.

    The people counted are those served by a service that is cut directly or belongs to a load-shedding group.
    """
    hours = np.zeros(len(model))
    outages = merge_outages(outages)
    durations = np.minimum(outages.end, horizon) - np.minimum(outages.start, horizon)
    np.add.at(hours, outages.service, durations / 60)
    names = np.array(model.services.tranche.names)[model.services.tranche.codes] if len(model) else np.empty(0, str)
    counted = (names != "") | (hours > 0)
    return compute_equity(hours[counted], model.services.people[counted])


def compute_equity(hours: Floats, people: Longs) -> Equity:
    is_populated = people > 0
    hours = np.asarray(hours, float)[is_populated]
    weight = np.asarray(people, float)[is_populated]
    count = float(weight.sum())
    total = float((hours * weight).sum())
    if not count:
        return Equity(0.0, None, None, None, None)
    never = float(weight[hours == 0].sum()) / count
    if not total:
        return Equity(0.0, never, None, None, None)
    jain = total**2 / (count * float((weight * hours**2).sum()))
    return Equity(total / count, never, _compute_gini(hours, weight), jain, float(hours.max()) * count / total)


def _compute_gini(hours: Floats, weight: Floats) -> float:
    """Return the weighted Gini coefficient, which is one minus twice the area under the Lorenz curve."""
    order = np.argsort(hours)
    people = np.concatenate(([0.0], np.cumsum(weight[order]))) / weight.sum()
    borne = np.concatenate(([0.0], np.cumsum((hours * weight)[order]))) / (hours * weight).sum()
    return float(1 - ((borne[1:] + borne[:-1]) * np.diff(people)).sum())
