"""Lookups, permission checks and rendering shared by the inventory views."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache

from boucle.before.dominos import rules
from boucle.before.dominos.inventory import queries
from boucle.before.dominos.models import Inventory, Schedule
from boucle.foundation.accounts.models import User
from boucle.foundation.core import page_cache
from boucle.foundation.situations.views import layout

READER_ROUTES = (
    "run", "ranking", "services", "service", "services_csv", "needs_csv", "measures_csv", "schedule_csv",
    "timeline_csv", "moment",
)  # fmt: skip
View = Callable[..., HttpResponseBase]
MANAGE_TABS: tuple[tuple[str, Any], ...] = (
    ("keep", gettext_lazy("Where it stands")),
    ("keep_services", gettext_lazy("Services")),
    ("import", gettext_lazy("Import")),
    ("library", gettext_lazy("Library")),
    ("schedules", gettext_lazy("Schedules")),
    ("measures", gettext_lazy("Measures")),
    ("challenges", gettext_lazy("Contested figures")),
)


def _get_inventory_or_404(request: HttpRequest, slug: str) -> Inventory:
    inventory = queries.find_inventory(slug)
    if inventory is None:
        raise Http404
    layout.set_nearest_page_context(request, inventory.territory)
    return inventory


def get_readable_inventory(request: HttpRequest, slug: str, *, is_whole: bool) -> Inventory:
    """`is_whole` (with private services) requires crisis staff; an unpublished inventory is a 404 to others."""
    inventory = _get_inventory_or_404(request, slug)
    if is_whole:
        rules.check_staff(inventory, request.user)
    elif not rules.can_read(inventory, request.user):
        raise Http404
    return inventory


def get_schedule_or_404(inventory: Inventory, slug: str) -> Schedule:
    schedule = queries.find_schedule(inventory, slug)
    if schedule is None:
        raise Http404
    schedule.inventory = inventory
    return schedule


def render_reader_page(
    request: HttpRequest, inventory: Inventory, template: str, extra_context: dict[str, Any], *, is_whole: bool
) -> HttpResponseBase:
    suffix = "_whole" if is_whole else ""
    context = {
        "inventory": inventory,
        "is_whole": is_whole,
        "is_staff": request.user.is_authenticated and rules.is_staff(inventory, request.user),
        "can_keep": request.user.is_authenticated and rules.can_manage(inventory, request.user),
        "to": {name: f"dominos:{name}{suffix}" for name in READER_ROUTES},
        **extra_context,
    }
    response = render(request, template, context)
    return set_cache_policy(request, response, inventory, is_whole=is_whole)


def set_cache_policy(
    request: HttpRequest, response: HttpResponse, inventory: Inventory, *, is_whole: bool
) -> HttpResponseBase:
    """Cacheable only for the public view of a published inventory."""
    if is_whole or not inventory.is_open:
        return page_cache.mark_private(response)
    return page_cache.mark_public_if_anonymous(request, response, inventory.territory)


@dataclass(frozen=True)
class ManageTab:
    label: Any  # lazy
    url: str
    is_current: bool


def require_sign_in(view: View) -> View:
    return never_cache(login_required(view))


def get_managed_inventory(request: HttpRequest, slug: str) -> tuple[Inventory, User]:
    inventory = _get_inventory_or_404(request, slug)
    rules.check_manage(inventory, request.user)
    assert isinstance(request.user, User)
    return inventory, request.user


def render_manage_page(
    request: HttpRequest, inventory: Inventory, template: str, extra_context: dict[str, Any], *, status: int = 200
) -> HttpResponse:
    context = {"inventory": inventory, "parts": _list_tabs(request, inventory), **extra_context}
    return render(request, f"dominos/keep/{template}.html", context, status=status)


def _list_tabs(request: HttpRequest, inventory: Inventory) -> list[ManageTab]:
    found = [(label, reverse(f"dominos:{route}", args=[inventory.slug])) for route, label in MANAGE_TABS]
    current_url = max((url for _label, url in found if request.path.startswith(url)), key=len, default="")
    return [ManageTab(label, url, url == current_url) for label, url in found]


def redirect_to(route: str, inventory: Inventory, *args: Any) -> HttpResponse:
    return redirect(f"dominos:{route}", inventory.slug, *args)
