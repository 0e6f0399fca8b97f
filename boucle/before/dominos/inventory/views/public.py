"""Public views of inventories and their services."""

from typing import Any

from django.core.paginator import Paginator
from django.db.models import Q
from django.http import HttpRequest, HttpResponseBase
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from boucle.before.dominos.engine import deadlocks
from boucle.before.dominos.enums import Kind
from boucle.before.dominos.inventory import access, queries
from boucle.before.dominos.models import Dependency, Inventory, Service
from boucle.before.dominos.power_cut import queries as power_cut_queries
from boucle.before.dominos.queries import figures
from boucle.before.dominos.queries.figures import SourcedFigure
from boucle.before.dominos.runs import losses
from boucle.before.plans import rules as plans_rules
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.core import page_cache
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.situations.views import layout

MAX_INVENTORIES = 100
TEMPLATE = "dominos/inventory.html"
PAGE_SIZE = 25


@require_safe
def inventory_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List a territory's published inventories. Staff also see its power cut test, and coordinators its drafts."""
    place = layout.enter_territory(request, slug)
    can_manage = request.user.is_authenticated and accounts_rules.can_coordinate(request.user, place.pk)
    inventories = list(queries.list_inventories(place, drafts=can_manage)[:MAX_INVENTORIES])
    plans = power_cut_queries.list_testable_plans(place) if can_manage else []
    tests = dict.fromkeys(plans, _("Test a power cut"))
    for test in power_cut_queries.select_power_cuts(place) if request.user.is_authenticated else []:
        if plans_rules.is_staff(test.plan, request.user):
            tests[test.plan] = power_cut_queries.format_title(test)
    response = layout.render_page(
        request, "dominos/list.html", {"place": place, "rows": inventories, "can_manage": can_manage, "tests": tests}
    )
    return page_cache.mark_public_if_anonymous(request, response, place)


@require_safe
@access.redirect_staff
def inventory_detail(request: HttpRequest, slug: str, is_whole: bool) -> HttpResponseBase:
    """Show an inventory's schedules, service counts, deadlocks and challenges."""
    inventory = access.get_readable_inventory(request, slug, is_whole=is_whole)
    town = queries.get_town(inventory, is_whole=is_whole)
    schedules = list(queries.list_schedules(inventory))
    for schedule in schedules:
        schedule.inventory = inventory
    context = {
        "town": town,
        "schedules": [(schedule, losses.format_run_title(schedule)) for schedule in schedules],
        "kinds": queries.count_services_by_kind(town),
        "confidence_counts": queries.count_figures_by_confidence(inventory, is_whole=is_whole),
        "loops": list_black_start_deadlocks(town),
        "challenges": queries.list_challenges(inventory),
    }
    return access.render_reader_page(request, inventory, TEMPLATE, context, is_whole=is_whole)


def list_black_start_deadlocks(town: queries.Town) -> list[tuple[list[str], int]]:
    """Return up to ten cycles of services that could not restart after a total blackout.

    Each is a pair: the names of the services in the cycle, and the total number of services that stay down.
    """
    return [
        ([town.services[row].name for row in deadlock.loop], deadlock.held)
        for deadlock in deadlocks.black_start(town.model)[:10]
    ]


@require_safe
@access.redirect_staff
def service_list(request: HttpRequest, slug: str, is_whole: bool) -> HttpResponseBase:
    """List an inventory's services, optionally filtered by `?kind=`."""
    inventory = access.get_readable_inventory(request, slug, is_whole=is_whole)
    kind = request.GET.get("kind", "")
    services = queries.list_services(inventory, is_whole=is_whole).order_by("name", "code")
    if kind in Kind.values:
        services = services.filter(kind=kind)
    page = Paginator(services, PAGE_SIZE).get_page(request.GET.get("page"))
    context = {"page": page, "kind": kind, "kinds": Kind.choices}
    return access.render_reader_page(request, inventory, "dominos/services.html", context, is_whole=is_whole)


@require_safe
@access.redirect_staff
def service_detail(request: HttpRequest, slug: str, code: str, is_whole: bool) -> HttpResponseBase:
    """Show a service's numeric values with their sources, its dependencies, and the public's objections."""
    inventory = access.get_readable_inventory(request, slug, is_whole=is_whole)
    service = or_404(queries.find_service(inventory, code, is_whole=is_whole))
    return access.render_reader_page(
        request,
        inventory,
        "dominos/service.html",
        _build_service_context(inventory, service, is_whole),
        is_whole=is_whole,
    )


def _build_service_context(inventory: Inventory, service: Service, is_whole: bool) -> dict[str, Any]:
    dependencies = _list_visible_dependencies(service.needs, "supplier", is_whole)
    histories = queries.group_sources_by_dependency(dependencies)
    lines: list[tuple[Dependency, list[SourcedFigure]]] = [
        (dependency, figures.list_figures(dependency, histories[dependency.pk])) for dependency in dependencies
    ]
    return {
        "service": service,
        "figures": figures.list_figures(service, list(service.provenances.order_by("pk"))),
        "needs": lines,
        "feeds": _list_visible_dependencies(service.feeds, "service", is_whole),
        "challenges": [
            challenge for challenge in queries.list_challenges(inventory) if challenge.service_id == service.pk
        ],
    }


def _list_visible_dependencies(rows: Any, name: str, is_whole: bool) -> list[Dependency]:
    is_shown = Q() if is_whole else Q(**{f"{name}__is_open": True})
    return list(rows.filter(is_shown).select_related(name).order_by("pk"))
