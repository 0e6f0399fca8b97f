"""JSON output of `boucle recompute dominos`: times in hours from the start, services by id."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Any

import numpy as np
from django.utils.translation import gettext as _

from boucle.before.dominos.engine import deadlocks as dominos_deadlocks
from boucle.before.dominos.engine import draws, equity, measures, ranking, tally, tornado, why
from boucle.before.dominos.engine.measures import Measure
from boucle.before.dominos.engine.model import Floats, Model
from boucle.before.dominos.engine.reading_plan import Plan
from boucle.before.dominos.engine.table_reader import Problem
from boucle.before.dominos.engine.timeline import NEVER, NOBODY, Losses

HOUR = 60
MAX_PAIRED_SERVICES = 30  # only this many of the costliest services are tested in pairs


def serialize_run(town: Model, plan: Plan, losses: Losses) -> dict[str, Any]:
    found = tally.tally(town, losses)
    services = town.services
    return {
        "horizon": _to_hours(losses.horizon),
        "services": _serialize_services(town, plan, losses),
        "places": _serialize_amounts(services.place.names, found.by_place),
        "vulnerability": _serialize_amounts(services.vulnerability.names, found.by_vulnerability),
        "kinds": _serialize_amounts(services.kind.names, found.by_kind),
        "person_hours": found.total,
        "share": found.share,
        "vital": [
            {
                "kind": services.kind.names[item.kind],
                "service": services.ids[item.service],
                "at": _to_hours(item.minute),
            }
            for item in tally.breaks(town, losses)
        ],
        "equity": asdict(equity.of_outages(town, plan.outages, losses.horizon)),
        "deadlocks": {
            "after": _serialize_deadlocks(town, dominos_deadlocks.after(town, losses.down_at(losses.horizon - 1))),
            "black_start": _serialize_deadlocks(town, dominos_deadlocks.black_start(town)),
        },
    }


def _to_hours(minute: int) -> float | None:
    return None if minute == NEVER else minute / HOUR


def _serialize_amounts(names: Sequence[str], person_hours: Floats) -> dict[str, Any]:
    return {
        name: {"person_hours": item} for name, item in zip(names, person_hours.tolist(), strict=True) if name or item
    }


def _serialize_services(town: Model, plan: Plan, losses: Losses) -> dict[str, Any]:
    ids = town.services.ids
    services: dict[str, Any] = {item: {"lost": [], "wave": None, "because": None} for item in ids}
    columns = (losses.service, losses.start, losses.end, losses.wave, losses.because, losses.outage)
    for service, start, end, wave, because, outage in zip(*(column.tolist() for column in columns), strict=True):
        item = services[ids[service]]
        if not item["lost"]:
            item["wave"] = wave
            item["because"] = ids[because] if because != NOBODY else plan.events[outage] or None
        item["lost"].append([start / HOUR, _to_hours(end)])
    return services


def _serialize_deadlocks(town: Model, deadlocks: list[dominos_deadlocks.Deadlock]) -> list[dict[str, Any]]:
    return [
        {"loop": [town.services.ids[row] for row in deadlock.loop], "held": deadlock.held} for deadlock in deadlocks
    ]


def serialize_problem(problem: Problem) -> dict[str, Any]:
    return {"line": problem.line, "reason": _(problem.sentence) % problem.values, "kept": problem.is_kept}


def serialize_measures(town: Model, plan: Plan, horizon: int, given: Sequence[Measure]) -> list[dict[str, Any]]:
    return [
        {
            "measure": benefit.measure.name,
            "before": benefit.before,
            "after": benefit.after,
            "spared": benefit.spared,
            "price": benefit.measure.price,
            "places": {
                name: {"spared": spared}
                for name, spared in zip(town.services.place.names, benefit.spared_by_place.tolist(), strict=True)
                if name or spared
            },
        }
        for benefit in measures.compare(town, plan.outages, horizon, given)
    ]


def serialize_bands(
    town: Model, plan: Plan, horizon: int, number: int, seed: int, how: Mapping[str, Any]
) -> dict[str, Any]:
    found = draws.draw(town, plan.outages, horizon, number, seed, **how)
    services = town.services
    return {
        "draws": number,
        "seed": seed,
        "person_hours": asdict(draws.band(found.total)),
        "places": _serialize_named_bands(services.place.names, found.by_place),
        "vulnerability": _serialize_named_bands(services.vulnerability.names, found.by_vulnerability),
        "vital": _serialize_vital_bands(services.kind.names, found),
        "services": {services.ids[row]: found.lost[row] / number for row in np.flatnonzero(found.lost).tolist()},
    }


def _serialize_named_bands(names: Sequence[str], columns: Floats) -> dict[str, Any]:
    shown = [index for index, name in enumerate(names) if name or columns[:, index].any()]
    return {names[index]: asdict(draws.band(columns[:, index])) for index in shown}


def _serialize_vital_bands(names: Sequence[str], found: draws.Draws) -> dict[str, Any]:
    broken = found.breaks != NEVER
    return {
        names[index]: {
            "share": float(broken[:, index].mean()),
            **asdict(draws.band(found.breaks[broken[:, index], index] / HOUR)),
        }
        for index in np.flatnonzero(broken.any(axis=0)).tolist()
    }


def serialize_ranking(town: Model, horizon: int, number: int, how: Mapping[str, Any]) -> dict[str, Any]:
    single = ranking.single(town, horizon, **how)
    among = np.array([case.services[0] for case in single[:MAX_PAIRED_SERVICES]], np.int64)
    pairs = ranking.pairs(town, horizon, among=among, **how)[:number]
    return {
        "single": [_serialize_case(town, case) for case in single[:number]],
        "pairs": [_serialize_case(town, case) for case in pairs],
    }


def _serialize_case(town: Model, case: ranking.Case) -> dict[str, Any]:
    names = [town.services.ids[row] for row in case.services]
    return {"services": names, "person_hours": case.person_hours, "more": case.more}


def serialize_tornado(town: Model, plan: Plan, horizon: int) -> list[dict[str, Any]]:
    kinds = town.services.kind.names
    return [
        {"kind": kinds[bar.kind], "supplier_kind": kinds[bar.supplier_kind], "least": bar.least, "most": bar.most}
        for bar in tornado.tornado(town, plan.outages, horizon)
    ]


def serialize_causes(town: Model, plan: Plan, losses: Losses, service: int) -> list[dict[str, Any]]:
    return [
        {
            "service": town.services.ids[step.service],
            "at": _to_hours(step.start),
            "wave": step.wave,
            "event": plan.events[step.outage] or None if step.outage != NOBODY else None,
        }
        for step in why.chain(losses, service)
    ]
