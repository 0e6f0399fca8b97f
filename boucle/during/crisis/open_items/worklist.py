"""The list to handle: which stored items a crisis or a member sees, in which tab, and with one row for a household."""

from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from django.db.models import Count, Q, QuerySet, Value
from django.urls import reverse

from boucle.during.cases.enums import CaseState
from boucle.during.cases.models import Case
from boucle.during.crisis.open_items import ranking
from boucle.during.crisis.open_items.ranking import RankedItem
from boucle.during.crisis.open_items.scope import ScopedCount, match_other_situations
from boucle.during.crisis.people.open_items import build_person
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.core import clock, fast_select, viewer
from boucle.foundation.open_items import queries as stored_queries
from boucle.foundation.open_items import registry
from boucle.foundation.open_items.enums import Tab as Tab
from boucle.foundation.open_items.models import Item
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory, Within

ORDER = ("late_from", "since", "record_id")  # within a rank
IS_EMERGENCY = Q(is_urgent=True) & ~Q(kind="task")  # an urgent task answers a signal, which is already counted
NO_ROWS = Q(pk=None)


@dataclass(frozen=True)
class TabCounts:
    waiting: int
    ongoing: int
    tasks: int
    emergencies: ScopedCount
    urgent_ongoing: int  # rows


def select_items(situation: Situation | None = None, user: accounts_queries.AnyUser | None = None) -> QuerySet[Item]:
    """Select what a crisis lists. Without one, select everything but exercises.

    With `user`, keep only the territories in which that user can see all themes.
    """
    items = stored_queries.select_current()
    if user is not None:
        items = items.filter(match_visible(list_visible_territory_ids(user), is_in_crisis=situation is not None))
    return items.filter(
        _match_in_crisis(situation.pk, _find_served_territory(situation)) if situation else match_real()
    )


def list_visible_territory_ids(user: accounts_queries.AnyUser) -> list[int]:
    scopes = accounts_queries.list_scopes(user).filter(accounts_queries.match_right(Right.SEE), theme=None)
    return list(scopes.values_list("territory", flat=True))


def match_real() -> Q:
    return Q(situation=None) | Q(situation__in=Situation.objects.public().order_by().values("pk"))


def match_held_for(commune_ids: Collection[int]) -> Q:
    """Match the emergencies that a group holds for these communes. One that runs a crisis is offered them instead."""
    in_crisis = Situation.objects.running().public().order_by().values("territory")
    return Q(commune_id__in=commune_ids, is_urgent=True) & ~Q(commune_id__in=in_crisis)


def select_granting(territory_ids: Collection[int], access: GroupAccess) -> QuerySet[Within, Any]:
    return Within.objects.granting(access).filter(outside__in=territory_ids).order_by().values("inside")


def count_tabs(items: QuerySet[Item], situation: Situation | None = None) -> TabCounts:
    return _read_counts(items.aggregate(**_build_counts(situation.pk if situation else None, clock.now())))


def count_crisis_tabs(situation: Situation) -> TabCounts:
    """Count all of `select_items(situation)`. Every staff page asks for this, for its menu."""
    [counts] = _count_in_crisis(situation.pk, _find_served_territory(situation), now=stored_queries.start_reading())
    return _read_counts(counts)


def list_rows(
    items: QuerySet[Item],
    situation: Situation | None = None,
    tab: Tab = Tab.WAITING,
    limit: int = 25,
    offset: int = 0,
    user: accounts_queries.AnyUser | None = None,
) -> list[RankedItem]:
    """Pass `user` for a list outside any crisis, which may hold what their group keeps for their commune."""
    stored = list(items.filter(_match_tab(tab, clock.now())).order_by("list_rank", *ORDER)[offset : offset + limit])
    rows = ranking.load_rows(stored, situation.pk if situation else None, by_household=True)
    return prepare_rows(rows, user, situation)


def prepare_rows(
    rows: list[RankedItem], user: accounts_queries.AnyUser | None, situation: Situation | None
) -> list[RankedItem]:
    rows = _mark_read_only(rows, user, situation)
    rows = lead_to_readable_page(add_households(_withhold_titles(rows, user)), user)
    return name_territories(rows, list_visible_territory_ids(user)) if user and rows else rows


def name_territories(rows: list[RankedItem], own_ids: Collection[int]) -> list[RankedItem]:
    """Say whose each row is, unless it is that of the reader's only territory."""
    ids = {row.stored.territory_id for row in rows if set(own_ids) != {row.stored.territory_id}}
    names = dict(Territory.objects.filter(pk__in=ids).values_list("pk", "name")) if ids else {}
    return [replace(row, territory_name=names.get(row.stored.territory_id, "")) for row in rows]


def add_households(rows: list[RankedItem]) -> list[RankedItem]:
    """Say whom a message, a request or a task is about, if the territory that holds it also holds their case."""
    ids = [row.stored.case_id for row in rows if row.stored.case_id and row.kind != "party"]
    cases = {case.pk: case for case in _list_cases(ids=ids)} if ids else {}
    return [_add_household(row, cases.get(row.stored.case_id or 0)) for row in rows]


def lead_to_readable_page(rows: list[RankedItem], user: accounts_queries.AnyUser | None) -> list[RankedItem]:
    """The group's room would refuse a commune's staff."""
    if user is None or not any(row.stored.commune_id for row in rows):
        return rows
    own = {each["inside"] for each in select_granting(list_visible_territory_ids(user), GroupAccess.NAMES)}
    url = reverse("crisis:escalated")
    return [row if row.item.territory_id in own else replace(row, item=replace(row.item, url=url)) for row in rows]


def _mark_read_only(
    rows: list[RankedItem], user: accounts_queries.AnyUser | None, situation: Situation | None
) -> list[RankedItem]:
    """A list may mix territories where its reader operates with others that they only see.

    A crisis's list without `user` is shared by its staff, who then have the rights of the crisis's territory.
    """
    own_id = situation.territory_id if situation else None
    if (user is None and own_id is None) or all(row.stored.territory_id == own_id for row in rows):
        return rows
    acting: Any = [own_id]
    if user is not None:
        scopes = accounts_queries.list_scopes(user).filter(accounts_queries.match_right(Right.OPERATE), theme=None)
        acting = scopes.values("territory")
    granting = select_granting(acting, accounts_queries.get_needed_access(Right.OPERATE))
    operated = {each["inside"] for each in granting}
    return [replace(row, is_read_only=not operated & {row.stored.territory_id, row.stored.commune_id}) for row in rows]


def _withhold_titles(rows: list[RankedItem], user: accounts_queries.AnyUser | None) -> list[RankedItem]:
    if viewer.hides_notes():
        return [_withhold_title(row) for row in rows]
    return [_withhold_title(row) if user and row.is_read_only else row for row in rows]


def _withhold_title(row: RankedItem) -> RankedItem:
    return replace(row, item=replace(row.item, title=row.item.discreet_title or row.item.title))


def match_visible(territory_ids: list[int], *, is_in_crisis: bool) -> Q:
    granting = select_granting(territory_ids, GroupAccess.NAMES)
    if is_in_crisis:
        return Q(territory__in=granting)
    is_original = Q(holder_id=None) | ~Q(holder_id__in=granting)
    return (Q(territory__in=granting) & is_original) | match_held_for(territory_ids)


def _find_served_territory(situation: Situation) -> int | None:
    """An exercise or a closed crisis has none, and lists only its own items."""
    return None if situation.is_closed or situation.nature not in PUBLIC_NATURES else situation.territory_id


def _match_in_crisis(situation_id: int, territory_id: int | None) -> Q:
    """Match a crisis's own items, and some of the territory that it serves.

    These are the items that no crisis under way holds, and the urgent or shared ones of the others.
    """
    is_listed = ~Q(kind__in=[kind.name for kind in registry.get_kinds().values() if kind.is_routine])
    is_own = Q(situation=situation_id)
    if territory_id is None:
        return is_listed & is_own
    real = Situation.objects.public().order_by().values("pk")
    is_left_over = Q(situation=None) | Q(situation__in=real.filter(closed_at__isnull=False))
    is_shared = Q(is_urgent=True) | Q(is_shared=True) | Q(others__gt=0)
    is_inside = Q(territory__in=select_granting([territory_id], GroupAccess.NAMES), holder_id=None)
    return is_listed & (is_own | (is_inside & (is_left_over | (is_shared & Q(situation__in=real)))))


def _match_tab(tab: Tab, now: datetime) -> Q:
    conditions = {
        Tab.WAITING: Q(tab=Tab.WAITING) | Q(tab=Tab.ONGOING, attend_at__lte=now),
        Tab.ONGOING: Q(tab=Tab.ONGOING) & (Q(attend_at=None) | Q(attend_at__gt=now)),
        Tab.TASKS: Q(tab=Tab.TASKS),
    }
    return conditions[tab] & Q(is_lead=True)


def _add_household(row: RankedItem, case: Case | None) -> RankedItem:
    if case is None:
        return row
    row = replace(row, is_to_rescue=case.state == CaseState.RESCUE)
    is_readable = case.situation.territory_id == row.item.territory_id
    is_named = row.item.person is not None and row.kind != "signal"  # a signal names only its sender
    if is_named or row.kind == "party" or not (case.name and is_readable):
        return row
    return replace(row, item=replace(row.item, person=build_person(case, row.item.title)))


@fast_select.cache_sql
def _list_cases(*, ids: list[int]) -> QuerySet[Case]:
    return Case.objects.select_related("situation__territory").filter(pk__in=ids)


@fast_select.cache_sql
def _count_in_crisis(situation_id: int, territory_id: int | None, *, now: datetime) -> QuerySet[Any, Any]:
    items = stored_queries.select_open_at(now).filter(_match_in_crisis(situation_id, territory_id))
    # Grouping by a constant gives what `aggregate` does, without running the query.
    counts: QuerySet[Any, Any] = items.order_by().values(whole=Value(1)).annotate(**_build_counts(situation_id, now))
    return counts


def _build_counts(situation_id: int | None, now: datetime) -> dict[str, Count]:
    is_other = match_other_situations("situation", situation_id) if situation_id else NO_ROWS
    counts = {tab.name: Count("pk", filter=_match_tab(tab, now)) for tab in Tab}
    if situation_id:  # that tab leads to the crisis's board, which also has the tasks that answer a signal
        counts[Tab.TASKS.name] = Count("pk", filter=Q(kind="task", situation=situation_id))
    counts["urgent_ongoing"] = Count("pk", filter=_match_tab(Tab.ONGOING, now) & Q(is_urgent=True))
    return counts | {"urgent": Count("pk", filter=IS_EMERGENCY), "other": Count("pk", filter=IS_EMERGENCY & is_other)}


def _read_counts(counts: dict[str, int]) -> TabCounts:
    emergencies = ScopedCount(counts["urgent"] - counts["other"], counts["other"])
    return TabCounts(counts["WAITING"], counts["ONGOING"], counts["TASKS"], emergencies, counts["urgent_ongoing"])
