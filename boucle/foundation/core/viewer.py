"""Whom templates are rendered for. Inclusion tags and shared fragments have no request in their context."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from django.http import HttpRequest

from boucle.foundation.core import django_internals

current_request: ContextVar[HttpRequest | None] = ContextVar("current_request", default=None)


@contextmanager
def render_for(request: HttpRequest) -> Iterator[None]:
    token = current_request.set(request)
    try:
        yield
    finally:
        current_request.reset(token)


def is_read_only(request: HttpRequest) -> bool:
    """Return whether the user is an observer, or a member who may only see the page's territory."""
    return is_observer(request) or getattr(request, "is_read_only", False)


def is_observer(request: HttpRequest) -> bool:
    # Loading the user here would cost public pages two queries, and make them vary by cookie.
    user = django_internals.get_loaded_user(request)
    return getattr(user, "is_observer", False)
