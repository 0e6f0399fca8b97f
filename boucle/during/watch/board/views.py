"""The room's wall dashboard."""

from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.template.loader import render_to_string
from django.utils.translation import get_language
from django.views.decorators.http import require_safe

from boucle.during.watch import queries
from boucle.during.watch.board import key_figures, overview, places
from boucle.during.watch.log.handover import queries as handover_queries
from boucle.during.watch.open_items.queries import count_emergencies, list_open_items
from boucle.during.watch.open_items.ranking import rank_items
from boucle.during.watch.open_items.scope import ScopedCount
from boucle.during.watch.open_items.views import build_real_crisis_warning
from boucle.during.watch.queries import is_exercise
from boucle.during.watch.sources import coverage
from boucle.during.watch.sources import queries as sources_queries
from boucle.during.watch.sources.gauges import queries as gauges_queries
from boucle.during.watch.views import RoomContext, get_room_context, render_room, room_view
from boucle.foundation.core import clock, fragment_cache, ids

MAX_ITEMS = 5


@require_safe
@room_view
def room_dashboard(request: HttpRequest, number: int) -> HttpResponseBase:
    """Show a room's dashboard. With `?part`, return only the fragment that the browser reloads on a live update."""
    ctx = get_room_context(request, number)
    room = ctx.room
    if "part" in request.GET:
        html = fragment_cache.get_or_render(
            (room.pk, get_language()), ctx.last_event_id, lambda: _render_live_fragment(ctx)
        )
        if is_exercise(room):  # the warning depends on the reader's rights, so it cannot be in the cached HTML
            html = render_to_string("watch/open_items/real_crisis.html", build_real_crisis_warning(ctx.user)) + html
        return HttpResponse(html)
    shortcuts = {
        "entry_key": ids.uuid7(),
        "first_steps": key_figures.get_first_steps(room),
        "seat_places": [each for each in handover_queries.list_role_seats(room) if each.seats != [ctx.seat]],
    }
    return render_room(request, ctx, "watch/board/board.html", _build_context(ctx) | shortcuts)


def _render_live_fragment(ctx: RoomContext) -> str:
    """Render the live part of the dashboard. It can be cached because all members of a room see the same data."""
    context = {**_build_context(ctx), "page_date": clock.now(), "after": ctx.last_event_id}
    return render_to_string("watch/board/fragment.html", context)


def _build_context(ctx: RoomContext) -> dict[str, Any]:
    room = ctx.room
    territory = room.situation.territory
    shown = places.list_places(room, queries.list_unmet_needs(room, ctx.user))
    groups = list_open_items(situation=room.situation)
    return {
        "room": room,
        "warnings": sources_queries.list_alerts_in_force(territory),
        "gauges": gauges_queries.list_gauges(territory),
        "coverage": coverage.get_coverage(territory),
        "seats": queries.list_seats(room),
        "figures": key_figures.list_key_figures(room),
        "changes": overview.list_changes(room),
        "groups": groups,
        "open_count": sum((group.scoped for group in groups), ScopedCount()),
        "urgent_count": count_emergencies(groups),
        "rows": rank_items(groups)[:MAX_ITEMS],
        "alerts": overview.list_alerts_in_force(room),
        "is_exercise": queries.is_exercise(room),
        "lines": list(overview.list_latest_entries(room)),
        "next_report": overview.get_next_report_time(room),
        "places": shown,
        "map": places.build_map(territory, shown, places.list_published_coordinates(room)),
    }
