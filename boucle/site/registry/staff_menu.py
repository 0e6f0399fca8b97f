"""The staff menu, filtered by the signed-in user's scopes."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

from django.http import HttpRequest
from django.urls import reverse
from django.utils.module_loading import import_string
from django.utils.translation import gettext_lazy as _

from boucle.commons.moderation.queries import queue
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules
from boucle.foundation.accounts.enums import Post
from boucle.foundation.accounts.models import Scope
from boucle.foundation.accounts.views import current_user
from boucle.foundation.territories.models import Territory
from boucle.site.registry import navigation

Scopes = Sequence[Scope]


def _can_decide(scopes: Scopes) -> bool:
    return any(scope.can_decide for scope in scopes)


def _is_coordinator(scopes: Scopes) -> bool:
    return any(scope.post == Post.COORDINATOR for scope in scopes)


def _is_member(scopes: Scopes) -> bool:
    return bool(scopes)


def _can_see_all_themes(scopes: Scopes) -> bool:
    return any(scope.can_see and scope.theme_id is None for scope in scopes)


def _can_export(scopes: Scopes) -> bool:
    return any(scope.can_export for scope in scopes)


@dataclass(frozen=True)
class StaffMenuItem:
    label: Any  # lazy
    route: str
    is_allowed: Callable[[Scopes], bool]
    in_territory: bool = False  # the route takes the coordinated territory's slug
    is_public: bool = False  # a public page: use the enclosing open territory
    pages: str = ""  # dotted path of the URL patterns on which the item is current


STAFF_MENU = (
    StaffMenuItem(_("To decide"), "moderation:queue", _can_decide),
    StaffMenuItem(_("Reports and claims"), "initiatives:waiting", _can_decide),
    StaffMenuItem(_("Crisis room"), "watch:rooms", _can_see_all_themes, pages="boucle.during.watch.urls.patterns"),
    StaffMenuItem(
        _("Neighbours"),
        "exchange:board",
        _is_coordinator,
        in_territory=True,
        pages="boucle.during.exchange.urls.dispatcher_patterns",
    ),
    StaffMenuItem(_("Alert subscribers"), "watch:subscribers", _is_coordinator, in_territory=True),
    StaffMenuItem(_("My tasks"), "tasks:mine", _is_member),
    StaffMenuItem(_("Dashboard"), "moderation:dashboard", _is_coordinator, in_territory=True),
    StaffMenuItem(_("Situations"), "moderation:situations", _is_coordinator, in_territory=True),
    StaffMenuItem(
        _("Plans"), "plans:kept", _is_coordinator, in_territory=True, pages="boucle.before.plans.urls.staff.patterns"
    ),
    StaffMenuItem(
        _("Consultations"),
        "consultations:prepared",
        _is_coordinator,
        in_territory=True,
        pages="boucle.together.consultations.urls.facilitator_patterns",
    ),
    StaffMenuItem(
        _("Workshops"),
        "workshops:prepared",
        _is_coordinator,
        in_territory=True,
        pages="boucle.together.workshops.urls.facilitator_patterns",
    ),
    StaffMenuItem(
        _("The loop"),
        "lessons:kept",
        _is_coordinator,
        in_territory=True,
        pages="boucle.after.lessons.urls.staff_patterns",
    ),
    StaffMenuItem(
        _("Dominoes"),
        "dominos:list",
        _is_coordinator,
        in_territory=True,
        is_public=True,
        pages="boucle.before.dominos.urls.urlpatterns",
    ),
    StaffMenuItem(_("Import"), "opendata:import", _is_coordinator, in_territory=True),
    StaffMenuItem(_("Export"), "moderation:export", _can_export),
    StaffMenuItem(_("People"), "accounts:people", _is_coordinator),
    StaffMenuItem(_("State of this site"), "running:state", _is_coordinator),
)


def build_staff_menu(request: HttpRequest) -> list[navigation.NavLink]:
    """Return the menu items that the user's scopes allow. The queue's item includes its count."""
    scopes = list(accounts_queries.list_scopes(request.user))
    place = _pick_coordinated_territory(request, scopes)
    is_of_page = place is not None and place == getattr(request, "territory", None)
    home = navigation.get_request_home(request, place) if is_of_page else navigation.find_home_territory(place)
    found = [
        (item, _build_item_url(item, home if item.is_public else place))
        for item in STAFF_MENU
        if item.is_allowed(scopes)
    ]
    here = max((url for item, url in found if url and _is_current(item, url, request)), key=len, default="")
    return [
        navigation.NavLink(
            item.label,
            url,
            url == here,
            queue.count_assigned(current_user.get_member(request), scopes) if item is STAFF_MENU[0] else None,
        )
        for item, url in found
        if url
    ]


def _is_current(item: StaffMenuItem, url: str, request: HttpRequest) -> bool:
    match = request.resolver_match
    is_item_route = bool(item.pages) and match is not None and match.view_name in _list_route_names(item)
    return is_item_route or request.path.startswith(url)


@cache
def _list_route_names(item: StaffMenuItem) -> frozenset[str]:
    namespace = item.route.partition(":")[0]
    return frozenset(f"{namespace}:{pattern.name}" for pattern in import_string(item.pages))


def _pick_coordinated_territory(request: HttpRequest, scopes: Scopes) -> Territory | None:
    own = [scope.territory for scope in scopes if scope.post == Post.COORDINATOR]
    here = getattr(request, "territory", None)
    if not own or here is None:
        return own[0] if own else None
    return here if here in own or rules.can_coordinate(request.user, here.pk) else own[0]


def _build_item_url(item: StaffMenuItem, place: Territory | None) -> str:
    if not item.in_territory:
        return reverse(item.route)
    return reverse(item.route, args=[place.slug]) if place else ""
