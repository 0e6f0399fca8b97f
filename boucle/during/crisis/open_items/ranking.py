"""Rank open items of every kind in one list, by severity and then by lateness."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from enum import IntEnum

from boucle.during.crisis.models import Escalation
from boucle.during.crisis.open_items.queries import ItemGroup
from boucle.foundation.core.open_items import OpenItem, Person, if_past

ICONS = {"signal": "inbox", "task": "list-checks", "log_entry": "scroll-text", "alert": "megaphone", "shelter": "house"}
ICONS |= {"need": "hand-helping", "welfare_call": "phone", "alert_calls": "phone", "commitment": "truck"}
ICONS |= {"party": "user-round", "evacuation": "door-open", "transfer": "forward"}
REPORTED_KINDS = {"signal", "need", "welfare_call", "shelter_need", "party", "transfer"}


class Severity(IntEnum):
    DANGER = 0  # an emergency in which a person may be in danger
    URGENT = 1
    LATE = 2
    NORMAL = 3


@dataclass(frozen=True)
class RankedItem:
    item: OpenItem
    group: ItemGroup
    escalation: Escalation | None
    person: Person | None = None  # set by `readings.name_people`

    @property
    def title(self) -> str:
        return self.person.title if self.person else self.item.title

    @property
    def late_since(self) -> datetime | None:
        return if_past(self.item.due_at) or if_past(self.item.unattended_since)

    @property
    def is_overdue(self) -> bool:
        return if_past(self.item.due_at) is not None

    @property
    def severity(self) -> Severity:
        if self.item.is_urgent and self.item.wakes:
            return Severity.DANGER
        if self.item.is_urgent or self.item.wakes:
            return Severity.URGENT
        return Severity.LATE if self.late_since else Severity.NORMAL

    @property
    def tone(self) -> str:
        return ("danger", "warning", "warning", "")[self.severity]

    @property
    def icon(self) -> str:
        return ("triangle-alert", "circle-alert", "clock", ICONS.get(self.group.kind, "circle-dot"))[self.severity]

    @property
    def has_failed_notice(self) -> bool:
        """Whether staff who should have been notified of the item may not have been."""
        notice = self.escalation
        if notice is None or notice.is_with_author:
            return False
        return not notice.sent_count or notice.has_failures or bool(notice.sms_states.get("failed"))

    @property
    def is_elsewhere(self) -> bool:
        return self.group.situation_id is not None and self.item.situation_id not in (None, self.group.situation_id)


def rank_items(groups: Iterable[ItemGroup]) -> list[RankedItem]:
    """Return the groups' items, gravest first."""
    rows = [
        RankedItem(item, group, escalation)
        for group in groups
        for item, escalation in (*group.urgent_rows, *group.other_rows)
    ]
    return sort_rows(rows)


def sort_rows(rows: Iterable[RankedItem]) -> list[RankedItem]:
    return sorted(rows, key=_build_sort_key)


def _build_sort_key(row: RankedItem) -> tuple[Severity, bool, bool, bool, bool, float]:
    # At the same severity, what somebody reported or asked for comes before the crisis team's own work.
    deadline = row.late_since or row.item.due_at
    when = deadline.timestamp() if deadline else float("inf")
    is_own_work = row.group.kind not in REPORTED_KINDS
    is_attended = row.late_since is None
    return row.severity, row.is_elsewhere, is_attended, is_own_work, row.item.is_guessed, when
