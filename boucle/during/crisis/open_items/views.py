"""The full list of open items, and the inbox of the staff home."""

from typing import Any

from django.core.exceptions import PermissionDenied
from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import render
from django.views.decorators.http import require_safe

from boucle.commons.moderation.enums import Tab
from boucle.commons.moderation.queries import queue as moderation_queue
from boucle.during.crisis import queries as crisis_queries
from boucle.during.crisis.open_items import queries, ranking, worklist
from boucle.during.crisis.open_items.actions import readings
from boucle.during.crisis.signals.views.pages import parse_page_number
from boucle.during.crisis.views import get_room_context, room_view
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.rules import DENIED_MESSAGES
from boucle.foundation.core.params import parse_int
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import GroupAccess, Level

PAGE_SIZE = 25
OVERVIEW_SIZE = 5  # of each kind, on the page that lists them all
INBOX_ITEMS, INBOX_FICHES = 5, 3


@require_safe
@room_view
def open_item_list(request: HttpRequest) -> HttpResponseBase:
    """List the open items that the member may see, optionally for one situation or kind."""
    territories = crisis_queries.list_visible_territories(request.user)
    if not territories:
        raise PermissionDenied(DENIED_MESSAGES[Right.SEE])
    layout.set_page_context(request, territories[0], None)
    if "part" in request.GET:
        return render(request, "crisis/open_items/summary.html", load_inbox(request.user))
    number = parse_int(request.GET.get("situation"), None)
    situation = None if number is None else get_room_context(request, number).room.situation
    kind = request.GET.get("kind", "")
    page = max(1, parse_page_number(request.GET))
    limit = PAGE_SIZE if kind else OVERVIEW_SIZE
    options: dict[str, Any] = {"situation": situation, "user": request.user, "kind": kind, "limit": limit}
    groups = queries.list_open_items(**options, offset=(page - 1) * PAGE_SIZE if kind else 0)
    pages = Paginator(range(groups[0].count), PAGE_SIZE).get_page(page) if kind and groups else None
    if pages and pages.number != page:  # the list has shrunk since the link was shown
        groups = queries.list_open_items(**options, offset=pages.start_index() - 1)
    context = {"groups": groups, "of_situation": situation, "kind": kind, "page": pages}
    return render(request, "crisis/open_items/list.html", context)


def load_inbox(user: Any) -> dict[str, Any]:
    """Return the staff home's crises, its gravest open items and its first fiches to moderate."""
    summary = load_summary(user)
    waiting = moderation_queue.build_queue(user, Tab.MINE).order
    groups = summary["groups"]
    return summary | {
        "rows": readings.name_people(ranking.rank_items(groups)[:INBOX_ITEMS], user),
        "entries": moderation_queue.list_queue_entries(waiting[:INBOX_FICHES], user),
        "urgent_count": queries.count_emergencies(groups),
        "reader": user,
        "fiche_count": len(waiting),
        "inbox_count": len(waiting) + sum(group.count for group in groups),
    }


def load_summary(user: accounts_queries.AnyUser) -> dict[str, Any]:
    scopes = list(accounts_queries.list_scopes(user))
    own = {each.territory_id: each.territory.level for each in scopes}
    hosted = [each.territory_id for each in scopes if not each.territory.has_left]
    visible = worklist.list_visible_territory_ids(user)
    running = Situation.objects.running().select_related("territory")
    inside = running.filter(territories_queries.match_granting(own, GroupAccess.FIGURES))
    related = inside | running.filter(territory__inward__inside__in=hosted)
    situations = (
        related.annotate(can_enter=territories_queries.match_granting(visible, GroupAccess.NAMES))
        .distinct()
        .order_by("-activated_at", "-id")
    )
    return {
        "situations": sorted(situations, key=lambda situation: layout.is_exercise_or_test(situation.nature)),
        "groups": queries.list_open_items(user=user, limit=INBOX_ITEMS),
        "sees_everything": bool(visible),
        "has_communes": any(level != Level.COMMUNE for level in own.values()),
    }


def build_real_crisis_warning(user: accounts_queries.AnyUser) -> dict[str, Any]:
    """Return the template context of the banner that tells an exercise's staff about real crises under way."""
    summary = load_summary(user)
    return {
        "situations": [each for each in summary["situations"] if each.nature == Nature.REAL],
        "urgent_count": queries.count_emergencies(summary["groups"]).own,
    }
