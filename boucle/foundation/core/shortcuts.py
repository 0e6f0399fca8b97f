"""Shortcuts for views, in addition to `django.shortcuts`."""

from typing import TypeVar

from django.http import Http404

T = TypeVar("T")


def or_404(value: T | None) -> T:
    """Return the result of a lookup, or raise Http404 if it is None."""
    if value is None:
        raise Http404
    return value
