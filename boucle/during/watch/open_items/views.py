"""The full list of open items, and the summary at the top of the staff home."""

from typing import Any

from django.core.exceptions import PermissionDenied
from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import render
from django.views.decorators.http import require_safe

from boucle.during.watch import queries as rooms
from boucle.during.watch.open_items import queries
from boucle.during.watch.signals.views import read_page
from boucle.during.watch.views import enter_room, for_members
from boucle.foundation.accounts import queries as accounts
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.rules import REFUSALS
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import standing
from boucle.foundation.territories import queries as territories

PAGE_SIZE = 50


@require_safe
@for_members
def show_open_items(request: HttpRequest) -> HttpResponseBase:
    places = rooms.list_seen_places(request.user)
    if not places:
        raise PermissionDenied(REFUSALS[Right.SEE])
    standing.stand(request, places[0], None)
    if "part" in request.GET:
        return render(request, "watch/open_items/summary.html", load_summary(request.user))
    number = request.GET.get("situation", "")
    situation = enter_room(request, int(number)).room.situation if number.isdecimal() and len(number) < 16 else None
    kind, page = request.GET.get("kind", ""), max(1, read_page(request.GET))
    options: dict[str, Any] = {"situation": situation, "user": request.user, "kind": kind, "limit": PAGE_SIZE}
    groups = queries.list_open_items(**options, offset=(page - 1) * PAGE_SIZE if kind else 0)
    pages = Paginator(range(groups[0].count), PAGE_SIZE).get_page(page) if kind and groups else None
    if pages and pages.number != page:  # the list has shrunk since the link was shown
        groups = queries.list_open_items(**options, offset=pages.start_index() - 1)
    context = {"groups": groups, "of_situation": situation, "kind": kind, "page": pages}
    return render(request, "watch/open_items/list.html", context)


def load_summary(user: accounts.Somebody) -> dict[str, Any]:
    """Open situations in, or around, any territory of a member; and the open items that they may see."""
    own = list(accounts.scopes_of(user).values_list("territory", flat=True))
    visible = queries.list_visible_places(user)
    running = Situation.objects.filter(closed_at=None).select_related("territory")
    related = running.filter(territories.lies_in(own)) | running.filter(territory__inward__inside__in=own)
    situations = related.annotate(can_enter=territories.lies_in(visible)).distinct().order_by("-activated_at", "-id")
    return {
        "situations": sorted(situations, key=lambda situation: standing.is_trial(situation.nature)),
        "groups": queries.list_open_items(user=user, limit=3),
        "sees_everything": bool(visible),
    }


def load_real_crisis(user: accounts.Somebody) -> dict[str, Any]:
    """For the warning on the staff pages of an exercise, which list nothing real."""
    summary = load_summary(user)
    return {
        "situations": [each for each in summary["situations"] if each.nature == Nature.REAL],
        "urgent_count": sum(group.urgent_count for group in summary["groups"]),
    }
