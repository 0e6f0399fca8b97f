"""A crisis's open items, shared between its readers. A resident's emergency never waits for the next summary."""

from collections.abc import Callable, Hashable
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple

from boucle.during.crisis.open_items import arrivals
from boucle.during.crisis.open_items.queries import (
    ItemGroup,
    list_groups,
    list_sources_with_items,
    prefetch_messages,
    prepare_urgent_count,
)
from boucle.during.crisis.open_items.ranking import RankedItem, rank_items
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
class _Reported:
    groups: list[ItemGroup]  # at most one
    count_urgent: Callable[[], ScopedCount]
    is_full: bool  # so many emergencies are waiting that a new one would rank after those shown


class Summary(NamedTuple):
    groups: list[ItemGroup]
    rows: list[RankedItem]  # the gravest
    latest: list[arrivals.Arrival]  # the newest emergencies that are not among the rows


def load_summary(reader: Reader, situation: Situation) -> Summary:
    signals_version, needs_version = queue.get_emergency_version(), needs.get_emergency_version()
    groups = [
        *_list_reported(reader, situation, build_signal_source, signals_version),
        *_list_reported(reader, situation, build_need_source, needs_version),
        *reader.get("open items", lambda: _load_groups(list_sources_with_items("signal", "need"), situation)),
    ]
    groups.sort(key=lambda group: not group.urgent_count)
    rows, latest = rank_items(groups)[:MAX_SHOWN], []
    if sum(group.urgent_count for group in groups) > MAX_SHOWN:
        for load, version in ((arrivals.list_reports, signals_version), (arrivals.list_requests, needs_version)):
            latest += reader.get(load, partial(load, situation.pk), version=version)
    return Summary(groups, rows, [each for each in latest if each.url not in {row.item.url for row in rows}])


def _list_reported(
    reader: Reader, situation: Situation, build: Callable[[], ItemSource], version: Hashable
) -> list[ItemGroup]:
    found = reader.get(
        build, lambda: _load_reported(build(), situation), version=version, is_full=lambda loaded: loaded.is_full
    )
    if not found.is_full:
        return found.groups
    return [found.groups[0].with_urgent_count(reader.get((build, "count"), found.count_urgent, version=version))]


def _load_reported(source: ItemSource, situation: Situation) -> _Reported:
    groups = _load_groups([source], situation)
    declared = [row for row in rank_items(groups) if row.item.is_urgent and not row.item.is_guessed]
    waiting = [row for row in declared if row.late_since and not row.is_elsewhere]
    return _Reported(groups, prepare_urgent_count(source, situation), is_full=len(waiting) >= queue.PAGE_SIZE)


def _load_groups(sources: list[ItemSource], situation: Situation) -> list[ItemGroup]:
    groups = list_groups(sources, situation)
    prefetch_messages(row.escalation for row in rank_items(groups)[:MAX_SHOWN] if row.escalation)
    return groups
