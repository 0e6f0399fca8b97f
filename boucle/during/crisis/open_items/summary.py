"""A crisis's open items, shared between its readers. A resident's emergency never waits for the next summary."""

from collections.abc import Callable, Hashable
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple
from uuid import UUID, uuid4

from boucle.during.crisis.open_items import arrivals
from boucle.during.crisis.open_items.queries import (
    ItemGroup,
    list_groups,
    list_sources_with_items,
    prefetch_messages,
    prepare_urgent_count,
)
from boucle.during.crisis.open_items.ranking import RankedItem, rank_items, sort_rows
from boucle.during.crisis.open_items.scope import ScopedCount
from boucle.during.crisis.open_items.sources import build_signal_source
from boucle.during.crisis.signals import queue
from boucle.during.mutual_aid.queries import needs
from boucle.during.mutual_aid.queries.open_items import build_need_source
from boucle.foundation.core.open_items import ItemSource
from boucle.foundation.live.summaries import Reader
from boucle.foundation.situations.models import Situation

MAX_SHOWN = 5


@dataclass(frozen=True)
class _Part:
    groups: list[ItemGroup]
    rows: list[RankedItem]  # the gravest
    version: UUID

    @property
    def is_full(self) -> bool:
        """Whether so many emergencies are waiting that a new one would rank after those shown."""
        return sum(map(_is_waiting_emergency, self.rows)) == MAX_SHOWN


class _Reported(NamedTuple):
    part: _Part  # with at most one group
    count_urgent: Callable[[], ScopedCount]


class Summary(NamedTuple):
    groups: list[ItemGroup]
    rows: list[RankedItem]  # the gravest
    rows_version: list[UUID]  # changes when the rows are loaded again
    latest: list[arrivals.Arrival]  # the newest emergencies that are not among the rows


def load_summary(reader: Reader, situation: Situation) -> Summary:
    signals_version = queue.get_emergency_version()
    needs_version = needs.get_emergency_version()
    parts = [
        _get_reported(reader, situation, build_signal_source, signals_version),
        _get_reported(reader, situation, build_need_source, needs_version),
        reader.get("open items", lambda: _load_part(list_sources_with_items("signal", "need"), situation)),
    ]
    groups = sorted((group for part in parts for group in part.groups), key=lambda group: not group.urgent_count)
    rows = sort_rows(row for part in parts for row in part.rows)[:MAX_SHOWN]
    latest = []
    if sum(group.urgent_count for group in groups) > MAX_SHOWN:
        for load, version in ((arrivals.list_reports, signals_version), (arrivals.list_requests, needs_version)):
            latest += reader.get(load, partial(load, situation.pk), version=version)
    shown = {row.item.url for row in rows}
    return Summary(groups, rows, [part.version for part in parts], [each for each in latest if each.url not in shown])


def _get_reported(reader: Reader, situation: Situation, build: Callable[[], ItemSource], version: Hashable) -> _Part:
    part, count_urgent = reader.get(
        build, lambda: _load_reported(build(), situation), version=version, is_full=lambda loaded: loaded.part.is_full
    )
    if not part.is_full:
        return part
    urgent = reader.get((build, "count"), count_urgent, version=version)
    return _Part([part.groups[0].with_urgent_count(urgent)], part.rows, part.version)


def _load_reported(source: ItemSource, situation: Situation) -> _Reported:
    return _Reported(_load_part([source], situation), prepare_urgent_count(source, situation))


def _load_part(sources: list[ItemSource], situation: Situation) -> _Part:
    groups = list_groups(sources, situation)
    rows = rank_items(groups)[:MAX_SHOWN]
    prefetch_messages(row.escalation for row in rows if row.escalation)
    return _Part(groups, rows, uuid4())


def _is_waiting_emergency(row: RankedItem) -> bool:
    is_declared = row.item.is_urgent and not row.item.is_guessed
    return is_declared and row.late_since is not None and not row.is_elsewhere
