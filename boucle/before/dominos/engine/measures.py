"""Rank mitigation measures, such as adding a generator, by the person-hours of lost service that they save."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

import numpy as np

from boucle.before.dominos.engine import run, tally, timed_changes
from boucle.before.dominos.engine.model import Floats, Longs, Model
from boucle.before.dominos.engine.timed_changes import TimedChanges
from boucle.before.dominos.engine.timeline import Outages
from boucle.before.dominos.enums import Change

ALL_GATES = -1


@dataclass(frozen=True)
class Part:
    """One change that a measure makes to a service."""

    service: int
    what: str
    # The unit depends on the change: a probability (failure), minutes per hour restored (refill), or else minutes.
    value: float = 0.0
    supplier: int = ALL_GATES  # limits the change to the dependency on this supplier
    start: int = 0  # minute from which the change applies


@dataclass(frozen=True)
class Measure:
    name: str
    parts: tuple[Part, ...]
    price: float | None = None


@dataclass(frozen=True)
class Benefit:
    """The effect of a measure: the person-hours lost `before` and `after` it, and the saving in each place."""

    measure: Measure
    before: float
    after: float
    spared_by_place: Floats

    @property
    def spared(self) -> float:
        return self.before - self.after


def compare(model: Model, outages: Outages, horizon: int, measures: Sequence[Measure]) -> list[Benefit]:
    before = tally.tally(model, run.run(model, outages, horizon))
    benefits = []
    for measure in measures:
        changed, remaining, mid_run_changes = apply_measure(model, outages, measure)
        after = tally.tally(changed, run.run(changed, remaining, horizon, later=mid_run_changes))
        benefits.append(Benefit(measure, before.total, after.total, before.by_place - after.by_place))
    return sorted(benefits, key=lambda benefit: (-benefit.spared, benefit.measure.name))


def apply_measure(model: Model, outages: Outages, measure: Measure) -> tuple[Model, Outages, TimedChanges]:
    """Apply a measure, and return the changed model, the remaining outages and the changes to make mid-run."""
    rows: list[tuple[Change, int, int, float]] = []
    for part in measure.parts:
        if part.what == Change.SHELTERED:
            outages = _shelter_service(outages, part)
        elif part.start:
            rows += [(Change(part.what), row, part.start, part.value) for row in _list_target_rows(model, part)]
        elif part.what == Change.RESTART:
            restart = model.services.restart.copy()
            restart[part.service] = part.value
            model = replace(model, services=replace(model.services, restart=restart))
        else:
            model = _change_reserve(model, part)
    has_refill = model.has_refill or any(what == Change.REFILL and value for what, *_, value in rows)
    return replace(model, has_refill=has_refill), outages, timed_changes.build_changes(rows)


def _shelter_service(outages: Outages, part: Part) -> Outages:
    is_target = outages.service == part.service
    end = np.where(is_target, np.minimum(outages.end, part.start), outages.end).astype(np.int32)
    is_nonempty = outages.start < end
    return Outages(outages.service[is_nonempty], outages.start[is_nonempty], end[is_nonempty])


def _list_target_rows(model: Model, part: Part) -> list[int]:
    return [part.service] if part.what == Change.RESTART else _select_gates(model, part).tolist()


def _change_reserve(model: Model, part: Part) -> Model:
    gates = _select_gates(model, part)
    names = {Change.AUTONOMY: ("autonomy", "low", "high"), Change.REFILL: ("refill",), Change.FAILURE: ("failure",)}
    changed = {}
    for name in names[Change(part.what)]:
        changed[name] = getattr(model, name).copy()
        changed[name][gates] = part.value
    found = replace(model, **changed)
    return replace(found, has_refill=bool(found.refill.any()))


def _select_gates(model: Model, part: Part) -> Longs:
    gates = np.arange(model.gate_from[part.service], model.gate_from[part.service + 1])
    if part.supplier == ALL_GATES:
        return gates
    fed = [part.supplier in model.suppliers[model.fed_from[gate] : model.fed_from[gate + 1]] for gate in gates]
    found: Longs = gates[np.array(fed, bool)]
    return found
