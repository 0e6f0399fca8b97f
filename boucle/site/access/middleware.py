"""Enforce each route's declaration before its view runs, and explain an action's refusal."""

import gzip
from collections.abc import Callable
from functools import cache
from typing import Any
from urllib.parse import parse_qs, urljoin, urlsplit

from django.core.exceptions import ImproperlyConfigured, PermissionDenied
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.urls import Resolver404, ResolverMatch, resolve
from django.utils.text import compress_string
from django.utils.translation import gettext as _

from boucle.foundation.accounts.enums import Access
from boucle.foundation.accounts.rules import DENIED_MESSAGES
from boucle.foundation.accounts.views import administrator, current_user
from boucle.foundation.core.errors import NotAllowedError
from boucle.site.access import engine, routes, rules
from boucle.site.views import errors

# Scripts call these, and expect the view's own 401.
ANSWER_SIGNED_OUT = {"crisis:sync_entries", "crisis:reader"}


class AccessMiddleware:
    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        response = self.get_response(request)
        # Loading the user here would cost public pages two queries, and make them vary by cookie.
        user = getattr(request, "_cached_user", None)
        is_read_only = getattr(user, "is_observer", False) or getattr(request, "is_read_only", False)
        if is_read_only and isinstance(response, HttpResponse) and _is_private_page(response):
            _remove_refused_controls(request, response)
        if provider := getattr(request, "photo_provider", None):
            vars(response)["_csp_update"] = {"img-src": [f"https://{provider.host}"]}  # read by django-csp
        return response

    def process_view(self, request: HttpRequest, view: Any, *args: Any) -> HttpResponseBase | None:
        match = request.resolver_match
        assert match is not None
        access = vars(request)["access"] = _find_access(match)
        if access is None:
            raise ImproperlyConfigured(f"Declare who may use {match.view_name} in boucle/site/access/routes.py.")
        if access in (Access.PUBLIC, Access.LINK):
            return None
        user = current_user.get_member_or_none(request)
        if user is None:
            if hasattr(view, "access") or match.view_name in ANSWER_SIGNED_OUT:
                return None  # its decorator leads to the sign-in page
            raise PermissionDenied(_("Sign in to open this page."))
        vars(request)["is_staff_route"] = access != Access.ACCOUNT
        if access == Access.ADMINISTRATOR:
            administrator.check_administrator(request)
        is_write = request.method not in current_user.SAFE_METHODS
        if user.is_observer and (right := rules.find_missing_right(user, access, is_write=is_write)):
            raise PermissionDenied(DENIED_MESSAGES[right])
        return None

    def process_exception(self, request: HttpRequest, error: Exception) -> HttpResponseBase | None:
        """A button on an outdated page is no server error, even if its view did not expect the refusal."""
        is_refusal = isinstance(error, NotAllowedError) and request.method == "POST"
        return errors.refused(request, error) if is_refusal else None


def _find_access(match: ResolverMatch) -> Access | None:
    return routes.Route(match.route, match.view_name, match.func).access


def _is_private_page(response: HttpResponse) -> bool:
    is_page = response.get("Content-Type", "").startswith("text/html")
    return is_page and "public" not in response.get("Cache-Control", "")


def _remove_refused_controls(request: HttpRequest, response: HttpResponse) -> None:
    @cache
    def is_refused(target: str, is_write: bool) -> bool:
        try:
            url = urlsplit(urljoin(request.path_info, target))
            access = None if url.netloc else _find_access(resolve(url.path))
        except (Resolver404, ValueError):
            return False
        if access == Access.ROOM and {"csv", "json"} & set(parse_qs(url.query).get("format", ())):
            access = Access.EXPORT  # the log's files share its route
        return rules.find_missing_right(current_user.get_member(request), access, is_write=is_write) is not None

    is_gzipped = response.get("Content-Encoding") == "gzip"
    page = (gzip.decompress(response.content) if is_gzipped else response.content).decode()
    content = engine.remove_controls(page, is_refused).encode()
    response.content = compress_string(content, max_random_bytes=100) if is_gzipped else content
    del response["Content-Length"]
