"""The list of people to account for, its rounds of calls, and its access log."""

from typing import Any, NamedTuple

from django.core.paginator import Paginator
from django.db.models import Case as Switch
from django.db.models import Q, QuerySet, When
from django.http import HttpRequest, HttpResponseBase
from django.utils.translation import gettext as _
from django.utils.translation import pgettext, pgettext_lazy

from boucle.during.cases import queries
from boucle.during.cases import tally as cases_tally
from boucle.during.cases.enums import CaseState
from boucle.during.cases.models import Case
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.orders import addresses
from boucle.during.crisis.people import figures, timeline
from boucle.during.crisis.people.actions import access
from boucle.during.crisis.people.doors import find_doubted_ids
from boucle.during.crisis.people.queries import select_to_phone
from boucle.during.crisis.people.search import search_mentions
from boucle.during.crisis.shelters.forms import SearchForm
from boucle.during.crisis.views import RoomContext, render_room, room_view
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.core import form_pages
from boucle.foundation.open_items.queries import count_possible_dangers
from boucle.foundation.situations.models import Situation

PAGE_SIZE = 30
ALL, DOORS = "all", "doors"
RELEASED_TABS = {"open": ALL, "known": CaseState.SAFE.value, "casualties": CaseState.CASUALTY.value}
NOT_HOME = "return"
# Things to do, whatever the state. The last two count homes and questions, not people.
WORK_TABS = {
    NOT_HOME: (pgettext_lazy("list of people", "Not home yet"), queries.IS_NOT_HOME),
    "displaced": (pgettext_lazy("list of people", "Cannot return"), Q(is_displaced=True)),
    "similar": (pgettext_lazy("list of people", "Listed twice?"), Q(similar_to__isnull=False)),
}


class Tab(NamedTuple):
    name: str
    label: Any
    figure: str = ""


@room_view("GET", "POST")
def people_list(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """List people by state, gravest first. A search is posted, so that no name appears in a URL."""
    situation = ctx.room.situation
    search = SearchForm(form_pages.get_post_data(request))
    tally = cases_tally.count_cases(situation)
    context: dict[str, Any] = {"tally": tally, "search": search, "safe": figures.describe_safe(tally)}
    context["orders"] = orders_in_force = list(addresses.select_evacuated_zones(situation))
    context["unannounced"] = [
        zone for zone in orders_in_force if not situation.is_closed and alerts_queries.find_order_alert(zone) is None
    ]
    context["unplaced_count"] = queries.select_unplaced(situation).count()
    doubted_ids = find_doubted_ids(situation.pk)
    context["doubt"] = figures.describe_doubt(tally, count_possible_dangers(situation))
    if search.is_valid():
        matches = queries.search(situation, search.cleaned_data["query"]).select_related("situation")
        found = list(matches[:PAGE_SIZE])
        context["has_more"] = len(found) == PAGE_SIZE and matches[PAGE_SIZE:].exists()
        context["mentions"] = mentions = search_mentions(situation, search.cleaned_data["query"], ctx.user, found)
        access.log_access(situation=situation, cases=[each.case for each in mentions if each.case], user=ctx.user)
    else:
        context |= _build_page(request, situation, tally, doubted_ids)
        found = list(context["page"])
    access.log_access(situation=situation, cases=found, user=ctx.user)
    context["tabs"] = _list_tabs(tally)
    context["work_tabs"] = _list_work_tabs(situation, tally, context.get("tab", ""))
    context |= {"rows": timeline.build_rows(found, doubted_ids), "has_calls": select_to_phone(situation).exists()}
    return render_room(request, ctx, "crisis/people/list.html", context)


def _build_page(
    request: HttpRequest, situation: Situation, tally: cases_tally.Tally, doubted_ids: frozenset[int]
) -> dict[str, Any]:
    street = request.GET.get("street", "").replace("\x00", "")
    if street:
        tab = ""
        cases = queries.rank(queries.select_cases(situation).filter(street=street))
    else:
        tab = _choose_tab(request.GET.get("show", ""), tally)
        cases = _select_tab(situation, tab, tally)
    if doubted_ids:
        danger = Switch(
            When(queries.match_state(CaseState.RESCUE), then=0), When(pk__in=doubted_ids, then=1), default=2
        )
        cases = cases.order_by(danger, *cases.query.order_by)
    return {"tab": tab, "street": street, "page": Paginator(cases, PAGE_SIZE).get_page(request.GET.get("page"))}


def _choose_tab(asked: str, tally: cases_tally.Tally) -> str:
    tab = RELEASED_TABS.get(asked, asked)
    if tab in (DOORS, *CaseState.values, *WORK_TABS):
        return tab
    has_only_doors = tally.addresses and not (tally.total or tally.rows["named"])
    return DOORS if has_only_doors else ALL


def _select_tab(situation: Situation, tab: str, tally: cases_tally.Tally) -> QuerySet[Case]:
    if tab == DOORS:
        return queries.rank(queries.select_cases(situation).filter(queries.IS_ADDRESS))
    if tab in WORK_TABS:
        _label, condition = WORK_TABS[tab]
        return queries.rank(queries.select_cases(situation).filter(condition))
    people = queries.select_people(situation)
    if tab == ALL:
        return queries.rank_by_state(people)
    state = CaseState(tab)
    partly = [each.pk for each in people.filter(counts__isnull=False) if state in cases_tally.split_by_state(each)]
    is_listed = queries.match_state(state) | Q(pk__in=partly)
    if state == CaseState.TO_CONFIRM and tally.in_doubt:
        is_listed |= queries.match_in_doubt()
    return queries.rank(people.filter(is_listed))


def _list_tabs(tally: cases_tally.Tally) -> list[Tab]:
    tabs = [Tab(ALL, pgettext("list of people", "All"))]
    for state, count in tally.states.items():
        tabs.append(Tab(state.value, state.label, str(count or "")))
    return tabs


def _list_work_tabs(situation: Situation, tally: cases_tally.Tally, current: str) -> list[Tab]:
    tabs = []
    if tally.addresses or current == DOORS:
        tabs.append(Tab(DOORS, _("Doors"), str(tally.open_addresses or "")))
    for name, (label, _condition) in WORK_TABS.items():
        if tally.rows[name] or name == current:
            tabs.append(Tab(name, label, _format_work(situation, tally, name)))
    return tabs


def _format_work(situation: Situation, tally: cases_tally.Tally, tab: str) -> str:
    if tab != NOT_HOME or not tally.rows[tab]:
        return str(tally.rows[tab] or "")
    return str(queries.count_not_home(situation))


@room_view("GET")
def access_log(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Show who has read names from the list of people."""
    situation = ctx.room.situation
    accounts_rules.check_right(ctx.user, Right.DECIDE, territory_id=situation.territory_id, theme_id=None)
    page = Paginator(situation.case_accesses.select_related("user"), PAGE_SIZE).get_page(request.GET.get("page"))
    return render_room(request, ctx, "crisis/people/accesses.html", {"page": page})
