"""The open items by kind, for the handover, the closing page, reports and reminders."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlencode

from django.db.models import Case as Switch
from django.db.models import Count, Q, QuerySet, When
from django.db.models.functions import Coalesce
from django.urls import reverse

from boucle.during.cases import tally as cases_tally
from boucle.during.cases.models import Case
from boucle.during.crisis.open_items import ranking, worklist
from boucle.during.crisis.open_items.ranking import RankedItem
from boucle.during.crisis.open_items.scope import ScopedCount, match_other_situations
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.core import clock
from boucle.foundation.core.open_items import OpenItem
from boucle.foundation.open_items import queries as stored_queries
from boucle.foundation.open_items import registry
from boucle.foundation.open_items.models import Item
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.enums import GroupAccess

MAX_URGENT_SHOWN = 50  # emergencies may exceed their group's limit, up to this number
RESPONSES = ("task", "log_entry", "alert")  # they answer an emergency, so counting them would count it twice


@dataclass(frozen=True)
class ItemGroup:
    kind: str
    label: str
    count: int
    urgent_count: int
    other_count: int  # how many of the counted items belong to another situation
    other_urgent_count: int
    rows: list[RankedItem]  # only the most pressing
    situation_id: int | None  # the situation whose items were listed

    @property
    def items(self) -> list[OpenItem]:
        return [row.item for row in self.rows]

    @property
    def scoped(self) -> ScopedCount:
        return ScopedCount(self.count - self.other_count, self.other_count)

    @property
    def scoped_urgent(self) -> ScopedCount:
        return ScopedCount(self.urgent_count - self.other_urgent_count, self.other_urgent_count)

    @property
    def url(self) -> str:
        query = {"situation": self.situation_id} if self.situation_id else {}
        return f"{reverse('crisis:open_items')}?{urlencode({**query, 'kind': self.kind})}"

    @property
    def hidden_count(self) -> int:
        return max(0, self.count - len(self.rows))


def list_open_items(
    *,
    situation: Situation | None = None,
    user: accounts_queries.AnyUser | None = None,
    limit: int = 5,
    kind: str = "",
) -> list[ItemGroup]:
    """Return the items of `worklist.select_items`, grouped by kind. Groups that contain emergencies come first."""
    items = worklist.select_items(situation, user)
    counts = _count_by_kind(items.filter(kind=kind) if kind else items, situation)
    stored: list[Item] = []
    for name, count in counts.items():
        size = limit and max(limit, min(count["urgent_count"], MAX_URGENT_SHOWN))
        stored += items.filter(kind=name).order_by("-is_urgent", "rank", *worklist.ORDER)[:size]
    situation_id = situation.pk if situation else None
    rows = worklist.prepare_rows(ranking.load_rows(stored, situation_id), user, situation)
    groups = [
        ItemGroup(
            kind=name,
            label=str(each.label),
            rows=[row for row in rows if row.kind == name],
            situation_id=situation_id,
            **counts[name],
        )
        for name, each in registry.get_kinds().items()
        if name in counts
    ]
    return sorted(groups, key=lambda group: not group.urgent_count)


def select_open(situation: Situation, kind: str) -> QuerySet[Any]:
    return _select_records(worklist.select_items(situation), kind)


def count_open(situation: Situation, kind: str, *conditions: Q) -> ScopedCount:
    """`conditions` are about the kind's records."""
    items = worklist.select_items(situation).filter(kind=kind)
    if conditions:
        items = items.filter(record_id__in=_select_records(items, kind).filter(*conditions).values("pk"))
    counts = items.aggregate(
        all=Count("pk"), other=Count("pk", filter=match_other_situations("situation", situation.pk))
    )
    return ScopedCount(counts["all"] - counts["other"], counts["other"])


def select_in_event(group_id: int, crises: Sequence[Situation], kind: str) -> QuerySet[Any]:
    return _select_records(_select_in_event(group_id, crises), kind)


def count_event_emergencies(group_id: int, crises: Sequence[Situation]) -> Counter[int]:
    """Count the emergencies of a group's event, by the id of their commune, or else of the group."""
    skipped = (*RESPONSES, "resource_request")  # a loan has its own card
    urgent = _select_in_event(group_id, crises).filter(is_urgent=True, holder_id=None).exclude(kind__in=skipped)
    departed = [
        When(case_id__in=Case.objects.filter(lives_there).values("pk"), then=pk)
        for pk, lives_there in cases_tally.match_departed([each.pk for each in crises]).items()
    ]
    home = Switch(*departed, default="territory", output_field=Item._meta.pk)
    by_place = urgent.order_by().values_list(Coalesce("commune_id", home, output_field=Item._meta.pk))
    return Counter(dict(by_place.annotate(Count("pk"))))


def count_emergencies(groups: Iterable[ItemGroup]) -> ScopedCount:
    """Count the emergencies. Urgent tasks are skipped, because their signals are already counted."""
    return sum((group.scoped_urgent for group in groups if group.kind != "task"), ScopedCount())


def select_unattended() -> QuerySet[Item]:
    """Select the unattended items of the whole site, except those of exercises."""
    return worklist.select_items().filter(attend_at__lte=clock.now()).order_by("rank", *worklist.ORDER)


def _count_by_kind(items: QuerySet[Item], situation: Situation | None) -> dict[str, dict[str, int]]:
    is_urgent = Q(is_urgent=True)
    is_other = match_other_situations("situation", situation.pk) if situation else worklist.NO_ROWS
    rows: Any = items.order_by().values("kind")
    rows = rows.annotate(
        count=Count("pk"),
        urgent_count=Count("pk", filter=is_urgent),
        other_count=Count("pk", filter=is_other),
        other_urgent_count=Count("pk", filter=is_other & is_urgent),
    )
    return {row.pop("kind"): row for row in rows}


def _select_records(items: QuerySet[Item], kind: str) -> QuerySet[Any]:
    ids = items.filter(kind=kind).order_by().values("record_id")
    records: QuerySet[Any] = registry.get_kinds()[kind].records.model._base_manager.filter(pk__in=ids)
    return records


def _select_in_event(group_id: int, crises: Sequence[Situation]) -> QuerySet[Item]:
    """Select the open items of a group's crises and, if they are real, those of its communes that have no crisis."""
    is_counted = Q(situation__in=crises)
    if crises[0].nature in PUBLIC_NATURES and not crises[0].is_closed:
        is_counted |= Q(territory__in=worklist.select_granting([group_id], GroupAccess.FIGURES), situation=None)
    return stored_queries.select_current().filter(is_counted)
