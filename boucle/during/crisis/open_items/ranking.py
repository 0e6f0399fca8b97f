"""Give stored items their words, and say how grave each one is."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from django.db.models import Prefetch, QuerySet, prefetch_related_objects
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.during.crisis.models import Escalation
from boucle.foundation.core import clock, fast_select
from boucle.foundation.core.open_items import OpenItem, Person, Words, if_past
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.open_items import registry
from boucle.foundation.open_items.enums import Part, Rank
from boucle.foundation.open_items.models import Item

CHUNK_SIZE = 500  # records in memory; thousands are late after a rush
ICONS = {"signal": "inbox", "task": "list-checks", "log_entry": "scroll-text", "alert": "megaphone", "shelter": "house"}
ICONS |= {"need": "hand-helping", "welfare_call": "phone", "alert_calls": "phone", "commitment": "truck"}
ICONS |= {"party": "user-round", "case_note": "message-circle", "evacuation": "door-open", "transfer": "forward"}


@dataclass(frozen=True)
class RankedItem:
    item: OpenItem
    stored: Item
    rank: int  # its own, or its household's
    escalation: Escalation | None
    is_elsewhere: bool  # it belongs to another crisis than the one that lists it
    is_to_rescue: bool = False  # its household, as its state says. Set by `worklist.add_households`.
    person: Person | None = None  # set by `readings.name_people`
    is_read_only: bool = False  # its commune lets the reader see it, but not act. Set by `worklist.prepare_rows`.
    territory_name: str = ""  # set by `worklist.name_territories`

    @property
    def kind(self) -> str:
        return self.stored.kind

    @property
    def kind_label(self) -> str:
        return str(registry.get_kinds()[self.kind].label)

    @property
    def record_id(self) -> int:
        return self.stored.record_id

    @property
    def others(self) -> int:
        return self.stored.others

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
    def is_just_due(self) -> bool:
        """Its delay would read "0 min"."""
        due_at = if_past(self.item.due_at)
        return due_at is not None and clock.now() - due_at < timedelta(minutes=1)

    @property
    def label(self) -> str:
        if self.rank == Rank.DANGER:
            return pgettext("rank", "To rescue") if self.is_to_rescue or self.kind == "party" else _("Danger reported")
        if self.rank == Rank.URGENT:
            return _("Urgent") if self.item.is_urgent else _("Check for danger")
        labels: dict[int, str] = {
            Rank.POSSIBLE_DANGER: _("Possible danger"),
            Rank.TRANSPORT: pgettext("rank", "To transport"),
            Rank.PRESUMED_TRANSPORT: _("Transport to confirm"),
        }
        return labels.get(self.rank, "")

    @property
    def tone(self) -> str:
        if self.rank <= Rank.POSSIBLE_DANGER:
            return "danger"
        return "warning" if self.rank < Rank.OTHER or self.late_since else ""

    @property
    def icon(self) -> str:
        if self.rank <= Rank.POSSIBLE_DANGER:
            return "triangle-alert"
        if self.rank < Rank.OTHER:
            return "circle-alert"
        return "clock" if self.late_since else ICONS.get(self.kind, "circle-dot")

    @property
    def has_failed_notice(self) -> bool:
        """Whether staff who should have been notified of the item may not have been."""
        notice = self.escalation
        if notice is None or notice.is_with_author:
            return False
        return not notice.sent_count or notice.has_failures or bool(notice.sms_states.get("failed"))


def describe(stored: Sequence[Item]) -> list[tuple[Item, OpenItem]]:
    """Load the words of these items, with one query for each kind. One whose record has just gone is left out."""
    ids = defaultdict(list)
    for each in stored:
        ids[each.kind].append(each.record_id)
    words: dict[tuple[str, int], Words] = {}
    for name, pks in ids.items():
        kind = registry.get_kinds()[name]
        for start in range(0, len(pks), CHUNK_SIZE):
            records = _list_records(name, ids=pks[start : start + CHUNK_SIZE])
            words |= {(name, record.pk): kind.describe(record) for record in records}
    return [(each, _join(each, found)) for each in stored if (found := words.get((each.kind, each.record_id)))]


def load_rows(stored: Sequence[Item], situation_id: int | None, *, by_household: bool = False) -> list[RankedItem]:
    described = describe(stored)
    keys = [item.key for _row, item in described if item.is_urgent or item.unattended_since]
    escalations = Escalation.objects.in_bulk(keys, field_name="key")
    emails = Prefetch("emails", OutgoingEmail.objects.select_related("user").defer("context", "once"))
    prefetch_related_objects(list(escalations.values()), emails, "sms")
    return [
        RankedItem(
            item=item,
            stored=row,
            rank=row.list_rank if by_household else row.rank,
            escalation=_keep_if_current(escalations.get(item.key), item),
            is_elsewhere=situation_id is not None and item.situation_id not in (None, situation_id),
        )
        for row, item in described
    ]


def list_bare_rows(stored: Sequence[Item]) -> list[RankedItem]:
    """Like `load_rows`, without loading who was notified."""
    return [RankedItem(item, row, row.rank, escalation=None, is_elsewhere=False) for row, item in describe(stored)]


def rank_items(groups: Iterable[Any]) -> list[RankedItem]:
    """Return the rows of these `ItemGroup`s, gravest first. A household keeps only its gravest."""
    rows: list[RankedItem] = [row for group in groups for row in group.rows]
    gravest: dict[object, RankedItem] = {}
    for row in sorted(rows, key=lambda row: (row.rank, not row.stored.is_lead)):
        is_household = row.stored.case_id and row.stored.part != Part.WIDER_REPORT
        gravest.setdefault((row.stored.territory_id, row.stored.case_id) if is_household else row.item.key, row)
    return sorted(gravest.values(), key=lambda row: (row.rank, row.stored.late_from, row.stored.since))


def _join(row: Item, words: Words) -> OpenItem:
    described: dict[str, Any] = vars(words) | {"due_at": words.due_at or row.due_at}
    return OpenItem(
        **described,
        key=row.key,
        territory_id=row.territory_id,
        situation_id=row.situation_id,
        since=row.since,
        is_urgent=row.is_urgent,
        is_danger=row.wakes,
        is_guessed=row.is_guessed,
        author_id=row.author_id,
        unattended_since=row.unattended_since,
    )


def _keep_if_current(escalation: Escalation | None, item: OpenItem) -> Escalation | None:
    return escalation if escalation and escalation.still_applies_to(item) else None


@fast_select.cache_sql
def _list_records(kind: str, *, ids: list[int]) -> QuerySet[Any]:
    return registry.get_kinds()[kind].records.filter(pk__in=ids).order_by()
