"""Middleware for the standby laptop.

When the laptop is not running a crisis, most requests are refused. When it is, each page gets a banner, and the
components disable the forms that the laptop does not accept.
"""

import re
from collections.abc import Callable
from datetime import datetime
from typing import Any
from uuid import UUID

from django.core.exceptions import MiddlewareNotUsed
from django.http import HttpRequest, HttpResponse, HttpResponseBase, JsonResponse
from django.shortcuts import redirect, render
from django.urls import Resolver404, resolve
from django.utils.translation import gettext as _

from boucle.foundation.core.page_cache import cache_control
from boucle.foundation.core.params import get_seen
from boucle.site.access import controls, routes
from boucle.standby.laptop import arrivals, rules, state
from boucle.standby.laptop.actions import late_items

GetResponse = Callable[[HttpRequest], HttpResponseBase]

UUID_TEXT = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
TECHNICAL_FIELD = re.compile(r"csrf|password|secret|token|key$|_FORMS$|^(uid|seen|stamp|proof|next|do|kind|direction)$")
SCREEN_VIEWS = {"standby:laptop", "standby:laptop_sms"}
SIGN_IN_VIEWS = {"account_login", "account_request_login_code", "account_reauthenticate", "account_reset_password"}


def standby_laptop(get_response: GetResponse) -> GetResponse:
    if not state.is_laptop():
        raise MiddlewareNotUsed

    def handle(request: HttpRequest) -> HttpResponseBase:
        view = _get_view_name(request)
        if view in SCREEN_VIEWS or view in rules.ALWAYS_OPEN_VIEWS:
            state.adopt_site_settings(state.load())
            response = get_response(request)
        else:
            with state.hold_mode() as current:
                controls.mark_on_laptop(request, last_exchange=current.since)
                vars(request)["standby_banner"] = _describe_banner(request, current)
                response = _build_refusal(request, view, current) or get_response(request)
        # The same URL gives another page in another mode, so nothing is cached.
        response["Cache-Control"] = "private, no-store"
        del response[cache_control.CACHE_HEADER], response["ETag"]
        return response

    return handle


def _get_view_name(request: HttpRequest) -> str:
    try:
        return resolve(request.path_info).view_name
    except Resolver404:
        return ""


def _build_refusal(request: HttpRequest, view: str, current: state.State) -> HttpResponse | None:
    is_submission = request.method not in ("GET", "HEAD")
    if current.mode != state.Mode.ACTIVE:
        if rules.is_own_screen(request) and not is_submission and request.path == "/":
            return redirect("standby:laptop")
        if is_submission and UUID_TEXT.fullmatch(request.headers.get("Outbox-Key", "")):
            return _refuse_late_item(request)
        reason = "closed"
        status = _choose_closed_status(view, is_submission=is_submission)
    elif view in SIGN_IN_VIEWS:
        reason = "sign_in"
        status = 403 if is_submission else 200
    elif is_submission and not routes.is_on_laptop(request.path_info):
        reason = "refused"
        status = 403
    elif is_submission and not _reconcile_with_arrivals(request):
        reason = "renumbered"
        status = 409
    else:
        return None
    context = {"reason": reason, "site": current.site, "is_submission": is_submission}
    is_sign_in = reason == "sign_in" or view in SIGN_IN_VIEWS
    context["submitted_values"] = [] if is_sign_in else _list_submitted_values(request)
    return render(
        request, "standby/unavailable.html", context | {"is_own_screen": rules.is_own_screen(request)}, status=status
    )


def _choose_closed_status(view: str, *, is_submission: bool) -> int:
    """503 makes an SMS gateway try again. 410 makes a phone drop its saved page."""
    if is_submission:
        return 503
    return 200 if view in SIGN_IN_VIEWS else 410


def _reconcile_with_arrivals(request: Any) -> bool:
    """Keep unread the messages that the form's page did not show. Return False if its log line has a new number."""
    match = resolve(request.path_info)
    line = match.kwargs.get("line")
    signal = match.kwargs.get("signal")
    if match.namespace != "crisis" or not (line or signal) or not (loaded := request.POST.get(controls.EXCHANGE_FIELD)):
        return True
    if line:
        first = arrivals.find_first(arrivals.LINES, match.kwargs["number"], after=loaded)
        return first is None or line < first
    first = arrivals.find_first(arrivals.MESSAGES, match.kwargs["signal"], after=loaded)
    if first and first <= (get_seen(request, "last_message") or 0):
        request.POST = request.POST.copy()
        request.POST["last_message"] = str(first - 1)
    return True


def _list_submitted_values(request: HttpRequest) -> list[str]:
    """Return what was typed in a refused form, so that its author can enter it again."""
    return [str(value) for name, value in request.POST.items() if value and not TECHNICAL_FIELD.search(name)]


def _refuse_late_item(request: HttpRequest) -> HttpResponse:
    """Respond 410 to a form queued offline, so that the phone stops retrying and shows the user's input."""
    key = UUID(request.headers["Outbox-Key"])
    late_items.create_marker(key)
    error = _(
        "Not saved: the standby laptop is no longer in use. Enter this again on the usual site, or ask for the laptop "
        "to be reopened and send it again: %(values)s"
    ) % {"values": " · ".join(_list_submitted_values(request))}
    return JsonResponse({"key": str(key), "status": 410, "error": error}, status=410)


def _describe_banner(request: HttpRequest, current: state.State) -> dict[str, object]:
    if current.mode != state.Mode.ACTIVE:
        return {}
    return {
        "copied_at": datetime.fromisoformat(current.base["copied_at"]),
        "is_own_screen": rules.is_own_screen(request),
        "is_linked": current.is_linked,
    }
