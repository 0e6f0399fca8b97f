"""Simulate a schedule, and derive the periods in which each service is down or on reserve."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

import numpy as np

from boucle.before.dominos.engine import run, tally
from boucle.before.dominos.engine.model import Flags
from boucle.before.dominos.engine.tally import Tally
from boucle.before.dominos.engine.timeline import NEVER, Losses, Outages
from boucle.before.dominos.inventory import queries as inventory_queries
from boucle.before.dominos.inventory.queries import Town
from boucle.before.dominos.models import Cut, Schedule

TAIL_MINUTES = 24 * 60  # simulated after the last cut ends
MARGIN_MINUTES = 30  # shown before the first cut and after the last recovery
SLIDER_STEP_MINUTES = 5
Span = tuple[int, int]


@dataclass(frozen=True)
class Run:
    town: Town
    schedule: Schedule
    cuts: list[Cut]
    outages: Outages
    horizon: int
    losses: Losses
    tally: Tally

    @property
    def is_empty(self) -> bool:
        return not len(self.outages)

    @property
    def direct(self) -> float:
        """The person-hours lost by the services that are cut directly."""
        cost = tally.compute_person_minutes(self.town.model, self.losses)
        return float(cost[self.losses.wave == 0].sum()) / tally.HOUR

    @property
    def indirect(self) -> float:
        """The person-hours lost by knock-on effects."""
        return self.tally.total - self.direct


def run_schedule(schedule: Schedule, *, is_whole: bool) -> Run:
    town = inventory_queries.get_town(schedule.inventory, is_whole=is_whole)
    cuts = list(schedule.cuts.all())
    outages = list_outages(town, cuts)
    horizon = max((cut.end for cut in cuts), default=0) + TAIL_MINUTES
    losses = run.run(town.model, outages, horizon)
    counted = tally.tally(town.model, losses)
    return Run(town, schedule, cuts, outages, horizon, losses, counted)


def list_outages(town: Town, cuts: Sequence[Cut]) -> Outages:
    members: dict[str, list[int]] = {}
    for row, service in enumerate(town.services):
        if service.tranche:
            members.setdefault(service.tranche, []).append(row)
    lines = [(row, cut.start, cut.end) for cut in cuts for row in _list_cut_rows(town, members, cut)]
    columns = np.array(lines, np.int64).reshape(-1, 3)
    return Outages(columns[:, 0], columns[:, 1].astype(np.int32), columns[:, 2].astype(np.int32))


def _list_cut_rows(town: Town, members: dict[str, list[int]], cut: Cut) -> list[int]:
    if cut.service_id is None:
        return members.get(cut.tranche, [])
    return [town.rows[cut.service_id]] if cut.service_id in town.rows else []


def compute_chart_window(schedule_run: Run) -> tuple[int, int]:
    """Return the chart's first and last minutes, from before the first cut to after the last recovery."""
    starts = [cut.start for cut in schedule_run.cuts]
    ends = [cut.end for cut in schedule_run.cuts]
    back = schedule_run.losses.end[schedule_run.losses.end != NEVER]
    last = max([*ends, int(back.max(initial=0))], default=0)
    first = max(0, min(starts, default=0) - MARGIN_MINUTES)
    return first - first % MARGIN_MINUTES, min(schedule_run.horizon, last + MARGIN_MINUTES + (-last % MARGIN_MINUTES))


def flag_on_reserve(schedule_run: Run, minute: int) -> Flags:
    """Return a mask of the services that are running on a reserve at this minute."""
    graph = schedule_run.town.model
    down = schedule_run.losses.down_at(minute)
    gate = np.repeat(np.arange(graph.gates), np.diff(graph.fed_from))
    missing = np.bincount(gate, down[graph.suppliers], graph.gates)
    on_reserve = np.zeros(len(graph), bool)
    on_reserve[graph.gate_service[missing > graph.slack]] = True
    return on_reserve & ~down


def flag_affected(schedule_run: Run) -> Flags:
    graph = schedule_run.town.model
    affected = np.zeros(len(graph), bool)
    affected[schedule_run.losses.service] = True
    for minute in sorted({int(start_minute) for start_minute in schedule_run.losses.start}):
        affected |= flag_on_reserve(schedule_run, minute)
    return affected


def list_loss_spans(schedule_run: Run, row: int) -> list[Span]:
    rows = schedule_run.losses.of(row)
    ends = np.minimum(schedule_run.losses.end[rows], schedule_run.horizon)
    return list(zip(schedule_run.losses.start[rows].tolist(), ends.tolist(), strict=True))


def list_reserve_spans(schedule_run: Run, row: int) -> list[Span]:
    graph = schedule_run.town.model
    short: list[Span] = []
    for gate in range(int(graph.gate_from[row]), int(graph.gate_from[row + 1])):
        suppliers = graph.suppliers[graph.fed_from[gate] : graph.fed_from[gate + 1]]
        spans = [span for supplier in suppliers.tolist() for span in list_loss_spans(schedule_run, supplier)]
        short += _find_overlaps(spans, int(graph.slack[gate]))
    return _subtract_spans(merge_spans(short), list_loss_spans(schedule_run, row))


def _find_overlaps(spans: Sequence[Span], slack: int) -> list[Span]:
    """Return the periods during which more than `slack` of the given spans overlap."""
    events = sorted([(start, 1) for start, _ in spans] + [(end, -1) for _, end in spans])
    overlaps = []
    count = 0
    began = 0
    for minute, step in events:
        was_over = count > slack
        count = count + step
        if count > slack and not was_over:
            began = minute
        elif was_over and count <= slack and minute > began:
            overlaps.append((began, minute))
    return overlaps


def merge_spans(spans: Iterable[Span]) -> list[Span]:
    found: list[Span] = []
    for start, end in sorted(spans):
        if found and start <= found[-1][1]:
            found[-1] = (found[-1][0], max(end, found[-1][1]))
        else:
            found.append((start, end))
    return found


def _subtract_spans(spans: Iterable[Span], holes: Iterable[Span]) -> list[Span]:
    left = list(spans)
    for low, high in holes:
        cut = [part for start, end in left for part in ((start, min(end, low)), (max(start, high), end))]
        left = [(start, end) for start, end in cut if start < end]
    return sorted(set(left))
