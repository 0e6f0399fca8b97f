"""The list to handle: which stored items a crisis or a member sees, in which tab, and with one row for a household."""

from collections.abc import Collection
from dataclasses import dataclass, replace
from typing import Any

from django.db.models import Count, Q, QuerySet
from django.urls import reverse

from boucle.during.cases.enums import CaseState
from boucle.during.cases.models import Case
from boucle.during.crisis.open_items import ranking
from boucle.during.crisis.open_items.ranking import RankedItem
from boucle.during.crisis.open_items.scope import ScopedCount, match_other_situations
from boucle.during.crisis.people.open_items import build_person
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.core import clock
from boucle.foundation.open_items import queries as stored_queries
from boucle.foundation.open_items import registry
from boucle.foundation.open_items.enums import Tab as Tab
from boucle.foundation.open_items.models import Item
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Within

ORDER = ("late_from", "since", "record_id")  # within a rank
IS_EMERGENCY = Q(is_urgent=True) & ~Q(kind="task")  # an urgent task answers a signal, which is already counted
NO_ROWS = Q(pk=None)


@dataclass(frozen=True)
class TabCounts:
    waiting: int
    ongoing: int
    tasks: int
    emergencies: ScopedCount


def select_items(situation: Situation | None = None, user: accounts_queries.AnyUser | None = None) -> QuerySet[Item]:
    """Select what a crisis lists. Without one, select everything but exercises.

    With `user`, keep only the territories in which that user can see all themes.
    """
    items = stored_queries.select_current()
    if user is not None:
        items = items.filter(_match_visible(list_visible_territory_ids(user), is_in_crisis=situation is not None))
    return items.filter(_match_in_crisis(situation) if situation else match_real())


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
    is_other = match_other_situations("situation", situation) if situation else NO_ROWS
    counts = items.aggregate(
        **{tab.name: Count("pk", filter=_match_tab(tab)) for tab in Tab},
        urgent=Count("pk", filter=IS_EMERGENCY),
        other=Count("pk", filter=IS_EMERGENCY & is_other),
    )
    emergencies = ScopedCount(counts["urgent"] - counts["other"], counts["other"])
    return TabCounts(counts["WAITING"], counts["ONGOING"], counts["TASKS"], emergencies)


def list_rows(
    items: QuerySet[Item],
    situation: Situation | None = None,
    tab: Tab = Tab.WAITING,
    limit: int = 25,
    offset: int = 0,
    user: accounts_queries.AnyUser | None = None,
) -> list[RankedItem]:
    """Pass `user` for a list outside any crisis, which may hold what their group keeps for their commune."""
    stored = list(items.filter(_match_tab(tab)).order_by("list_rank", *ORDER)[offset : offset + limit])
    rows = ranking.load_rows(stored, situation.pk if situation else None, by_household=True)
    return lead_to_readable_page(add_households(rows), user)


def add_households(rows: list[RankedItem]) -> list[RankedItem]:
    """Say whom a message, a request or a task is about, if the territory that holds it also holds their case."""
    ids = [row.stored.case_id for row in rows if row.stored.case_id and row.kind != "party"]
    cases = Case.objects.select_related("situation__territory").in_bulk(ids)
    return [_add_household(row, cases.get(row.stored.case_id)) for row in rows]


def lead_to_readable_page(rows: list[RankedItem], user: accounts_queries.AnyUser | None) -> list[RankedItem]:
    """The group's room would refuse a commune's staff."""
    if user is None or not any(row.stored.commune_id for row in rows):
        return rows
    own = {each["inside"] for each in select_granting(list_visible_territory_ids(user), GroupAccess.NAMES)}
    url = reverse("crisis:escalated")
    return [row if row.item.territory_id in own else replace(row, item=replace(row.item, url=url)) for row in rows]


def _match_visible(territory_ids: list[int], *, is_in_crisis: bool) -> Q:
    granting = select_granting(territory_ids, GroupAccess.NAMES)
    if is_in_crisis:
        return Q(territory__in=granting)
    is_original = Q(holder_id=None) | ~Q(holder_id__in=granting)
    return (Q(territory__in=granting) & is_original) | match_held_for(territory_ids)


def _match_in_crisis(situation: Situation) -> Q:
    """An exercise or a closed crisis lists only its own items.

    A real crisis under way adds some of its territory's: those that no crisis under way holds, and the urgent or shared
    ones of the others.
    """
    is_listed = ~Q(kind__in=[kind.name for kind in registry.get_kinds().values() if kind.is_routine])
    is_own = Q(situation=situation.pk)
    if situation.is_closed or situation.nature not in PUBLIC_NATURES:
        return is_listed & is_own
    real = Situation.objects.public().order_by().values("pk")
    is_left_over = Q(situation=None) | Q(situation__in=real.filter(closed_at__isnull=False))
    is_shared = Q(is_urgent=True) | Q(is_shared=True) | Q(others__gt=0)
    is_inside = Q(territory__in=select_granting([situation.territory_id], GroupAccess.NAMES), holder_id=None)
    return is_listed & (is_own | (is_inside & (is_left_over | (is_shared & Q(situation__in=real)))))


def _match_tab(tab: Tab) -> Q:
    now = clock.now()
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
    if row.item.person or row.kind == "party" or not (case.name and is_readable):
        return row
    return replace(row, item=replace(row.item, person=build_person(case, row.item.title)))
