"""Middleware for the menu, maintenance mode and secure cookies."""

from collections.abc import Callable
from pathlib import Path

from django.conf import settings
from django.http import HttpRequest, HttpResponseBase

from boucle.during.crisis.workspace.menu import MAIN_MENU, MENU_CHOICE
from boucle.site.views import errors

GetResponse = Callable[[HttpRequest], HttpResponseBase]


def maintenance(get_response: GetResponse) -> GetResponse:
    """Serve the maintenance page for every URL but `/health`, while maintenance mode is on.

    The mode is on if the data directory has a file named `maintenance`, or after `boucle maintenance on`.
    """
    flag_file = Path(str(settings.BOUCLE["MAINTENANCE"]))

    def middleware(request: HttpRequest) -> HttpResponseBase:
        if request.path != "/health" and (settings.BOUCLE["IN_MAINTENANCE"] or flag_file.exists()):
            return errors.service_unavailable(request, is_maintenance=True)
        return get_response(request)

    return middleware


def remember_menu(get_response: GetResponse) -> GetResponse:
    """Remember that a member opened mutual aid from the main menu, which its links then keep until a room is opened."""

    def middleware(request: HttpRequest) -> HttpResponseBase:
        response = get_response(request)
        if "no-store" not in response.get("Cache-Control", ""):
            return response
        if request.GET.get(MENU_CHOICE) == MAIN_MENU:
            response.set_cookie(MENU_CHOICE, MAIN_MENU, httponly=True, samesite="Lax")
        elif MENU_CHOICE in request.COOKIES and request.path_info.startswith("/room/"):
            response.delete_cookie(MENU_CHOICE, samesite="Lax")
        return response

    return middleware


def secure_cookies(get_response: GetResponse) -> GetResponse:
    """Mark cookies as Secure when the site has an https origin and the request is for that host.

    Requests for other hosts are left alone, so that an administrator who mistypes the origin can still sign in and
    correct it.
    """

    def middleware(request: HttpRequest) -> HttpResponseBase:
        response = get_response(request)
        if response.cookies and f"https://{request.META.get('HTTP_HOST')}" == settings.ORIGIN:
            for cookie in response.cookies.values():
                cookie["secure"] = True
        return response

    return middleware
