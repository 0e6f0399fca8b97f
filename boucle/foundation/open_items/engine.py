"""Choose, among the items of one household, the row that is shown and the ones that are repeats."""

from collections.abc import Sequence
from typing import Any

from boucle.foundation.open_items.enums import Part, Tab

REPORTS = (Part.REPORT, Part.UNREAD_REPORT)
ALARMS = (*REPORTS, Part.WIDER_REPORT, Part.REQUEST)


def elect(items: Sequence[Any]) -> None:
    """Set `is_repeat`, `is_lead`, `list_rank` and `others` on each item."""
    for item in items:
        item.is_repeat = _is_repeat(item, items)
        item.is_lead = item.part == Part.WIDER_REPORT  # hiding it would hide somebody else
        item.list_rank = item.rank
        item.others = 0
    distinct = [item for item in items if not item.is_repeat]
    lead = min(distinct, key=_build_lead_key)
    lead.is_lead = True
    lead.list_rank = min(item.rank for item in items)
    lead.others = sum(not item.is_lead for item in distinct)


def _is_repeat(item: Any, items: Sequence[Any]) -> bool:
    alarms = [each for each in items if each.is_urgent and each.part in ALARMS]
    if item.part == Part.STATUS:
        return bool(alarms)
    if item.part not in REPORTS or not item.is_urgent:
        return False
    rivals = [each for each in alarms if each.part in REPORTS and each.situation_id == item.situation_id]
    return item is not max(rivals, key=_build_news_key)


def _build_news_key(report: Any) -> tuple[Any, ...]:
    """The report that stands is unread, or else the latest, so that nothing new is hidden."""
    return report.part == Part.UNREAD_REPORT, report.since, report.record_id


def _build_lead_key(item: Any) -> tuple[Any, ...]:
    """What waits comes first. If all is in hand, the lead is what will be late first, since it then waits again."""
    if item.tab == Tab.WAITING:
        return 0, item.rank, item.late_from, item.key
    return 1, item.attend_at is None, item.attend_at or item.since, item.key
