"""The signed-in user of a request."""

from collections.abc import Callable
from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponseBase
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock

SIGNED_IN_AT = "signed_in_at"  # session key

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

    "GET" also allows "HEAD". Annotate the view's request as `MemberRequest`.
    """
    allowed = [*methods, "HEAD"] if "GET" in methods else methods
    return lambda view: require_http_methods(allowed)(never_cache(login_required(view)))
