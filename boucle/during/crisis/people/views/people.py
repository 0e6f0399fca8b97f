"""The list of people to account for, its rounds of calls, and its access log."""

from typing import Any

from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponseBase
from django.utils.translation import pgettext_lazy
from django.views.decorators.http import require_http_methods, require_safe

from boucle.during.cases import queries
from boucle.during.cases import tally as cases_tally
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.people import addresses, figures
from boucle.during.crisis.people.actions import access
from boucle.during.crisis.people.display import Row
from boucle.during.crisis.people.queries import select_to_phone
from boucle.during.crisis.people.search import search_mentions
from boucle.during.crisis.shelters.forms import SearchForm
from boucle.during.crisis.views import RoomContext, get_room_context, render_room, room_view
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.lifecycle.views import form_actions

PAGE_SIZE = 30
FORM_METHODS = ["GET", "HEAD", "POST"]
TAB_LABELS = {
    "open": pgettext_lazy("list of people", "To follow up"),
    "known": pgettext_lazy("list of people", "Accounted for"),
    "return": pgettext_lazy("list of people", "Not home yet"),
    "displaced": pgettext_lazy("list of people", "Cannot return"),
    "casualties": pgettext_lazy("list of people", "Casualties"),
    "similar": pgettext_lazy("list of people", "Listed twice?"),
}


@require_http_methods(FORM_METHODS)
@room_view
def people_list(request: HttpRequest, number: int) -> HttpResponseBase:
    """List who is not accounted for, gravest first. A search is posted, so that no name appears in a URL."""
    ctx = get_room_context(request, number)
    situation = ctx.room.situation
    search = SearchForm(form_actions.get_post_data(request))
    tally = cases_tally.count_cases(situation)
    context: dict[str, Any] = {"tally": tally, "search": search, "safe": figures.describe_safe(tally)}
    context["orders"] = orders_in_force = list(addresses.select_evacuated_zones(situation))
    context["unannounced"] = [
        zone for zone in orders_in_force if not situation.is_closed and alerts_queries.find_order_alert(zone) is None
    ]
    context["unplaced_count"] = queries.select_unplaced(situation).count()
    context["figures"] = figures.list_open_figures(ctx.room, tally)
    if search.is_valid():
        found = list(queries.search(situation, search.cleaned_data["query"]).select_related("situation")[:PAGE_SIZE])
        context["mentions"] = mentions = search_mentions(situation, search.cleaned_data["query"], ctx.user, found)
        access.log_access(situation=situation, cases=[each.case for each in mentions if each.case], user=ctx.user)
    else:
        context |= _build_page(request, ctx, tally)
        found = list(context["page"])
    access.log_access(situation=situation, cases=found, user=ctx.user)
    context["tabs"] = [
        (label, f"?show={name}", tally.rows[name], name == context.get("tab"))
        for name, label in TAB_LABELS.items()
        if tally.rows[name] or name in ("open", context.get("tab"))
    ]
    context |= {"rows": list(map(Row, found)), "has_calls": select_to_phone(situation).exists()}
    return render_room(request, ctx, "crisis/people/list.html", context)


def _build_page(request: HttpRequest, ctx: RoomContext, tally: cases_tally.Tally) -> dict[str, Any]:
    tab = request.GET.get("show", "")
    street = request.GET.get("street", "").replace("\x00", "")
    if tab not in queries.TABS:
        tab = "open" if tally.rows["open"] else "known"
    cases = queries.select_cases(ctx.room.situation)
    cases = cases.filter(street=street) if street else cases.filter(queries.TABS[tab])
    paginator = Paginator(cases, PAGE_SIZE)
    if not street:
        paginator.count = tally.rows[tab]  # already counted
    page = paginator.get_page(request.GET.get("page"))
    page.object_list = queries.list_ranked(ctx.room.situation, cases, (page.number - 1) * PAGE_SIZE, page.end_index())
    return {"tab": "" if street else tab, "street": street, "page": page}


@require_safe
@room_view
def access_log(request: HttpRequest, number: int) -> HttpResponseBase:
    """Show who has read names from the list of people."""
    ctx = get_room_context(request, number)
    situation = ctx.room.situation
    accounts_rules.check_right(ctx.user, Right.DECIDE, territory_id=situation.territory_id, theme_id=None)
    page = Paginator(situation.case_accesses.select_related("user"), PAGE_SIZE).get_page(request.GET.get("page"))
    return render_room(request, ctx, "crisis/people/accesses.html", {"page": page})
