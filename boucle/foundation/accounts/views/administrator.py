"""Restrict site-wide pages to an administrator who signed in recently."""

from datetime import timedelta
from functools import wraps
from typing import Any

from allauth.account.authentication import get_authentication_records
from allauth.account.views import password_set
from django.contrib import messages
from django.contrib.auth import logout
from django.contrib.auth.views import redirect_to_login
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponseBase
from django.utils.translation import gettext as _

from boucle.foundation.accounts import queries
from boucle.foundation.accounts.enums import Access
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock

MAX_SIGN_IN_AGE = timedelta(minutes=30)
# Extra time to fill in a form that was opened before the sign-in became too old.
TYPING_ALLOWANCE = timedelta(minutes=30)


def check_health_reader(request: HttpRequest) -> None:
    """Raise PermissionDenied unless the user is an administrator or a coordinator."""
    user = current_user.get_member(request)
    if not (user.is_staff or queries.list_coordinated_territories(user).exists()):
        raise PermissionDenied(_("This page is for coordinators only."))


def check_administrator(request: HttpRequest) -> None:
    if not current_user.get_member(request).is_staff:
        raise PermissionDenied(_("This page is for the site’s administrators."))


def administrator_required(view: current_user.View) -> current_user.View:
    @wraps(view)
    @current_user.member_view("GET", "POST")
    def checked(request: HttpRequest, *args: Any, **kwargs: Any) -> Any:
        check_administrator(request)
        return view(request, *args, **kwargs) if _has_recent_sign_in(request) else _ask_to_sign_in(request)

    return current_user.declare(Access.ADMINISTRATOR, checked)


@member_view("GET", "POST")
def set_first_password(request: MemberRequest) -> Any:
    """Let a user without a password set one. An administrator must have signed in recently.

    Otherwise anybody with an old session could set a password and use it to pass `administrator_required`.
    """
    is_stale = request.user.is_staff and not _has_recent_sign_in(request)
    return _ask_to_sign_in(request) if is_stale else password_set(request)


def _has_recent_sign_in(request: HttpRequest) -> bool:
    confirmations = [record["at"] for record in get_authentication_records(request, request.user)]
    times = [request.session.get(current_user.SIGNED_IN_AT, 0), *confirmations]
    limit = MAX_SIGN_IN_AGE + TYPING_ALLOWANCE if request.method == "POST" else MAX_SIGN_IN_AGE
    return bool(clock.now().timestamp() - max(times) <= limit.total_seconds())


def _ask_to_sign_in(request: HttpRequest) -> HttpResponseBase:
    if current_user.get_member(request).has_usable_password():
        return redirect_to_login(request.get_full_path(), "account_reauthenticate")
    logout(request)
    messages.info(request, _("Sign in again to open the site’s settings."))
    return redirect_to_login(request.get_full_path())
