"""Lookups, permission checks and rendering shared by the inventory views."""

from collections.abc import Callable
from functools import wraps
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext_lazy

from boucle.before.dominos import rules
from boucle.before.dominos.inventory import queries
from boucle.before.dominos.models import Inventory, PowerCut, Schedule
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import page_cache
from boucle.foundation.core.form_pages import Renderer
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.situations.views import layout

READER_ROUTES = (
    "run", "ranking", "services", "service", "services_csv", "needs_csv", "measures_csv", "schedule_csv",
    "timeline_csv", "moment", "inventory",
)  # fmt: skip
MANAGE_TABS: tuple[tuple[str, Any], ...] = (
    ("dashboard", gettext_lazy("Progress")),
    ("keep_services", gettext_lazy("Services")),
    ("import", gettext_lazy("Import")),
    ("library", gettext_lazy("Library")),
    ("schedules", gettext_lazy("Schedules")),
    ("measures", gettext_lazy("Measures")),
    ("challenges", gettext_lazy("Contested figures")),
)


def redirect_staff(view: Callable[..., HttpResponseBase]) -> Callable[..., HttpResponseBase]:
    """Send staff from a public page to its staff version, unless they preview it with `?public`."""

    @wraps(view)
    def wrapper(request: HttpRequest, *, is_whole: bool, **path: str) -> HttpResponseBase:
        if not request.user.is_authenticated:
            return view(request, is_whole=is_whole, **path)
        inventory = _get_inventory_or_404(request, path["slug"])
        if "public" in request.GET or not rules.is_staff(inventory, request.user):
            return view(request, is_whole=is_whole, **path)
        if test := PowerCut.objects.filter(inventory=inventory).first():
            return page_cache.mark_private(redirect("dominos:power_cut", test.plan.slug))
        if is_whole:
            return view(request, is_whole=True, **path)
        assert request.resolver_match is not None
        url = reverse(f"{request.resolver_match.view_name}_whole", kwargs=path, query=request.GET)
        return page_cache.mark_private(redirect(url))

    return wrapper


def _get_inventory_or_404(request: HttpRequest, slug: str) -> Inventory:
    inventory = or_404(Inventory.objects.select_related("territory").filter(slug=slug).first())
    layout.set_page_territory(request, inventory.territory)
    return inventory


def get_readable_inventory(request: HttpRequest, slug: str, *, is_whole: bool) -> Inventory:
    """Return the inventory if the user may read it. An unpublished inventory is a 404, except for crisis staff.

    Pass `is_whole` to include private services, which only crisis staff may see.
    """
    inventory = _get_inventory_or_404(request, slug)
    if is_whole:
        rules.check_staff(inventory, request.user)
    elif not rules.can_read(inventory, request.user):
        raise Http404
    return inventory


def get_schedule_or_404(inventory: Inventory, slug: str) -> Schedule:
    schedule = or_404(queries.list_schedules(inventory).filter(slug=slug).first())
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
        "can_manage": request.user.is_authenticated and rules.can_manage(inventory, request.user),
        "routes": {name: f"dominos:{name}{suffix}" for name in READER_ROUTES},
        **extra_context,
    }
    response = layout.render_page(request, template, context)
    return set_cache_policy(request, response, inventory, is_whole=is_whole)


def set_cache_policy(
    request: HttpRequest, response: HttpResponse, inventory: Inventory, *, is_whole: bool
) -> HttpResponseBase:
    """Make the response cacheable if it is the public view of a published inventory. Otherwise make it private."""
    if is_whole or not inventory.is_open:
        return page_cache.mark_private(response)
    return page_cache.mark_public_if_anonymous(request, response, inventory.territory)


def get_managed_inventory(request: HttpRequest, slug: str) -> tuple[Inventory, User]:
    inventory = _get_inventory_or_404(request, slug)
    rules.check_manage(inventory, request.user)
    return inventory, current_user.get_member(request)


def render_manage_page(
    request: HttpRequest, inventory: Inventory, template: str, extra_context: dict[str, Any], *, status: int = 200
) -> HttpResponse:
    links = [(label, reverse(f"dominos:{route}", args=[inventory.slug])) for route, label in MANAGE_TABS]
    context = {"inventory": inventory, "parts": layout.build_tabs(request, links), **extra_context}
    return render(request, f"dominos/manage/{template}.html", context, status=status)


def build_manage_renderer(inventory: Inventory) -> Renderer:
    return lambda request, template, context, *, status: render_manage_page(
        request, inventory, template, context, status=status
    )


def redirect_to(route: str, inventory: Inventory, *args: Any) -> HttpResponse:
    return redirect(f"dominos:{route}", inventory.slug, *args)
