"""The part of the list of people that must be phoned about one alert."""

from typing import Any

from django.core.paginator import Page, Paginator
from django.db.models import F
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.views.decorators.http import require_http_methods

from boucle.during.cases import queries
from boucle.during.cases.models import Case
from boucle.during.crisis.alerts import display
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.people.actions import access, calls
from boucle.during.crisis.people.display import Row
from boucle.during.crisis.subscribers.queries import select_waiting_calls
from boucle.during.crisis.views import get_room_context, render_room, room_view
from boucle.foundation.core.params import get_post_int

PAGE_SIZE = 50


@require_http_methods(["GET", "HEAD", "POST"])
@room_view
def call_list(request: HttpRequest, number: int, alert_id: int) -> HttpResponseBase:
    """List the subscribers whom staff must phone about an alert; POST records a call."""
    ctx = get_room_context(request, number)
    alert = get_object_or_404(ctx.room.alerts, pk=alert_id, dispatch__isnull=False)
    if request.method == "POST":
        if case := Case.objects.filter(alert_calls__in=alert.calls.filter(pk=get_post_int(request, "call"))).first():
            calls.record_alert_call(case=case, user=ctx.user, is_reached=request.POST.get("do") == "reached")
        return redirect(request.get_full_path())
    waiting = select_waiting_calls().filter(alert=alert).select_related("subscriber__territory")
    untried_first = waiting.order_by(F("case__tried_at").asc(nulls_first=True), "pk")
    page: Page[Any] = Paginator(untried_first, PAGE_SIZE).get_page(request.GET.get("page"))
    cases = queries.with_current(Case.objects.select_related("situation"), ctx.room.situation)
    roots = cases.in_bulk([call.root for call in page])
    access.log_access(situation=ctx.room.situation, cases=roots.values(), user=ctx.user)
    context = {
        "alert": alert,
        "texts": display.build_alert_texts(alert),
        "is_current": alerts_queries.select_to_pass_on().filter(pk=alert.pk).exists(),
        "page": page,
        "rows": [(call, Row(roots[call.root])) for call in page],
    }
    return render_room(request, ctx, "crisis/people/alert_calls.html", context)
