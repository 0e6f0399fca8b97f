"""Sensitivity analysis: how much the cost of outages depends on the uncertain duration of each kind of reserve.

The outages are simulated with one family of reserves at its shortest duration, then at its longest. A family is defined
by a kind of service and a kind of supplier, such as the batteries of masts that are fed by power lines.
"""

from dataclasses import dataclass

import numpy as np

from boucle.before.dominos.engine import run, tally
from boucle.before.dominos.engine.model import Flags, Floats, Model
from boucle.before.dominos.engine.timeline import Outages

MAX_BATCH_GATES = 4_000_000  # over all copies run together


@dataclass(frozen=True)
class Bar:
    """The person-hours lost when one family of reserves lasts its shortest (`least`) and longest (`most`) time."""

    kind: int
    supplier_kind: int
    least: float
    most: float

    @property
    def width(self) -> float:
        return abs(self.least - self.most)


def tornado(model: Model, outages: Outages, horizon: int) -> list[Bar]:
    """Return the bars of a tornado chart, widest first: one per family of reserves whose duration is uncertain."""
    kinds = model.services.kind
    count = len(kinds.names)
    supplier = model.suppliers[model.fed_from[:-1]]
    family = kinds.codes[model.gate_service].astype(np.int64) * count + kinds.codes[supplier]
    uncertain = np.unique(family[model.low < model.high])
    step = max(1, MAX_BATCH_GATES // (2 * max(model.gates, 1)))
    parts = [uncertain[first : first + step] for first in range(0, len(uncertain), step)]
    costs = [_compute_family_costs(model, outages, horizon, [family == one for one in part.tolist()]) for part in parts]
    both = np.concatenate([np.empty((0, 2)), *costs])
    found = zip(uncertain.tolist(), both.tolist(), strict=True)
    bars = [Bar(one // count, one % count, least, most) for one, (least, most) in found]
    return sorted(bars, key=lambda bar: (-bar.width, bar.kind, bar.supplier_kind))


def _compute_family_costs(model: Model, outages: Outages, horizon: int, families: list[Flags]) -> Floats:
    variants = [np.where(one, values, model.autonomy) for one in families for values in (model.low, model.high)]
    autonomy = np.stack(variants, axis=1).ravel()
    copies = len(variants)
    losses = run.run(model, outages.in_each(copies), horizon, copies=copies, autonomy=autonomy, explains=False)
    return tally.sum_by_copy(model, losses).reshape(-1, 2)
