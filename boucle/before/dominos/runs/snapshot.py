"""The state of a simulated outage at one minute (services lost, on reserve, next to fail), and its SVG map."""

from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.before.dominos import wording
from boucle.before.dominos.models import Service
from boucle.before.dominos.runs import simulation
from boucle.before.dominos.runs.simulation import Run
from boucle.commons.maps import engine as maps_engine
from boucle.commons.maps.queries import background
from boucle.foundation.core import formatting

MAX_NAMES = 6
WIDTH, HEIGHT = 640, 420
MIN_RADIUS_METRES = 200
MAX_NUMBERED_MARKS = 30  # numbered marks are also listed beside the map
MAX_DOTS = 400
MARK_SPACING = 30


@dataclass(frozen=True)
class StateGroup:
    tone: str
    title: str
    names: str


@dataclass(frozen=True)
class Snapshot:
    minute: int
    clock: str
    lost: list[int]  # service rows
    on_reserve: list[int]
    groups: list[StateGroup]
    next_clock: str
    next_names: str


def build_snapshot(run: Run, minute: int) -> Snapshot:
    down = run.losses.down_at(minute)
    reserve_flags = simulation.flag_on_reserve(run, minute)
    lost, on_reserve = (_sort_by_people(run, np.flatnonzero(flags).tolist()) for flags in (down, reserve_flags))
    count_up = len(run.town.services) - len(lost) - len(on_reserve)
    running = ngettext("%(count)s running", "%(count)s running", count_up)
    groups = []
    if lost:
        groups.append(StateGroup("danger", _format_stopped(len(lost)), _format_names(run, lost)))
    if on_reserve:
        names = _format_reserve_names(run, on_reserve, minute)
        groups.append(StateGroup("warning", _format_on_reserve(len(on_reserve)), names))
    if count_up:
        groups.append(StateGroup("success", running % {"count": formatting.format_integer(count_up)}, ""))
    return Snapshot(minute, wording.format_clock(minute), lost, on_reserve, groups, *_find_next_break(run, minute))


def _sort_by_people(run: Run, rows: Sequence[int]) -> list[int]:
    services = run.town.services
    return sorted((int(row) for row in rows), key=lambda row: (not services[row].is_vital, -services[row].people, row))


def _format_stopped(count: int) -> str:
    return ngettext("%(count)s stopped", "%(count)s stopped", count) % {"count": formatting.format_integer(count)}


def _format_on_reserve(count: int) -> str:
    return ngettext("%(count)s on a reserve", "%(count)s on a reserve", count) % {
        "count": formatting.format_integer(count)
    }


def _format_names(run: Run, rows: Sequence[int]) -> str:
    return _truncate_names([run.town.services[row].name for row in rows])


def _truncate_names(names: list[str]) -> str:
    if len(names) <= MAX_NAMES:
        return ", ".join(names)
    more = len(names) - MAX_NAMES + 1
    message = ngettext("and %(count)s other", "and %(count)s others", more) % {"count": formatting.format_integer(more)}
    return f"{', '.join(names[: MAX_NAMES - 1])} {message}"


def _format_reserve_names(run: Run, rows: Sequence[int], minute: int) -> str:
    return _truncate_names(
        [_format_time_left(run.town.services[row], _find_time_left(run, row, minute)) for row in rows]
    )


def _format_time_left(service: Service, minutes: int | None) -> str:
    if minutes is None:
        return service.name
    return _("%(name)s (%(time)s left)") % {"name": service.name, "time": formatting.format_duration(minutes)}


def _find_time_left(run: Run, row: int, minute: int) -> int | None:
    """Return the minutes until the service is lost, or None if supply returns before its reserve runs out."""
    for start, end in simulation.list_reserve_spans(run, row):
        if start <= minute < end:
            return end - minute if any(lost == end for lost, _ in simulation.list_loss_spans(run, row)) else None
    return None


def _find_next_break(run: Run, minute: int) -> tuple[str, str]:
    later = run.losses.start[run.losses.start > minute]
    if not len(later):
        return "", ""
    first = int(later.min())
    rows = run.losses.service[run.losses.start == first]
    return wording.format_clock(first), _format_names(run, _sort_by_people(run, rows.tolist()))


@dataclass(frozen=True)
class MapMark:
    number: int
    x: float
    y: float
    state: str  # "lost" or "standing"
    name: str
    code: str

    @property
    def shape(self) -> str:
        """The mark's SVG path. A stopped service is a square, and a service on reserve is a diamond."""
        if self.state == "lost":
            return f"M{self.x - 11} {self.y - 11}h22v22h-22z"
        return f"M{self.x} {self.y - 14}l14 14-14 14-14-14z"

    @property
    def y_text(self) -> float:
        return self.y + 4.5


@dataclass(frozen=True)
class SnapshotMap:
    ground: background.Background
    marks: list[MapMark]
    leaders: str  # SVG path from each mark that made way for another to its true position
    dots: str  # SVG path of the running services
    unplaced: list[tuple[str, str, str]]  # (code, name, state) of the affected services that have no position


def build_snapshot_map(run: Run, snapshot: Snapshot) -> SnapshotMap | None:
    services = run.town.services
    territory = run.schedule.inventory.territory
    located = [row for row, service in enumerate(services) if service.lat is not None and service.lon is not None]
    points = [(float(services[row].lat or 0), float(services[row].lon or 0)) for row in located]
    box = background.choose_box(territory, points, radius=MIN_RADIUS_METRES) if points else None
    if box is None:
        return None
    ground = background.build_background(territory, box, WIDTH, HEIGHT)
    positions = dict(zip(located, background.project_points(ground.view, points), strict=True))
    affected = [(row, "lost") for row in snapshot.lost] + [(row, "standing") for row in snapshot.on_reserve]
    numbered = [item for item in affected if item[0] in positions][:MAX_NUMBERED_MARKS]
    origins = [positions[row] for row, _state in numbered]
    spots = maps_engine.spread(origins, MARK_SPACING, WIDTH, HEIGHT)
    busy = {row for row, _state in affected}
    return SnapshotMap(
        ground,
        [
            MapMark(
                index + 1, round(spots[index][0]), round(spots[index][1]), state, services[row].name, services[row].code
            )
            for index, (row, state) in enumerate(numbered)
        ],
        "".join(f"M{x} {y}L{to[0]} {to[1]}" for (x, y), to in zip(origins, spots, strict=True) if (x, y) != to),
        "".join(f"M{positions[row][0]} {positions[row][1]}h0" for row in located[:MAX_DOTS] if row not in busy),
        [(services[row].code, services[row].name, state) for row, state in affected if row not in positions],
    )
