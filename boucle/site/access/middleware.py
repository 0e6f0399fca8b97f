"""Enforce each route's declaration before its view runs, and explain an action's refusal."""

from collections.abc import Callable
from typing import Any

from django.core.exceptions import ImproperlyConfigured, PermissionDenied
from django.http import HttpRequest, HttpResponseBase
from django.utils.translation import gettext as _

from boucle.foundation.accounts.enums import Access
from boucle.foundation.accounts.rules import DENIED_MESSAGES
from boucle.foundation.accounts.views import administrator, current_user
from boucle.foundation.core import restores, viewer
from boucle.foundation.core.errors import NotAllowedError
from boucle.site.access import routes, rules, second_factor
from boucle.site.views import errors

# Scripts call these, and expect the view's own 401.
ANSWER_SIGNED_OUT = {"crisis:sync_entries", "crisis:reader"}
# Their links sign a member in, and their own pages say how to get another.
SIGN_IN_NAMESPACES = {"accounts", "standby"}


class AccessMiddleware:
    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        with viewer.render_for(request):
            response = self.get_response(request)
            if _is_dead_link(request, response) and (period := restores.get_lost_period()):
                response = errors.lost_link(request, period, response.status_code)
        if provider := getattr(request, "photo_provider", None):
            vars(response)["_csp_update"] = {"img-src": [f"https://{provider.host}"]}  # read by django-csp
        return response

    def process_view(self, request: HttpRequest, view: Any, *args: Any) -> HttpResponseBase | None:
        match = request.resolver_match
        assert match is not None
        access = vars(request)["access"] = routes.find_access(match)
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
        if access == Access.HEALTH:
            administrator.check_health_reader(request)
        is_write = request.method not in current_user.SAFE_METHODS
        if user.is_observer and (right := rules.find_missing_right(user, access, is_write=is_write)):
            raise PermissionDenied(DENIED_MESSAGES[right])
        return second_factor.ask_if_lacking(request, match, user, access)

    def process_exception(self, request: HttpRequest, error: Exception) -> HttpResponseBase | None:
        """A button on an outdated page is no server error, even if its view did not expect the refusal."""
        is_refusal = isinstance(error, NotAllowedError) and request.method == "POST"
        return errors.refused(request, error) if is_refusal else None


def _is_dead_link(request: HttpRequest, response: HttpResponseBase) -> bool:
    match = request.resolver_match
    if match is None or response.status_code not in restores.UNKNOWN_RECORD_STATUSES:
        return False
    is_page = response.get("Content-Type", "").startswith("text/html")
    return is_page and routes.find_access(match) == Access.LINK and match.namespace not in SIGN_IN_NAMESPACES
