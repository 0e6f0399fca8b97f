"""The room's wall dashboard."""

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render
from django.template.loader import render_to_string
from django.views.decorators.http import require_safe

from boucle.during.crisis import queries, rules
from boucle.during.crisis.board import key_figures, overview
from boucle.during.crisis.group import queries as group_queries
from boucle.during.crisis.maps import places
from boucle.during.crisis.models import Room
from boucle.during.crisis.open_items import arrivals, summary
from boucle.during.crisis.open_items.queries import count_emergencies
from boucle.during.crisis.open_items.scope import ScopedCount
from boucle.during.crisis.sources import coverage
from boucle.during.crisis.sources import queries as sources_queries
from boucle.during.crisis.sources.gauges import queries as gauges_queries
from boucle.during.crisis.team import queries as team_queries
from boucle.during.crisis.views import RoomContext, get_room_context, render_room, room_view
from boucle.foundation.core import clock, ids
from boucle.foundation.live.summaries import Reader
from boucle.foundation.situations.models import Situation

MAX_MAP_SIGNALS = 100  # more would cover the small map
RUSH_EMERGENCIES = 12  # open in this crisis: only residents' latest ones are then reloaded each second


@require_safe
@room_view
def room_dashboard(request: HttpRequest, number: int) -> HttpResponseBase:
    """Show a room's dashboard. With `?part`, return only the fragment that the browser reloads on a live update."""
    try:
        ctx = get_room_context(request, number)
    except PermissionDenied:
        if rules.find_following_commune(Situation.objects.get(pk=number), request.user):
            return redirect("crisis:group_board", number)
        raise
    if request.GET.get("part") == "arrivals":
        latest = arrivals.list_reports(ctx.room.pk) + arrivals.list_requests(ctx.room.pk)
        return render(request, "crisis/board/arrivals.html", {"latest_emergencies": latest})
    return _render_overview(request, ctx)


def _render_overview(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    room = ctx.room
    reader = Reader(request, ctx.room.channel, ctx.last_event_id)
    groups, rows, rows_version, latest = summary.load_summary(reader, room.situation)
    changes = reader.get("changes", lambda: overview.list_changes(room))
    context = {
        "room": room,
        "is_exercise": queries.is_exercise(room),
        "groups": groups,
        "open_count": sum((group.scoped for group in groups), ScopedCount()),
        "urgent_count": count_emergencies(groups),
        "rows": rows,
        "rows_version": rows_version,
        "latest_emergencies": latest,
        "is_rush": count_emergencies(groups).own >= RUSH_EMERGENCIES,
        "picture": reader.get("picture", lambda: _render_picture(ctx), can_lag=True),
        "state": reader.get("state", lambda: _render_state(room, changes), version=(room.last_line, *changes)),
        "shown_event": reader.shown_event,
    }
    if "part" in request.GET:
        return render(request, "crisis/board/fragment.html", context)
    role_seats = reader.get("role seats", lambda: team_queries.list_role_seats(room))
    shortcuts = {
        "entry_key": ids.uuid7(),
        "first_steps": reader.get("first steps", lambda: key_figures.get_first_steps(room)),
        "role_cards": team_queries.list_own_role_cards(reader, room, ctx.user, ctx.seat),
        "seat_places": [each for each in role_seats if each.seats != [ctx.seat]],
    }
    return render_room(request, ctx, "crisis/board/board.html", context | shortcuts)


def _render_picture(ctx: RoomContext) -> str:
    """Render the figures, alerts, map and warnings. A room's members see every theme, so all get the same."""
    room = ctx.room
    territory = room.situation.territory
    left_out = max(0, places.select_located_signals(room).exclude(places.IS_CLOSED_ROAD).count() - MAX_MAP_SIGNALS)
    needs = queries.list_unmet_needs(room, ctx.user)
    event = group_queries.load_event(room.situation) if group_queries.list_commune_crises(room.situation) else None
    shown = places.list_places(room, needs, max_signals=MAX_MAP_SIGNALS if left_out else None)
    context = {
        "room": room,
        "page_date": clock.now(),
        "is_exercise": queries.is_exercise(room),
        "warnings": sources_queries.list_alerts_in_force(territory),
        "gauges": gauges_queries.list_gauges(territory),
        "coverage": coverage.get_coverage(territory),
        "event": event,
        "figures": key_figures.list_event_figures(room, event) if event else key_figures.list_key_figures(room),
        "alerts": overview.list_alerts_in_force(room),
        "places": shown,
        "left_out": left_out,
        "map": places.build_map(territory, shown, places.list_published_coordinates(room)),
    }
    return render_to_string("crisis/board/picture.html", context)


def _render_state(room: Room, changes: list[overview.Change]) -> str:
    context = {
        "seats": queries.list_seats(room),
        "changes": changes,
        "lines": list(overview.list_latest_entries(room)),
        "next_report": overview.get_next_report_time(room),
    }
    return render_to_string("crisis/board/state.html", context)
