"""A crisis's open items, shared between its readers. A resident's emergency never waits for the next summary."""

from boucle.during.crisis.open_items.queries import ItemGroup, list_groups, list_sources_with_items, prefetch_messages
from boucle.during.crisis.open_items.ranking import rank_items
from boucle.during.crisis.open_items.sources import build_signal_source
from boucle.during.crisis.signals import queue
from boucle.during.mutual_aid.queries import needs
from boucle.during.mutual_aid.queries.open_items import build_need_source
from boucle.foundation.core.open_items import ItemSource
from boucle.foundation.live.summaries import Reader
from boucle.foundation.situations.models import Situation

MAX_SHOWN = 5


def list_shared_groups(reader: Reader, situation: Situation) -> list[ItemGroup]:
    signals = reader.get(
        "open signals", lambda: _load_groups([build_signal_source()], situation), version=queue.get_emergency_version()
    )
    requests = reader.get(
        "open needs", lambda: _load_groups([build_need_source()], situation), version=needs.get_emergency_version()
    )
    others = reader.get("open items", lambda: _load_groups(list_sources_with_items("signal", "need"), situation))
    return sorted([*signals, *requests, *others], key=lambda group: not group.urgent_count)


def _load_groups(sources: list[ItemSource], situation: Situation) -> list[ItemGroup]:
    groups = list_groups(sources, situation)
    prefetch_messages(row.escalation for row in rank_items(groups)[:MAX_SHOWN] if row.escalation)
    return groups
