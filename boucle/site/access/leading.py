"""Whether a member may follow a link, or send a form, that is for those who decide or coordinate."""

import re
from functools import cache

from django.http import HttpRequest

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Post, Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import django_internals
from boucle.foundation.territories.models import Territory
from boucle.site.access import routes

PARAMETER = re.compile(r"<[^>]+>")


def may_follow(request: HttpRequest, target: str, *, is_write: bool) -> bool:
    """`target` is a route's name or a URL. Each question about the member's rights is asked once for a page."""
    route = _find_route(target or request.path_info)
    if route in routes.POSTED_BY_DECIDERS and not is_write:
        return True
    if not is_write and request.resolver_match and route == request.resolver_match.view_name:
        return True
    user = django_internals.get_loaded_user(request)
    if not route or not isinstance(user, User):
        return True
    question = (route in routes.FOR_COORDINATORS, _find_page_territory(request, route, target))
    answers: dict[tuple[bool, int | None], bool] = vars(request).setdefault("leads", {})
    if question not in answers:
        answers[question] = _leads(user, *question)
    return answers[question]


def _find_route(target: str) -> str:
    """Resolving each link of a long list against every route would slow the page."""
    return next((name for name, path in _index_paths().items() if target == name or path.match(target)), "")


@cache
def _index_paths() -> dict[str, re.Pattern[str]]:
    names = routes.FOR_DECIDERS | routes.POSTED_BY_DECIDERS | routes.FOR_COORDINATORS
    return {
        route.name: re.compile(f"/{PARAMETER.sub('[^/]+', route.path)}(?:$|[?#])")
        for route in routes.iter_routes()
        if route.name in names
    }


def _find_page_territory(request: HttpRequest, route: str, target: str) -> int | None:
    """Return the page's territory if the link stays in it. Any other link needs the right somewhere."""
    place: Territory | None = getattr(request, "territory", None)
    if place is None or not _index_paths()[route].pattern.startswith("/t/"):
        return None
    return place.pk if target in ("", route) or target.startswith(f"/t/{place.slug}/") else None


def _leads(user: User, must_coordinate: bool, territory_id: int | None) -> bool:
    if territory_id is None:
        scopes = accounts_queries.list_scopes(user)
        return (scopes.filter(post=Post.COORDINATOR) if must_coordinate else scopes.filter(can_decide=True)).exists()
    if must_coordinate:
        return accounts_rules.can_coordinate(user, territory_id)
    return accounts_rules.can(user, Right.DECIDE, territory_id=territory_id, theme_id=None)
