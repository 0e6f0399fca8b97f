"""Decide which pages the laptop always serves, and whether a request comes from its own browser."""

import ipaddress

from django.http import HttpRequest
from django.http.request import split_domain_port

ALWAYS_OPEN_VIEWS = {"server:health", "site:language", "site:logo", "standby:procedure", "offline:token"}
LOCAL_HOSTS = {"localhost", "127.0.0.1", "[::1]"}


def is_own_screen(request: HttpRequest) -> bool:
    """Return whether the request comes from the laptop's own browser.

    The Host header must be local too, to defeat DNS rebinding.
    """
    try:
        is_local = ipaddress.ip_address(request.META.get("REMOTE_ADDR", "")).is_loopback
    except ValueError:
        return False
    return is_local and split_domain_port(request.get_host())[0] in LOCAL_HOSTS
