"""The full list of open items, and the summary at the top of the staff home."""

from typing import Any

from django.core.exceptions import PermissionDenied
from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import render
from django.views.decorators.http import require_safe

from boucle.during.watch import queries as watch_queries
from boucle.during.watch.open_items import queries
from boucle.during.watch.signals.views.pages import parse_page_number
from boucle.during.watch.views import get_room_context, room_view
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.rules import DENIED_MESSAGES
from boucle.foundation.core.params import parse_int
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries

PAGE_SIZE = 50


@require_safe
@room_view
def open_item_list(request: HttpRequest) -> HttpResponseBase:
    """List the open items that the member may see, optionally for one situation or kind."""
    territories = watch_queries.list_visible_territories(request.user)
    if not territories:
        raise PermissionDenied(DENIED_MESSAGES[Right.SEE])
    layout.set_page_context(request, territories[0], None)
    if "part" in request.GET:
        return render(request, "watch/open_items/summary.html", load_summary(request.user))
    number = parse_int(request.GET.get("situation"), None)
    situation = None if number is None else get_room_context(request, number).room.situation
    kind, page = request.GET.get("kind", ""), max(1, parse_page_number(request.GET))
    options: dict[str, Any] = {"situation": situation, "user": request.user, "kind": kind, "limit": PAGE_SIZE}
    groups = queries.list_open_items(**options, offset=(page - 1) * PAGE_SIZE if kind else 0)
    pages = Paginator(range(groups[0].count), PAGE_SIZE).get_page(page) if kind and groups else None
    if pages and pages.number != page:  # the list has shrunk since the link was shown
        groups = queries.list_open_items(**options, offset=pages.start_index() - 1)
    context = {"groups": groups, "of_situation": situation, "kind": kind, "page": pages}
    return render(request, "watch/open_items/list.html", context)


def load_summary(user: accounts_queries.AnyUser) -> dict[str, Any]:
    own = list(accounts_queries.list_scopes(user).values_list("territory", flat=True))
    visible = queries.list_visible_territory_ids(user)
    running = Situation.objects.running().select_related("territory")
    related = running.filter(territories_queries.match_within(own)) | running.filter(territory__inward__inside__in=own)
    situations = (
        related.annotate(can_enter=territories_queries.match_within(visible))
        .distinct()
        .order_by("-activated_at", "-id")
    )
    return {
        "situations": sorted(situations, key=lambda situation: layout.is_exercise_or_test(situation.nature)),
        "groups": queries.list_open_items(user=user, limit=3),
        "sees_everything": bool(visible),
    }


def build_real_crisis_warning(user: accounts_queries.AnyUser) -> dict[str, Any]:
    """Return the template context of the banner that tells an exercise's staff about real crises under way."""
    summary = load_summary(user)
    return {
        "situations": [each for each in summary["situations"] if each.nature == Nature.REAL],
        "urgent_count": queries.count_emergencies(summary["groups"]).own,
    }
