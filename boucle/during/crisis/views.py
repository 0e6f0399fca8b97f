"""The access check and page context shared by a crisis room's views, and the list of rooms."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property, wraps
from http import HTTPStatus
from typing import Any, overload

from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.core.paginator import Paginator
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.middleware.gzip import GZipMiddleware
from django.shortcuts import render
from django.urls import reverse
from django.utils.decorators import decorator_from_middleware
from django.utils.functional import SimpleLazyObject
from django.views.decorators.cache import never_cache

from boucle.before.plans.activation.actions import activations
from boucle.during.crisis import actions, queries, rules
from boucle.during.crisis.models import Room, Seat
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Access, Right
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import View
from boucle.foundation.core import clock, fast_select
from boucle.foundation.core.form_pages import Renderer
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.live import queries as live_queries
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

ROOMS_PER_PAGE = 50


@dataclass(frozen=True)
class RoomContext:
    room: Room
    user: User
    last_event_id: int  # read before the page's data, so that later changes arrive as events

    @cached_property
    def seat(self) -> Seat | None:
        return queries.find_seat(self.room, self.user)

    @property
    def role(self) -> str:
        return self.seat.role if self.seat else ""


class HtmlGZipMiddleware(GZipMiddleware):
    """Gzip HTML only; streamed downloads are compressed by their own helper."""

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        is_page = response.get("Content-Type", "").startswith("text/html")
        return super().process_response(request, response) if is_page else response


@overload
def room_view(view: View, /) -> View: ...
@overload
def room_view(*methods: str) -> Callable[[View], View]: ...
def room_view(*methods: Any) -> Any:
    """Like `staff_view`, for a page of one crisis. The view receives its `RoomContext` in place of the URL's `number`.

    Without parentheses, as released manuals show it, the view calls `get_room_context` itself.
    """
    if callable(methods[0]):
        return _protect(methods[0])

    def decorate(view: View) -> View:
        @wraps(view)
        def enter(request: HttpRequest, number: int, **parameters: Any) -> HttpResponseBase:
            ctx = get_room_context(request, number)
            response = view(request, ctx, **parameters)
            if request.method == "POST" and response.status_code == HTTPStatus.FOUND:  # and so saved something
                activations.mark_present(situation_id=ctx.room.pk, user=ctx.user)
            return response

        return staff_view(*methods)(enter)

    return decorate


def staff_view(*methods: str) -> Callable[[View], View]:
    """Allow only these methods, require login, disable caching and gzip the page. The view checks its own rights."""
    return lambda view: current_user.require_methods(*methods)(_protect(view))


def _protect(view: View) -> View:
    compressed = decorator_from_middleware(HtmlGZipMiddleware)(view)
    return current_user.declare(Access.ROOM, never_cache(login_required(compressed)))


def get_room_context(request: HttpRequest, number: int) -> RoomContext:
    """Return the room of the situation whose id is `number`, with the user and the role that they hold.

    The room is created if needed. Raises Http404 or PermissionDenied.
    """
    situation = fast_select.get_by_unique_field(Situation, "id", number) if number < 2**63 else None
    if situation is None:
        raise Http404
    if situation.merged_into_id and not _reads_own_records(request):
        return get_room_context(request, situation.merged_into_id)
    current_user.check_room_right(request, situation.territory_id)
    assert isinstance(request.user, User)
    situation.territory = fast_select.select(Territory, "WHERE id = %s", situation.territory_id)[0]
    room = actions.get_or_create_room(situation)
    layout.set_page_context(request, situation.territory, situation)
    return RoomContext(room, request.user, live_queries.get_last_event_number(room.channel))


def _reads_own_records(request: HttpRequest) -> bool:
    """Return whether the page is about what each crisis numbers for itself.

    Any other link or queued form of a merged crisis goes on working, in the crisis that remains.
    """
    match = request.resolver_match
    if match is None or (match.view_name == "crisis:log" and request.method == "POST"):
        return False
    return match.route.startswith(tuple(f"room/<int:number>/{each}/" for each in ("log", "reports", "orders")))


def get_territory_and_user(request: HttpRequest, slug: str) -> tuple[Territory, User]:
    """Check the same right as in a room, for a territory's staff page outside any crisis."""
    territory = or_404(territories_queries.find_by_slug(slug))
    current_user.check_room_right(request, territory.pk)
    layout.set_page_context(request, territory, None)
    return territory, current_user.get_member(request)


def get_managed_territory(request: HttpRequest, slug: str) -> tuple[Territory, User]:
    territory = or_404(territories_queries.find_by_slug(slug))
    rules.check_manage(territory, request.user)
    layout.set_page_context(request, territory, None)
    return territory, current_user.get_member(request)


def get_watched_territory(slug: str) -> Territory:
    """Return the territory for a public page, or raise Http404.

    The territory must be served by the site, or have had a situation.
    """
    place = territories_queries.find_by_slug(slug)
    if place is None or not (
        territories_queries.is_served(place) or Situation.objects.filter(territory=place).exists()
    ):
        raise Http404
    return place


def build_room_renderer(ctx: RoomContext) -> Renderer:
    return lambda request, template, context, *, status: render_room(request, ctx, template, context, status=status)


def render_room(
    request: HttpRequest, ctx: RoomContext, template: str, context: dict[str, Any], *, status: int = 200
) -> HttpResponse:
    return render(request, template, {**build_page_context(ctx), **context}, status=status)


def build_page_context(ctx: RoomContext) -> dict[str, Any]:
    """Return what `crisis/room.html` reads."""
    room = ctx.room
    return {
        "room": room,
        "situation": room.situation,
        "place": room.situation.territory,
        "seat": ctx.seat,
        "is_exercise": queries.is_exercise(room),
        "can_publish": SimpleLazyObject(lambda: rules.can_publish(room, ctx.user)),
        "live": reverse("live:follow", args=[live_queries.sign_ticket(room.channel, is_short_lived=True)]),
        "after": ctx.last_event_id,
    }


@staff_view("GET")
def room_list(request: HttpRequest) -> HttpResponseBase:
    """List the crises and exercises of the user's territories, of those inside them, and of their group."""
    territories = queries.list_visible_territories(request.user)
    if not territories:
        raise PermissionDenied(accounts_rules.DENIED_MESSAGES[Right.SEE])
    layout.set_page_context(request, territories[0], None)
    situations = queries.list_situations(territories)
    running = [each for each in situations if not each.is_closed]
    closed = [each for each in situations if each.is_closed]
    watched = dict.fromkeys([*territories, *(each.territory for each in running if vars(each)["can_enter"])])
    context = {
        "places": list(watched),
        "running": sorted(running, key=lambda each: layout.is_exercise_or_test(each.nature)),
        "closed": Paginator(closed, ROOMS_PER_PAGE).get_page(request.GET.get("page")),
        "enclosing": [each for each in situations_queries.list_overlapping(territories[0]) if each not in running],
        "around": territories_queries.list_ancestor_ids(territories[0].pk),
        "coordinated": set(accounts_queries.list_coordinated_territories(request.user).values_list("pk", flat=True)),
        "today": clock.today(),
    }
    return render(request, "crisis/rooms.html", context)
