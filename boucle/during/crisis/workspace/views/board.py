"""The overview of a crisis."""

from datetime import timedelta
from typing import Any, NamedTuple

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.template.loader import render_to_string

from boucle.commons.moderation.queries import succession
from boucle.during.crisis import queries, rules
from boucle.during.crisis.maps import places
from boucle.during.crisis.open_items import worklist
from boucle.during.crisis.open_items.actions import readings
from boucle.during.crisis.open_items.ranking import RankedItem
from boucle.during.crisis.phases.queries import describe_phase
from boucle.during.crisis.sources import coverage
from boucle.during.crisis.sources import queries as sources_queries
from boucle.during.crisis.sources.gauges import queries as gauges_queries
from boucle.during.crisis.teams import queries as teams_queries
from boucle.during.crisis.views import RoomContext, get_room_context, render_room, staff_view
from boucle.during.crisis.workspace import key_figures, overview, plan_facts
from boucle.foundation.core import clock, ids
from boucle.foundation.live import fragments
from boucle.foundation.situations.models import Situation

MAX_MAP_SIGNALS = 100  # more would cover the small map
MAX_ROWS = 5
FULL_MAP_AGE = timedelta(seconds=5)  # an open overview asks for its map every ten


class _Live(NamedTuple):
    work: str  # HTML of the figures and of the first rows to handle
    log: str  # HTML
    counts: worklist.TabCounts  # for the menu
    rows: list[RankedItem]  # to log each reader of their names


@staff_view("GET")
def room_dashboard(request: HttpRequest, number: int) -> HttpResponseBase:
    """Show a crisis's overview. `?part=map` returns only its map and sources, and any other `?part` the live rest."""
    try:
        ctx = get_room_context(request, number)
    except PermissionDenied:
        if rules.find_following_commune(Situation.objects.get(pk=number), request.user):
            return redirect("crisis:group_board", number)
        raise
    if request.GET.get("part") == "map":
        return HttpResponse(_share_picture(request, ctx))
    live = fragments.share(
        request,
        ("overview", ctx.room.pk),
        lambda: _render_live(ctx),
        on_reuse=lambda shared: readings.name_people(shared.rows, ctx.user),
    )
    context = {"room": ctx.room, "is_exercise": queries.is_exercise(ctx.room), "shared": live}
    if "part" in request.GET:
        return render(request, "crisis/board/fragment.html", context)
    return _render_page(request, ctx, context)


def _render_page(request: HttpRequest, ctx: RoomContext, context: dict[str, Any]) -> HttpResponse:
    room = ctx.room
    rest = {
        "picture": _share_picture(request, ctx),
        "entry_key": ids.uuid7(),
        "first_steps": key_figures.get_first_steps(room),
        "legacies": succession.list_legacies(room.situation, same_hazard=True),
        "role_cards": teams_queries.list_own_role_cards(room, ctx.user, ctx.seat),
        "seat_places": [each for each in teams_queries.list_role_seats(room) if each.seats != [ctx.seat]],
    }
    return render_room(request, ctx, "crisis/board/board.html", context | rest)


def _render_live(ctx: RoomContext) -> _Live:
    room = ctx.room
    items = worklist.select_items(room.situation)
    counts = worklist.count_crisis_tabs(room.situation)
    rows = worklist.list_rows(items, room.situation, limit=MAX_ROWS)
    event = key_figures.find_event(room.situation)
    context = {
        "room": room,
        "is_exercise": queries.is_exercise(room),
        "shown_event": ctx.last_event_id,
        "rows": readings.name_people(rows, ctx.user),
        "counts": counts,
        "event": event,
        **key_figures.describe_people(room, event),
    }
    log = render_to_string("crisis/board/state.html", {"lines": list(overview.list_latest_entries(room))})
    return _Live(render_to_string("crisis/board/work.html", context), log, counts, rows)


def _share_picture(request: HttpRequest, ctx: RoomContext) -> str:
    return fragments.share(request, ("map", ctx.room.pk), lambda: _render_picture(request, ctx))


def _draw_map(ctx: RoomContext, left_out: int) -> dict[str, Any]:
    room = ctx.room
    needs = queries.list_unmet_needs(room, ctx.user)
    shown = places.list_places(room, needs, limit=MAX_MAP_SIGNALS if left_out else None)
    drawing = places.build_map(room.situation.territory, shown, places.list_published_coordinates(room))
    return {"places": shown, "left_out": left_out, "map": drawing}


def _share_map(request: HttpRequest, ctx: RoomContext) -> dict[str, Any]:
    """A map that is too full to show every marker is half of the overview's cost, so it is kept a few seconds."""
    left_out = places.count_left_out(ctx.room, MAX_MAP_SIGNALS)
    if not left_out:
        return _draw_map(ctx, left_out)
    key = ("full map", ctx.room.pk)
    return fragments.share_for(request, key, lambda: _draw_map(ctx, left_out), max_age=FULL_MAP_AGE)


def _render_picture(request: HttpRequest, ctx: RoomContext) -> str:
    """Render the alerts, map, warnings and activity. A room's members see every theme, so all get the same."""
    room = ctx.room
    territory = room.situation.territory
    context = {
        "room": room,
        "page_date": clock.now(),
        "is_exercise": queries.is_exercise(room),
        "warnings": sources_queries.list_alerts_in_force(territory),
        "gauges": gauges_queries.list_gauges(territory),
        "coverage": coverage.get_coverage(territory),
        "alerts": overview.list_alerts_in_force(room),
        **_share_map(request, ctx),
        "seats": queries.list_seats(room),
        "changes": overview.list_changes(room),
        "phase": describe_phase(room),
        "exposed_post": plan_facts.describe_exposed_post(room),
        "outlook": plan_facts.find_outlook(room),
        "next_report": overview.get_next_report_time(room),
    }
    return render_to_string("crisis/board/picture.html", context)
