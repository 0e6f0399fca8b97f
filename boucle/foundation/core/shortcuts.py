"""Shortcuts for views, in addition to `django.shortcuts`."""

from typing import TypeVar
from urllib.parse import urljoin, urlsplit

from django.conf import settings
from django.forms import BaseForm
from django.http import Http404, HttpRequest

LOOPBACK_HOSTS = {"localhost", "127.0.0.1", "::1"}

T = TypeVar("T")


def or_404(value: T | None) -> T:
    if value is None:
        raise Http404
    return value


def get_form_status(form: BaseForm) -> int:
    """Return the HTTP status of a page that shows a form: 200 if unbound, else the form's own `status` or 422."""
    return int(getattr(form, "status", 422)) if form.is_bound else 200


def build_shared_url(request: HttpRequest, path: str) -> str:
    """Return an absolute URL that other devices can open, for a QR code for example.

    If the request reached this server through `localhost`, the URL uses `settings.ORIGIN` instead.
    """
    url = request.build_absolute_uri(path)
    asked, origin = urlsplit(url), urlsplit(settings.ORIGIN)
    is_local = asked.hostname in LOOPBACK_HOSTS and asked.port == origin.port
    return urljoin(settings.ORIGIN, path) if is_local and asked.port else url
