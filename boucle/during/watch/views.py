"""The frame of every page of a room: who may enter, where it is, its tabs; and the list of rooms."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.middleware.gzip import GZipMiddleware
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.decorators import decorator_from_middleware
from django.utils.functional import SimpleLazyObject
from django.utils.translation import gettext_lazy as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from boucle.during.watch import actions, queries, rules
from boucle.during.watch.models import Room, Seat
from boucle.foundation.accounts import rules as accounts
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import rows
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.live import queries as live
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import standing
from boucle.foundation.territories import queries as territories
from boucle.foundation.territories.models import Territory

TABS = (
    (_("Overview"), "watch:board"),
    (_("Log"), "watch:log"),
    (_("Handover"), "watch:handover"),
    (_("Signals"), "watch:signals"),
    (_("Situation reports"), "watch:reports"),
    (_("Alerts"), "watch:alerts"),
)


@dataclass(frozen=True)
class Inside:
    """Somebody in a room; `role`: what they do there, empty when they did not say."""

    room: Room
    user: User
    seat: Seat | None
    after: int  # the latest event, read before anything else: what is written meanwhile comes as an event

    @property
    def role(self) -> str:
        return self.seat.role if self.seat else ""


class PackPages(GZipMiddleware):
    """Leaves files alone: `core.sending` packs those that come piece by piece."""

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        is_page = response.get("Content-Type", "").startswith("text/html")
        return super().process_response(request, response) if is_page else response


def for_members(view: Callable[..., HttpResponseBase]) -> Callable[..., HttpResponseBase]:
    """For somebody who is signed in; kept by no cache. Pages are packed: a room may have only a telephone's network."""
    return never_cache(login_required(decorator_from_middleware(PackPages)(view)))


def enter_room(request: HttpRequest, number: int) -> Inside:
    """Raises Http404 for a situation that is not there, PermissionDenied for whoever may not enter."""
    situation = rows.by_key(Situation, "id", number) if number < 2**63 else None
    if situation is None:
        raise Http404
    accounts.check(request.user, Right.SEE, territory_id=situation.territory_id, theme_id=None)
    assert isinstance(request.user, User)
    situation.territory = rows.select(Territory, "WHERE id = %s", situation.territory_id)[0]
    room = actions.open_room(situation)
    standing.stand(request, situation.territory, situation)
    return Inside(room, request.user, queries.find_seat(room, request.user), live.find_last_number(room.channel))


def find_watched(slug: str) -> Territory:
    """Of a public page: a place in an open territory, or one that has had a situation. Raises Http404."""
    place = territories.by_slug(slug)
    if place is None or not (
        territories.open_around(place).is_open or Situation.objects.filter(territory=place).exists()
    ):
        raise Http404
    return place


def find_public_home(slug: str) -> Territory:
    """Where the public of that territory reads: the address in an alert always opens."""
    return territories.open_around(find_watched(slug))


def render_room(
    request: HttpRequest, inside: Inside, template: str, context: dict[str, Any], *, status: int = 200
) -> HttpResponse:
    """`live` and `after`, in the frame: the channel of the room, see the package `live`."""
    room = inside.room
    known = {
        "room": room,
        "situation": room.situation,
        "place": room.situation.territory,
        "seat": inside.seat,
        "tabs": list_tabs(request, room),
        "is_exercise": queries.is_exercise(room),
        "can_tell": SimpleLazyObject(lambda: rules.can_tell(room, inside.user)),
        "live": reverse("live:follow", args=[live.make_ticket(room.channel, is_brief=True)]),
        "after": inside.after,
    }
    return render(request, template, {**known, **context}, status=status)


def list_tabs(request: HttpRequest, room: Room) -> list[tuple[Any, str, bool]]:
    """Each with its address, and whether the page stands below it."""
    tabs = [(label, reverse(route, args=[room.pk])) for label, route in TABS]
    here = max((path for _label, path in tabs if request.path.startswith(path)), key=len, default="")
    return [(label, path, path == here) for label, path in tabs]


@require_safe
@for_members
def list_rooms(request: HttpRequest) -> HttpResponseBase:
    """The rooms that somebody may enter: of their territories, and of those inside."""
    places = queries.list_seen_places(request.user)
    if not places:
        raise PermissionDenied(accounts.REFUSALS[Right.SEE])
    standing.stand(request, places[0], None)
    situations = queries.list_situations(places)
    watched = dict.fromkeys([*places, *(each.territory for each in situations if not each.is_closed)])
    return render(request, "watch/rooms.html", {"places": list(watched), "situations": situations})


@require_POST
@for_members
def choose_role(request: HttpRequest, number: int) -> HttpResponseBase:
    """Sits down with a role, or leaves; then back to the page where it was said."""
    inside = enter_room(request, number)
    if "leave" in request.POST:
        actions.leave_seat(room=inside.room, user=inside.user)
    else:
        role = request.POST.get("role", "")
        attempts.act(request, "", lambda: actions.take_seat(room=inside.room, user=inside.user, role=role))
    back = request.POST.get("back", "")
    board = reverse("watch:board", args=[number])
    return redirect(back if back.startswith(board) else board)
