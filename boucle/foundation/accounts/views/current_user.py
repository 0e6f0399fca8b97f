"""The signed-in user of a request."""

from collections.abc import Callable

from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponseBase
from django.views.decorators.cache import never_cache

from boucle.foundation.accounts.models import User

View = Callable[..., HttpResponseBase]


def get_member(request: HttpRequest) -> User:
    assert isinstance(request.user, User)
    return request.user


def get_member_or_none(request: HttpRequest) -> User | None:
    return request.user if isinstance(request.user, User) else None


def require_sign_in(view: View) -> View:
    """Require a signed-in user, and keep the response out of every cache."""
    return never_cache(login_required(view))
