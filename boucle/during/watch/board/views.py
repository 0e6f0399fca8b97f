"""The overview of a room: it can stay on a wall."""

from functools import lru_cache
from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.translation import get_language
from django.views.decorators.http import require_safe

from boucle.during.watch import queries
from boucle.during.watch.board import overview, places
from boucle.during.watch.models import Room
from boucle.during.watch.open_items.queries import list_open_items
from boucle.during.watch.open_items.views import load_real_crisis
from boucle.during.watch.queries import is_exercise
from boucle.during.watch.views import enter_room, for_members, render_room
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.registry import Shortage

SHARED_FOR = 2  # seconds; a board that heard an event so lately asks once more


@require_safe
@for_members
def show_board(request: HttpRequest, number: int) -> HttpResponseBase:
    """With `part`, what changes alone: an open page asks for it again when something happened."""
    inside = enter_room(request, number)
    room = inside.room
    needs = tuple(queries.list_unmet_needs(room, inside.user))
    if "part" in request.GET:
        html = render_changes(room, needs, get_language(), clock.now().timestamp() // SHARED_FOR)
        if is_exercise(room):  # depends on the reader's rights, so it is not in the shared part
            html = render_to_string("watch/open_items/real_crisis.html", load_real_crisis(inside.user)) + html
        return HttpResponse(html)
    return render_room(request, inside, "watch/board/board.html", read_board(room, list(needs)))


@lru_cache(maxsize=16)
def render_changes(room: Room, needs: tuple[Shortage, ...], language: str, period: float) -> str:
    """Once for all the boards that ask in one period."""
    return render_to_string("watch/board/live.html", {**read_board(room, list(needs)), "page_date": clock.now()})


def read_board(room: Room, needs: list[Shortage]) -> dict[str, Any]:
    territory = room.situation.territory
    shown = places.list_places(room, needs)
    return {
        "room": room,
        "seats": queries.list_seats(room),
        "changes": overview.list_changes(room),
        "groups": list_open_items(situation=room.situation),
        "is_exercise": queries.is_exercise(room),
        "lines": list(overview.list_latest_lines(room)),
        "next_report": overview.find_next_report(room),
        "places": shown,
        "map": places.draw_places(territory, shown, places.find_help(room)),
        "outline": reverse("maps:outline", args=[territory.slug]),
    }
