"""The signed-in user of a request."""

from collections.abc import Callable
from typing import Any

from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponseBase
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.foundation.accounts import rules
from boucle.foundation.accounts.enums import Access, Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock

SIGNED_IN_AT = "signed_in_at"  # session key
SAFE_METHODS = ("GET", "HEAD", "OPTIONS")

View = Callable[..., HttpResponseBase]


class MemberRequest(HttpRequest):
    """The type of the request that a `member_view` receives."""

    user: User


def record_sign_in(request: HttpRequest, **kwargs: Any) -> None:
    request.session[SIGNED_IN_AT] = clock.now().timestamp()


def get_member(request: HttpRequest) -> User:
    assert isinstance(request.user, User)
    return request.user


def get_member_or_none(request: HttpRequest) -> User | None:
    return request.user if isinstance(request.user, User) else None


def member_view(*methods: str) -> Callable[[View], View]:
    """Allow only these methods, require a signed-in user, and keep the response out of every cache.

    "GET" also allows "HEAD". Annotate the view's request as `MemberRequest`. A view that accepts POST is closed to
    observers, unless `boucle.site.access.routes` says otherwise.
    """
    access = Access.MANAGE if "POST" in methods else Access.READ
    return lambda view: declare(access, require_methods(*methods)(never_cache(login_required(view))))


def require_methods(*methods: str) -> Callable[[View], View]:
    return require_http_methods([*methods, "HEAD"] if "GET" in methods else methods)


def declare(access: Access, view: View) -> View:
    """Record who may use a view. Outer decorators inherit the declaration."""
    vars(view)["access"] = access
    return view


def mark_if_read_only(request: HttpRequest, territory_id: int, theme_id: int | None = None) -> None:
    """Withhold notes from a member who may not operate here, on a page that has its own access rule."""
    vars(request)["is_read_only"] = not rules.can(
        request.user, Right.OPERATE, territory_id=territory_id, theme_id=theme_id
    )


def check_room_right(request: HttpRequest, territory_id: int, theme_id: int | None = None) -> None:
    """Require the right to operate, or only the right to see if the request reads a page that is not a form."""
    if rules.can(request.user, Right.OPERATE, territory_id=territory_id, theme_id=theme_id):
        return
    rules.check_right(request.user, Right.SEE, territory_id=territory_id, theme_id=theme_id)
    if request.method not in SAFE_METHODS or getattr(request, "access", None) == Access.OPERATE:
        raise PermissionDenied(rules.DENIED_MESSAGES[Right.OPERATE])
    vars(request)["is_read_only"] = True
