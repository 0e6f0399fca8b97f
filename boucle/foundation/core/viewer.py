"""Whom templates are rendered for. Inclusion tags and shared fragments have no request in their context."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from django.http import HttpRequest
from django.utils.translation import gettext_lazy

from boucle.foundation.core import django_internals

WITHHELD = gettext_lazy("Text reserved for the crisis team")

current_request: ContextVar[HttpRequest | None] = ContextVar("current_request", default=None)
_is_shared: ContextVar[bool] = ContextVar("is_shared", default=False)


@contextmanager
def render_for(request: HttpRequest) -> Iterator[None]:
    token = current_request.set(request)
    try:
        yield
    finally:
        current_request.reset(token)


@contextmanager
def render_shared() -> Iterator[None]:
    """Render what other members will be shown too, whatever their rights beyond operating."""
    token = _is_shared.set(True)
    try:
        yield
    finally:
        _is_shared.reset(token)


def is_shared() -> bool:
    return _is_shared.get()


def is_read_only(request: HttpRequest) -> bool:
    """Return whether the user is an observer, or a member who may only see the page's territory."""
    return is_observer(request) or getattr(request, "is_read_only", False)


def hides_notes() -> bool:
    """Return whether this is a staff page whose reader may not operate.

    Any free text from or about a resident may hold a health note or a door code, so they get none.
    """
    request = current_request.get()
    return request is not None and getattr(request, "is_staff_route", False) and is_read_only(request)


def withhold(note: str, instead: object = WITHHELD) -> str:
    return str(instead) if note and hides_notes() else note


def is_observer(request: HttpRequest) -> bool:
    # Loading the user here would cost public pages two queries, and make them vary by cookie.
    user = django_internals.get_loaded_user(request)
    return getattr(user, "is_observer", False)
