"""Query the open items (anything awaiting staff action) for the dashboard, handover, staff home and closing page."""

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache
from itertools import compress
from typing import Any
from urllib.parse import urlencode

from django.db.models import Count, Prefetch, Q, QuerySet, prefetch_related_objects
from django.urls import reverse

from boucle.before.plans.activation import open_items
from boucle.during.crisis.alerts import open_items as alerts_open_items
from boucle.during.crisis.models import Escalation
from boucle.during.crisis.neighbour_sites import queries as neighbour_sites_queries
from boucle.during.crisis.open_items import duplicate_crises, sources
from boucle.during.crisis.open_items.scope import ScopedCount, match_other_situations
from boucle.during.crisis.people import open_items as people_open_items
from boucle.during.crisis.resources import queries as resources_queries
from boucle.during.crisis.shelters import queries as shelters_queries
from boucle.during.crisis.sources.proposals import queries as proposals_queries
from boucle.during.crisis.subscribers import open_items as subscribers_open_items
from boucle.during.crisis.transfers import queries as transfers_queries
from boucle.during.initiatives.queries import open_items as initiatives_open_items
from boucle.during.mutual_aid.queries import open_items as mutual_aid_open_items
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.core import clock, fast_select
from boucle.foundation.core.counts import exist_together, list_filled_tables
from boucle.foundation.core.open_items import ItemSource, OpenItem
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import GroupAccess

MAX_URGENT_SHOWN = 50  # emergencies may exceed their group's limit, up to this number
CHUNK_SIZE = 500  # rows in memory; thousands are late after a rush
RESPONSES = ("task", "log_entry", "alert")  # they answer an emergency, so counting them would count it twice
NO_ROWS = Q(pk=None)
Provider = Callable[[], list[ItemSource]]
RowFilter = Callable[[ItemSource, QuerySet[Any]], QuerySet[Any]]
SOURCE_PROVIDERS: list[Provider] = []  # registered by the packages above this one


@dataclass(frozen=True)
class ItemGroup:
    kind: str
    label: str
    count: int
    urgent_count: int
    items: list[OpenItem]  # only the most pressing items
    escalations: dict[str, Escalation]  # by item key
    situation_id: int | None  # the situation whose items were listed
    other_count: int  # how many of the counted items belong to another situation
    other_urgent_count: int

    @property
    def scoped(self) -> ScopedCount:
        return ScopedCount(self.count - self.other_count, self.other_count)

    @property
    def scoped_urgent(self) -> ScopedCount:
        return ScopedCount(self.urgent_count - self.other_urgent_count, self.other_urgent_count)

    def with_urgent_count(self, urgent: ScopedCount) -> "ItemGroup":
        return replace(
            self,
            count=self.count + urgent.total - self.urgent_count,
            other_count=self.other_count + urgent.other - self.other_urgent_count,
            urgent_count=urgent.total,
            other_urgent_count=urgent.other,
        )

    @property
    def url(self) -> str:
        query = {"situation": self.situation_id} if self.situation_id else {}
        return f"{reverse('crisis:open_items')}?{urlencode({**query, 'kind': self.kind})}"

    @property
    def urgent_rows(self) -> list[tuple[OpenItem, Escalation | None]]:
        return self._list_rows(is_urgent=True)

    @property
    def other_rows(self) -> list[tuple[OpenItem, Escalation | None]]:
        return self._list_rows(is_urgent=False)

    def _list_rows(self, *, is_urgent: bool) -> list[tuple[OpenItem, Escalation | None]]:
        """Pair each item with its escalation, or with None if no escalation still applies to the item."""
        pairs = [(item, self.escalations.get(item.key)) for item in self.items if item.is_urgent == is_urgent]
        return [(item, found if found and found.still_applies_to(item) else None) for item, found in pairs]

    @property
    def hidden_count(self) -> int:
        return max(0, self.count - len(self.items))


def _list_providers() -> list[Provider]:
    return [
        sources.list_signal_sources,
        transfers_queries.list_item_sources,
        proposals_queries.list_item_sources,
        proposals_queries.list_worsening_item_sources,
        people_open_items.list_item_sources,
        mutual_aid_open_items.list_item_sources,
        initiatives_open_items.list_report_sources,
        alerts_open_items.list_item_sources,
        subscribers_open_items.list_item_sources,
        open_items.list_item_sources,
        sources.list_work_sources,
        duplicate_crises.list_item_sources,
        shelters_queries.list_item_sources,
        resources_queries.list_item_sources,
        neighbour_sites_queries.list_item_sources,
        *SOURCE_PROVIDERS,
    ]


def _list_sources(*skipped_kinds: str) -> list[ItemSource]:
    """Building a provider's queries is slow, so those whose tables are empty are left out."""
    tables = {provider: _map_kinds_to_tables(provider) for provider in _list_providers()}
    filled = list_filled_tables(table for each in tables.values() for table in each.values())
    wanted = {kind for each in tables.values() for kind, table in each.items() if table in filled} - {*skipped_kinds}
    providers = [provider for provider, kinds in tables.items() if wanted.intersection(kinds)]
    return [source for provider in providers for source in provider() if source.kind in wanted]


@cache
def _map_kinds_to_tables(provider: Provider) -> dict[str, str]:
    return {source.kind: source.rows.model._meta.db_table for source in provider()}


def list_open_items(
    *,
    situation: Situation | None = None,
    user: accounts_queries.AnyUser | None = None,
    limit: int = 5,
    kind: str = "",
    offset: int = 0,
) -> list[ItemGroup]:
    """Return the open items grouped by kind. Groups that contain emergencies come first.

    With `user`, keep only the territories in which that user can see all themes. `_select_rows` explains `situation`.
    """
    territory_ids = None if user is None else list_visible_territory_ids(user)
    if territory_ids == []:
        return []
    chosen = _find_sources(kind) if kind else list_sources_with_items()
    groups = list_groups(chosen, situation, territory_ids, limit=limit, offset=offset)
    prefetch_messages({each for group in groups for each in group.escalations.values()})
    return groups


def list_groups(
    chosen: list[ItemSource],
    situation: Situation | None,
    territory_ids: list[int] | None = None,
    *,
    limit: int = 5,
    offset: int = 0,
) -> list[ItemGroup]:
    found = []
    for source in chosen:
        rows = _select_rows(source, situation, territory_ids)
        counts = _count_rows(rows, source, situation)
        if counts["all"]:
            size = max(limit, min(counts["urgent"], MAX_URGENT_SHOWN))
            if size > limit and not offset:  # emergencies fill the list, so the rest need not be sorted
                rows = rows.filter(source.urgent)
            found.append((source, counts, [source.build(row) for row in rows[offset : offset + size]]))
    escalations = _load_escalations([item for _source, _counts, items in found for item in items])
    groups = [
        ItemGroup(
            kind=source.kind,
            label=source.label,
            count=counts["all"],
            urgent_count=counts["urgent"],
            items=items,
            escalations=escalations,
            situation_id=situation.pk if situation else None,
            other_count=counts["other"],
            other_urgent_count=counts["other_urgent"],
        )
        for source, counts, items in found
    ]
    return sorted(groups, key=lambda group: not group.urgent_count)


def select_open(situation: Situation, kind: str) -> QuerySet[Any]:
    return _select_rows(_find_sources(kind)[0], situation, None)


def count_open(situation: Situation, kind: str, *conditions: Q) -> ScopedCount:
    [source] = _find_sources(kind)
    counts = _count_rows(_select_rows(source, situation, None).filter(*conditions), source, situation)
    return ScopedCount(counts["all"] - counts["other"], counts["other"])


def _select_in_event(source: ItemSource, group_id: int, crises: Sequence[Situation]) -> QuerySet[Any]:
    """Select the open items of a group's crises and, if they are real, those of its communes that have no crisis."""
    is_counted = Q(**{f"{source.situation_field}__in": crises})
    if crises[0].nature in PUBLIC_NATURES and not crises[0].is_closed:
        is_inside = territories_queries.match_granting([group_id], GroupAccess.FIGURES, source.territory_field)
        is_counted |= Q(is_inside, **{f"{source.situation_field}__isnull": True})
    return source.rows.filter(is_counted)


def select_in_event(group_id: int, crises: Sequence[Situation], kind: str) -> QuerySet[Any]:
    return _select_in_event(_find_sources(kind)[0], group_id, crises)


def count_event_emergencies(group_id: int, crises: Sequence[Situation]) -> Counter[int]:
    """Count the emergencies of a group's event, by the id of the territory that holds them."""
    skipped = (*RESPONSES, "resource_request")  # a loan has its own card
    watched = [each for each in _list_sources(*skipped) if each.urgent and not each.holder_field]
    counts: Counter[int] = Counter()
    for source in compress(watched, exist_together([each.rows for each in watched])):
        urgent = _select_in_event(source, group_id, crises).filter(source.urgent)
        counts += Counter(urgent.order_by().prefetch_related(None).values_list(source.territory_field, flat=True))
    return counts


def count_emergencies(groups: Iterable[ItemGroup]) -> ScopedCount:
    """Count the emergencies. Urgent tasks are skipped, because their signals are already counted."""
    return sum((group.scoped_urgent for group in groups if group.kind != "task"), ScopedCount())


def prepare_urgent_count(source: ItemSource, situation: Situation) -> Callable[[], ScopedCount]:
    """Return a function that counts a source's emergencies, and builds its SQL only once."""

    @fast_select.cache_values_sql
    def count_by_situation() -> QuerySet[Any, Any]:
        urgent = _select_rows(source, situation, None).filter(source.urgent or NO_ROWS)
        counted: QuerySet[Any, Any] = urgent.order_by().values_list(source.situation_field).annotate(Count("pk"))
        return counted

    def count() -> ScopedCount:
        counts: dict[int | None, int] = dict(count_by_situation())
        return ScopedCount(counts.pop(situation.pk, 0) + counts.pop(None, 0), sum(counts.values()))

    return count


def _find_sources(kind: str) -> list[ItemSource]:
    providers = [each for each in _list_providers() if kind in _map_kinds_to_tables(each)]
    return [source for provider in providers for source in provider() if source.kind == kind]


def list_sources_with_items(*skipped_kinds: str) -> list[ItemSource]:
    candidates = _list_sources(*skipped_kinds)
    return list(compress(candidates, exist_together([source.rows for source in candidates])))


def _count_rows(rows: QuerySet[Any], source: ItemSource, situation: Situation | None) -> dict[str, int]:
    is_urgent = source.urgent or NO_ROWS
    is_other = match_other_situations(source.situation_field, situation) if situation else NO_ROWS
    return rows.aggregate(
        all=Count("pk"),
        urgent=Count("pk", filter=is_urgent),
        other=Count("pk", filter=is_other),
        other_urgent=Count("pk", filter=is_other & is_urgent),
    )


def list_visible_territory_ids(user: accounts_queries.AnyUser) -> list[int]:
    scopes = accounts_queries.list_scopes(user).filter(accounts_queries.match_right(Right.SEE), theme=None)
    return list(scopes.values_list("territory", flat=True))


def list_unattended(
    *, urgent_only: bool = False, territory_ids: Collection[int] = (), narrow: RowFilter | None = None
) -> Iterator[tuple[ItemSource, OpenItem]]:
    """Yield the unattended items of these territories, or else of the whole site, except those of exercises."""
    now = clock.now()
    watched = [each for each in _list_sources() if each.unattended and (each.urgent or not urgent_only)]
    for source in compress(watched, exist_together([each.rows for each in watched])):
        rows = _select_rows(source, None, None).filter(source.unattended)
        if territory_ids:
            rows = rows.filter(**{f"{source.territory_field}__in": territory_ids})
        if narrow:
            rows = narrow(source, rows)
        for row in rows.filter(source.urgent) if urgent_only else rows.iterator(CHUNK_SIZE):
            item = source.build(row)
            if item.unattended_since is not None and item.unattended_since <= now:
                yield source, item


def _select_rows(source: ItemSource, situation: Situation | None, territory_ids: list[int] | None) -> QuerySet[Any]:
    """Select the rows of `source` that staff should see while working on `situation`.

    - No situation: every row, except those of exercises.
    - An exercise or a closed situation: only that situation's rows.
    - An ongoing real crisis: the crisis's rows, plus some other rows from the same territory. These are emergencies,
      rows that match `source.shared`, and rows left without an ongoing situation. Rows of exercises are never added.
    """
    path = source.situation_field
    has_none = Q(**{f"{path}__isnull": True})
    is_real = Q(**{f"{path}__nature__in": PUBLIC_NATURES})
    rows = (
        source.rows
        if territory_ids is None
        else source.rows.filter(
            territories_queries.match_granting(territory_ids, GroupAccess.NAMES, source.territory_field)
        )
    )
    if situation is None:
        if source.holder_field and territory_ids is not None:
            rows = rows.exclude(
                territories_queries.match_granting(territory_ids, GroupAccess.NAMES, source.holder_field)
            )
        return rows.filter(has_none | is_real)
    if source.is_routine:
        return rows.none()
    is_own = Q(**{path: situation.pk})
    if situation.is_closed or situation.nature not in PUBLIC_NATURES or source.holder_field:
        return rows.filter(is_own)
    is_inside = Q(
        territories_queries.match_granting([situation.territory_id], GroupAccess.NAMES, source.territory_field)
    )
    is_left_over = is_real & Q(**{f"{path}__closed_at__isnull": False})
    is_shared = is_real & ((source.urgent or NO_ROWS) | (source.shared or NO_ROWS))
    return rows.filter(is_own | (is_inside & (has_none | is_left_over | is_shared)))


def _load_escalations(items: list[OpenItem]) -> dict[str, Escalation]:
    keys = [item.key for item in items if item.is_urgent or item.unattended_since]
    return Escalation.objects.in_bulk(keys, field_name="key")


def prefetch_messages(escalations: Iterable[Escalation]) -> None:
    emails = Prefetch("emails", OutgoingEmail.objects.select_related("user").defer("context", "once"))
    prefetch_related_objects(list(escalations), emails, "sms")
