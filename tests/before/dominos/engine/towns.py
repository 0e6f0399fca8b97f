"""Builders of small territories for the engine tests."""

from dataclasses import replace

import numpy as np

from boucle.before.dominos.engine import model, timed_changes
from boucle.before.dominos.engine.model import Column, Dependencies, Model, Services
from boucle.before.dominos.engine.timed_changes import TimedChanges
from boucle.before.dominos.engine.timeline import Losses, Outages
from boucle.before.dominos.enums import Change
from tests.before.dominos.engine.slow import Case


def services(count: int, restart: tuple[int, ...] = (), people: int = 1) -> Services:
    ids = [f"s{number}" for number in range(count)]
    nothing = Column([""], np.zeros(count, np.int32))
    return Services(
        ids, ids, np.full(count, people, np.int64), np.array(restart or (0,) * count, np.int32),
        np.zeros(count, bool), nothing, nothing, nothing, nothing, nothing,
    )  # fmt: skip


def build_model(case: Case) -> Model:
    """Build a model with one dependency group per gate of the case."""
    rows = [
        (gate.service, supplier, 2, gate.need, group, gate.autonomy, gate.refill)
        for group, gate in enumerate(case.gates)
        for supplier in gate.suppliers
    ]
    columns = [np.array(column, np.int32) for column in zip(*rows, strict=True)] or [np.empty(0, np.int32)] * 7
    service, supplier, kind, need, group, autonomy, refill = columns
    given = Dependencies(
        service, supplier, kind.astype(np.int8), need, group, autonomy, autonomy, autonomy, np.zeros(len(rows)), refill
    )
    town = model.compile(services(len(case.restart), case.restart), given)
    return replace(town, has_refill=town.has_refill or any(one[0] == "refill" for one in case.changes))


def build_changes(case: Case) -> TimedChanges:
    """Build the mid-run changes; a model's gates are sorted by service, then by group."""
    order = sorted(range(len(case.gates)), key=lambda at: (case.gates[at].service, at))
    return timed_changes.build_changes([
        (Change(what), row if what == "restart" else order.index(row), minute, value)
        for what, row, minute, value in case.changes
    ])  # fmt: skip


def outages(*rows: tuple[int, int, int]) -> Outages:
    table = np.array(rows, np.int64).reshape(-1, 3)
    return Outages(table[:, 0], table[:, 1].astype(np.int32), table[:, 2].astype(np.int32))


def downs(losses: Losses) -> list[set[int]]:
    return [set(np.flatnonzero(losses.down_at(minute)).tolist()) for minute in range(losses.horizon)]
