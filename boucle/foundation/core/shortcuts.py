"""Shortcuts for views, in addition to `django.shortcuts`."""

from typing import TypeVar

from django.http import Http404

T = TypeVar("T")


def or_404(value: T | None) -> T:
    if value is None:
        raise Http404
    return value
