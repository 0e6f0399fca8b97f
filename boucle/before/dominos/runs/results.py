"""Compute and load a schedule's stored results: 90% intervals (bands), measures, rankings and tornado chart.

In the stored JSON, services are given by code, times in minutes and amounts in person-hours. The results depend only on
the inventory, schedule, seed and number of draws.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

import numpy as np

from boucle.before.dominos.engine import deadlocks, draws, measures, ranking, run, tornado
from boucle.before.dominos.engine.timeline import NEVER
from boucle.before.dominos.enums import Change
from boucle.before.dominos.inventory.queries import Town
from boucle.before.dominos.models import Computed, Measure, Part, Schedule
from boucle.before.dominos.models.computed import Stage
from boucle.before.dominos.runs import cluster, simulation
from boucle.before.dominos.runs.simulation import Run

MAX_PAIRED_SERVICES = 30  # only this many of the costliest services are tested in pairs
MAX_STORED_ROWS = 20
CONTINGENCY_MINUTES = 4 * 60  # outage length in the N-1 and N-2 rankings
RANKING_HORIZON = CONTINGENCY_MINUTES + simulation.TAIL_MINUTES
MIN_PERSON_HOURS = 1.0  # less is rounding error
QUANTILES = (0.05, 0.95)
STEPS = ("bands", "measures", "single", "pairs", "tornado", "deadlocks")


def compute_results(computation: Computed, done: Callable[[int], object] = lambda step: None) -> dict[str, Any]:
    """Run every step of a computation, calling `done` with each step's number as it finishes."""
    schedule_run = simulation.run_schedule(computation.schedule, is_whole=computation.is_whole)
    result: dict[str, Any] = {}
    with cluster.connect(services=len(schedule_run.town.model), draws=computation.draws) as client:
        for number, (name, value) in enumerate(_compute_steps(schedule_run, computation, client), start=1):
            result[name] = value
            done(number)
    return result


def _compute_steps(schedule_run: Run, computation: Computed, client: Any) -> Iterator[tuple[str, Any]]:
    model = schedule_run.town.model
    outages = schedule_run.outages
    samples = draws.draw(model, outages, schedule_run.horizon, computation.draws, computation.seed, cluster=client)
    yield "bands", _compute_bands(schedule_run, samples)
    yield "measures", _compare_measures(schedule_run, computation, samples, client)
    alone = ranking.single(model, RANKING_HORIZON, length=CONTINGENCY_MINUTES, cluster=client)
    yield "single", [_serialize_case(schedule_run.town, case) for case in alone[:MAX_STORED_ROWS] if case.person_hours]
    among = np.array([case.services[0] for case in alone[:MAX_PAIRED_SERVICES]], np.int64)
    both = (
        ranking.pairs(model, RANKING_HORIZON, length=CONTINGENCY_MINUTES, among=among, cluster=client)
        if len(among) > 1
        else []
    )
    yield (
        "pairs",
        [
            _serialize_case(schedule_run.town, case)
            for case in sorted(both, key=lambda case: -case.more)[:MAX_STORED_ROWS]
            if case.more >= MIN_PERSON_HOURS
        ],
    )
    yield "tornado", _compute_tornado(schedule_run)
    left = deadlocks.after(schedule_run.town.model, schedule_run.losses.down_at(schedule_run.horizon - 1))
    yield "deadlocks", _serialize_deadlocks(schedule_run.town, left)


def _compute_bands(schedule_run: Run, samples: draws.Draws) -> dict[str, Any]:
    """Return 90% intervals for the total loss, the indirect loss, and when each kind of vital service first fails."""
    low, high = np.quantile(samples.total, QUANTILES).tolist() if len(samples.total) else (0.0, 0.0)
    kinds = schedule_run.town.model.services.kind.names
    breaks = {
        kind: [
            None if minute == NEVER else int(minute)
            for minute in np.quantile(samples.breaks[:, index], QUANTILES, method="nearest")
        ]
        for index, kind in enumerate(kinds)
        if (samples.breaks[:, index] != NEVER).any()
    }
    lost = {
        schedule_run.town.services[row].code: int(samples.lost[row])
        for row in np.flatnonzero(samples.lost).tolist()
        if schedule_run.town.services[row].is_vital
    }
    return {
        "total": [low, high],
        "ricochet": [max(0.0, low - schedule_run.direct), max(0.0, high - schedule_run.direct)],
        "breaks": breaks,
        "lost": lost,
    }


def _compare_measures(
    schedule_run: Run, computation: Computed, before: draws.Draws, client: Any
) -> list[dict[str, Any]]:
    """Return the person-hours that each measure saves, with a 90% interval.

    The interval comes from running the same Monte Carlo draws with and without the measure.
    """
    inventory = computation.schedule.inventory
    given = {measure.name: measure for measure in inventory.measures.prefetch_related("parts")}
    engine_measures = [to_engine_measure(schedule_run.town, measure) for measure in given.values()]
    spared = measures.compare(
        schedule_run.town.model,
        schedule_run.outages,
        schedule_run.horizon,
        [measure for measure in engine_measures if measure.parts],
    )
    return [
        {
            "id": given[benefit.measure.name].pk,
            "name": benefit.measure.name,
            "spared": benefit.spared,
            "band": _compute_measure_band(schedule_run, computation, benefit.measure, before, client),
            "vital": _list_saved_services(schedule_run, benefit.measure),
        }
        for benefit in spared
    ]


def _compute_measure_band(
    schedule_run: Run, computation: Computed, measure: measures.Measure, before: draws.Draws, client: Any
) -> list[float]:
    model, outages, later = measures.apply_measure(schedule_run.town.model, schedule_run.outages, measure)
    after = draws.draw(
        model, outages, schedule_run.horizon, computation.draws, computation.seed, later=later, cluster=client
    )
    bounds: list[float] = np.quantile(before.total - after.total, QUANTILES).tolist()
    return bounds


def _list_saved_services(schedule_run: Run, measure: measures.Measure) -> list[str]:
    model, outages, later = measures.apply_measure(schedule_run.town.model, schedule_run.outages, measure)
    left = set(run.run(model, outages, schedule_run.horizon, later=later).service.tolist())
    lost = sorted(set(schedule_run.losses.service.tolist()) - left)
    return [schedule_run.town.services[row].code for row in lost if schedule_run.town.services[row].is_vital]


def to_engine_measure(town: Town, given: Measure) -> measures.Measure:
    """Convert a stored measure for the engine, dropping changes to services that are not in `town`."""
    parts = [part for part in given.parts.all() if is_part_in_town(town, part)]
    return measures.Measure(
        given.name,
        tuple(
            measures.Part(
                town.rows[part.service_id],
                part.change,
                part.value if part.change == Change.FAILURE else float(round(60 * part.value)),
                town.rows[part.supplier_id] if part.supplier_id is not None else measures.ALL_GATES,
                part.start,
            )
            for part in parts
        ),
        given.cost,
    )


def is_part_in_town(town: Town, part: Part) -> bool:
    return part.service_id in town.rows and (part.supplier_id is None or part.supplier_id in town.rows)


def _serialize_case(town: Town, case: ranking.Case) -> dict[str, Any]:
    return {
        "services": [town.services[row].code for row in case.services],
        "cost": case.person_hours,
        "more": case.more,
    }


def _compute_tornado(schedule_run: Run) -> list[dict[str, Any]]:
    kinds = schedule_run.town.model.services.kind.names
    bars = tornado.tornado(schedule_run.town.model, schedule_run.outages, schedule_run.horizon)
    return [
        {"kind": kinds[bar.kind], "supplier": kinds[bar.supplier_kind], "least": bar.least, "most": bar.most}
        for bar in bars[:MAX_STORED_ROWS]
        if bar.width
    ]


def _serialize_deadlocks(town: Town, found: list[deadlocks.Deadlock]) -> list[dict[str, Any]]:
    return [
        {"loop": [town.services[row].code for row in deadlock.loop], "held": deadlock.held}
        for deadlock in found[:MAX_STORED_ROWS]
    ]


@dataclass(frozen=True)
class Results:
    """A schedule's computations.

    `row` is the latest finished computation. `waiting` is a newer computation that has not finished.
    """

    row: Computed | None
    waiting: Computed | None

    @property
    def result(self) -> dict[str, Any] | None:
        return self.row.result if self.row else None


def find_results(schedule: Schedule, *, is_whole: bool) -> Results:
    """Return the finished and the pending computation of the inventory's current revision, in one query."""
    computations = list(
        schedule.computed.filter(is_whole=is_whole, revision=schedule.inventory.revision).order_by("-pk")[:8]
    )
    done = next((computation for computation in computations if computation.stage == Stage.DONE), None)
    waiting = next((computation for computation in computations if computation.stage != Stage.DONE), None)
    return Results(done, waiting if waiting and (done is None or waiting.pk > done.pk) else None)
