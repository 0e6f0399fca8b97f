"""Rotating load-shedding schedules, as planned in Belgium and France. Times are in minutes.

Belgium has eight tranches (groups of customers). Tranches 8 to 2 are cut in turn, one per evening, and tranche 1 is
reserved for automatic shedding. France cuts medium-voltage feeders for at most two hours each, from 8:00 to 13:00 and
from 18:00 to 20:00.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

import numpy as np

from boucle.before.dominos.engine.model import Longs, Services
from boucle.before.dominos.engine.timeline import Outages

HOUR = 60
DAY = 24 * 60
BELGIAN_WINDOW = (17 * HOUR, 20 * HOUR)
BELGIAN_ORDER = tuple(str(number) for number in range(8, 1, -1))
FRENCH_WINDOWS = ((8 * HOUR, 10 * HOUR), (10 * HOUR, 12 * HOUR), (18 * HOUR, 20 * HOUR))


@dataclass(frozen=True)
class Cut:
    tranche: str
    start: int
    end: int


def _build_rotation(tranches: Sequence[str], windows: Iterable[tuple[int, int]]) -> list[Cut]:
    return [Cut(tranches[index % len(tranches)], start, end) for index, (start, end) in enumerate(windows)]


def belgian(days: int, order: Sequence[str] = BELGIAN_ORDER) -> list[Cut]:
    """Return the Belgian rotation, which cuts one tranche each evening from 17:00 to 20:00. Minute 0 is midnight."""
    start, end = BELGIAN_WINDOW
    return _build_rotation(order, ((day * DAY + start, day * DAY + end) for day in range(days)))


def french(feeders: Sequence[str], days: int) -> list[Cut]:
    """Return the French rotation, which cuts one group of feeders per two-hour window. Minute 0 is midnight."""
    windows = ((day * DAY + start, day * DAY + end) for day in range(days) for start, end in FRENCH_WINDOWS)
    return _build_rotation(feeders, windows)


def outages(services: Services, cuts: Sequence[Cut]) -> Outages:
    """Turn each cut of a tranche into one outage per service in that tranche. Unknown tranches are ignored."""
    tranches = group_by_tranche(services)
    cut_services = [(tranches[cut.tranche], cut) for cut in cuts if cut.tranche in tranches]
    times = np.array([(cut.start, cut.end) for _, cut in cut_services], np.int32).reshape(-1, 2)
    times = np.repeat(times, [len(rows) for rows, _ in cut_services], axis=0)
    service = np.concatenate([np.empty(0, np.int64), *(rows for rows, _ in cut_services)])
    return Outages(service, times[:, 0].copy(), times[:, 1].copy())


def group_by_tranche(services: Services) -> dict[str, Longs]:
    names = services.tranche.names
    codes = services.tranche.codes
    order = np.argsort(codes, kind="stable")
    bounds = np.searchsorted(codes[order], np.arange(len(names) + 1))
    return {name: order[bounds[code] : bounds[code + 1]] for code, name in enumerate(names) if name}
