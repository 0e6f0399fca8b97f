"""Decide which forms the laptop accepts, and whether a request comes from its own browser."""

import ipaddress

from django.http import HttpRequest
from django.http.request import split_domain_port
from django.urls import Resolver404, resolve

# Views are allowed by module rather than by name, so that new views in these modules are allowed too.
WRITABLE_MODULES = (
    *("boucle.during.crisis", "boucle.during.mutual_aid", "boucle.during.initiatives"),
    *("boucle.foundation.tasks", "boucle.foundation.sms", "boucle.foundation.lifecycle", "boucle.foundation.guard"),
    *("boucle.before.plans.activation", "boucle.commons.moderation", "boucle.standby.laptop"),
)
REFUSED_MODULES = (
    "boucle.during.crisis.closure",
    "boucle.during.crisis.sources",
    "boucle.during.crisis.classification",
    "boucle.during.crisis.neighbour_sites",
)
WRITABLE_VIEWS = {"account_logout", "site:language"}
# The private pages of all contributions share one view module, so these are refused by URL namespace.
REFUSED_NAMESPACES = {"lessons", "library", "directory", "consultations", "workshops", "dominos"}
PLAN_VIEWS = {"activate", "board", "reached", "conduct", "play", "seen", "play_alone", "call_out"}
ALWAYS_OPEN_VIEWS = {"server:health", "site:language", "site:logo", "standby:procedure", "offline:token"}
LOCAL_HOSTS = {"localhost", "127.0.0.1", "[::1]"}


def can_submit(path: str) -> bool:
    """Return whether a form sent to this path is accepted while the laptop is in use."""
    try:
        match = resolve(path)
    except Resolver404:
        return False
    module, name = getattr(match.func, "view_class", match.func).__module__, match.url_name or ""
    if match.namespace in REFUSED_NAMESPACES or (match.namespace == "plans" and name not in PLAN_VIEWS):
        return False
    # An erasure must be done on the site, which holds the real data.
    if module.startswith(REFUSED_MODULES) or name.startswith("erase"):
        return False
    return match.view_name in WRITABLE_VIEWS or module.startswith(WRITABLE_MODULES)


def is_own_screen(request: HttpRequest) -> bool:
    """Return whether the request comes from the laptop's own browser.

    The Host header must be local too, to defeat DNS rebinding.
    """
    try:
        is_local = ipaddress.ip_address(request.META.get("REMOTE_ADDR", "")).is_loopback
    except ValueError:
        return False
    return is_local and split_domain_port(request.get_host())[0] in LOCAL_HOSTS
