"""Show, edit and publish an inventory and its services."""

from typing import Any

from django.contrib import messages
from django.core.paginator import Paginator
from django.db.models import Q
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_safe

from boucle.before.dominos import queries as dominos_queries
from boucle.before.dominos import wording
from boucle.before.dominos.engine import deadlocks
from boucle.before.dominos.enums import Kind
from boucle.before.dominos.inventory import access, actions, forms, queries
from boucle.before.dominos.inventory.actions import apply_rules
from boucle.before.dominos.inventory.forms import InventoryForm
from boucle.before.dominos.inventory.library import list_rules, list_unsupplied, preview_rules
from boucle.before.dominos.models import Dependency, Inventory, Service
from boucle.before.dominos.power_cut import queries as power_cut_queries
from boucle.before.dominos.queries import SourcedFigure
from boucle.before.dominos.runs import losses
from boucle.before.plans import rules as plans_rules
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages, formatting, page_cache
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries

MAX_INVENTORIES = 100
TEMPLATE = "dominos/inventory.html"
PAGE_SIZE = 25

MAX_ADDITIONS_SHOWN = 200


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
            tests[test.plan] = power_cut_queries.format_title()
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
        (dependency, dominos_queries.list_figures(dependency, histories[dependency.pk])) for dependency in dependencies
    ]
    return {
        "service": service,
        "figures": dominos_queries.list_figures(service, list(service.provenances.order_by("pk"))),
        "needs": lines,
        "feeds": _list_visible_dependencies(service.feeds, "service", is_whole),
        "challenges": [
            challenge for challenge in queries.list_challenges(inventory) if challenge.service_id == service.pk
        ],
    }


def _list_visible_dependencies(rows: Any, name: str, is_whole: bool) -> list[Dependency]:
    is_shown = Q() if is_whole else Q(**{f"{name}__is_open": True})
    return list(rows.filter(is_shown).select_related(name).order_by("pk"))


@member_view("GET", "POST")
def create_inventory(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Create an inventory in a territory that the user coordinates."""
    place = or_404(territories_queries.find_by_slug(slug))
    accounts_rules.check_coordinate(request.user, place.pk)
    layout.set_page_territory(request, place)
    return form_pages.form_page(
        request,
        InventoryForm,
        title=_("Create an inventory"),
        lede=_("The territory’s essential services and their dependencies."),
        submit_label=_("Create the inventory"),
        cancel_url=reverse("dominos:list", args=[place.slug]),
        save=lambda data: actions.create_inventory(territory=place, user=request.user, **data),
        success=_("Inventory created. It stays private until you make it public."),
        next_url=lambda inventory: reverse("dominos:dashboard", args=[inventory.slug]),
    )


@member_view("GET", "POST")
def inventory_dashboard(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Show an inventory's summary, and edit its name and introduction."""
    inventory, user = access.get_managed_inventory(request, slug)
    return form_pages.form_page(
        request,
        InventoryForm,
        form_options={"initial": {"name": inventory.name, "introduction": inventory.introduction}},
        save=lambda data: actions.update_inventory(
            inventory=inventory, user=user, name=data["name"], introduction=data["introduction"]
        ),
        success=_("Your changes are saved."),
        next_url=reverse("dominos:dashboard", args=[inventory.slug]),
        template="dashboard",
        renderer=access.build_manage_renderer(inventory),
        get_context=lambda: _build_dashboard_context(inventory),
    )


def _build_dashboard_context(inventory: Inventory) -> dict[str, Any]:
    town = queries.get_town(inventory, is_whole=True)
    supplied = {dependency.service_id for dependency in town.needs}
    return {
        "town": town,
        "kinds": queries.count_services_by_kind(town),
        "private_count": sum(not service.is_open for service in town.services),
        "without_supplier": [
            service
            for service in town.services
            if service.kind not in (Kind.FEEDER, Kind.SUBSTATION) and service.pk not in supplied
        ][:20],
        "loops": list_black_start_deadlocks(town),
        "schedule_count": inventory.schedules.count(),
        "measure_count": inventory.measures.count(),
    }


@member_view("GET", "POST")
def open_inventory(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Preview what would become public, then publish the inventory."""
    inventory, user = access.get_managed_inventory(request, slug)
    if request.method != "POST":
        shown = inventory.services.filter(is_open=True).order_by("name", "code")
        closed = inventory.services.filter(is_open=False).count()
        return access.render_manage_page(
            request, inventory, "open", {"shown": shown, "count": len(shown), "private_count": closed}
        )
    form_pages.run_with_message(
        request,
        _("The inventory is public: everyone can see its non-confidential services and runs."),
        lambda: actions.open_to_public(inventory=inventory, user=user),
    )
    return access.redirect_to("dashboard", inventory)


@member_view("POST")
def close_inventory(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Restrict an inventory to crisis staff again."""
    inventory, user = access.get_managed_inventory(request, slug)
    form_pages.run_with_message(
        request,
        _("The inventory is private: only the crisis team can access it. Nothing is deleted."),
        lambda: actions.close_to_public(inventory=inventory, user=user),
    )
    return access.redirect_to("dashboard", inventory)


def _get_service_or_404(inventory: Inventory, code: str) -> Service:
    service = or_404(queries.find_service(inventory, code, is_whole=True))
    service.inventory = inventory
    return service


@member_view("GET")
def manage_services(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List all of an inventory's services, private ones included."""
    inventory, _user = access.get_managed_inventory(request, slug)
    services = queries.list_services(inventory, is_whole=True).order_by("name", "code")
    page = Paginator(services, PAGE_SIZE).get_page(request.GET.get("page"))
    return access.render_manage_page(
        request, inventory, "services", {"page": page, "kinds": wording.list_kinds(inventory.territory.country)}
    )


@member_view("GET", "POST")
def create_service(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Add a service, prefilled with the typical values of `?kind=`."""
    inventory, user = access.get_managed_inventory(request, slug)
    kind = request.GET.get("kind", "")
    form = forms.ServiceForm(
        form_pages.get_post_data(request), inventory=inventory, initial=forms.build_typical_initial(kind)
    )
    return form_pages.form_page(
        request,
        form,
        save=lambda data: _save_service(form, user),
        success=_("Added. What does it depend on?"),
        next_url=lambda _saved: access.redirect_to("needs", inventory, form.cleaned_data["code"]),
        template="service",
        renderer=access.build_manage_renderer(inventory),
        kinds=Kind.choices,
        kind=kind,
    )


@member_view("GET", "POST")
def edit_service(request: MemberRequest, slug: str, code: str) -> HttpResponseBase:
    """Edit a service."""
    inventory, user = access.get_managed_inventory(request, slug)
    service = _get_service_or_404(inventory, code)
    form = forms.ServiceForm(form_pages.get_post_data(request), inventory=inventory, service=service)
    return form_pages.form_page(
        request,
        form,
        save=lambda data: _save_service(form, user),
        success=_("Your changes are saved."),
        next_url=lambda _saved: access.redirect_to("needs", inventory, service.code),
        template="service",
        renderer=access.build_manage_renderer(inventory),
        service=service,
    )


@member_view("GET", "POST")
def edit_dependencies(request: MemberRequest, slug: str, code: str) -> HttpResponseBase:
    """List a service's dependencies and add one."""
    inventory, user = access.get_managed_inventory(request, slug)
    service = _get_service_or_404(inventory, code)
    form = forms.DependencyForm(form_pages.get_post_data(request), service=service)
    return form_pages.form_page(
        request,
        form,
        save=lambda data: actions.save_dependencies(
            inventory=inventory,
            user=user,
            service=service,
            suppliers=list(inventory.services.filter(code__in=data["suppliers"]).order_by("code")),
            figure_source=form.get_figure_source(),
            **form.get_model_fields(),
        ),
        success=_("Your changes are saved."),
        next_url=reverse("dominos:needs", args=[inventory.slug, service.code]),
        template="needs",
        renderer=access.build_manage_renderer(inventory),
        get_context=lambda: _build_dependencies_context(service),
    )


def _build_dependencies_context(service: Service) -> dict[str, Any]:
    dependencies = list(service.needs.select_related("supplier").order_by("pk"))
    histories = queries.group_sources_by_dependency(dependencies)
    return {
        "service": service,
        "needs": [(each, dominos_queries.list_figures(each, histories[each.pk])) for each in dependencies],
        "feeds": list(service.feeds.select_related("service").order_by("pk")),
    }


@member_view("POST")
def delete_service(request: MemberRequest, slug: str, code: str) -> HttpResponseBase:
    """Delete a service and its dependencies."""
    inventory, user = access.get_managed_inventory(request, slug)
    service = _get_service_or_404(inventory, code)
    form_pages.run_with_message(request, _("Removed."), lambda: actions.delete_service(service=service, user=user))
    return access.redirect_to("keep_services", inventory)


@member_view("POST")
def delete_dependency(request: MemberRequest, slug: str, pk: int) -> HttpResponseBase:
    """Delete a dependency."""
    inventory, user = access.get_managed_inventory(request, slug)
    dependency = get_object_or_404(
        Dependency.objects.select_related("service__inventory"), pk=pk, service__inventory=inventory
    )
    form_pages.run_with_message(
        request, _("Removed."), lambda: actions.delete_dependency(dependency=dependency, user=user)
    )
    return access.redirect_to("needs", inventory, dependency.service.code)


@member_view("GET", "POST")
def library_rules(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Preview (GET) or apply (POST) the library rules selected by `rule`."""
    inventory, user = access.get_managed_inventory(request, slug)
    rules = list_rules()
    parameters = request.POST if request.method == "POST" else request.GET
    codes = [code for code in parameters.getlist("rule") if code in {rule.code for rule in rules}]
    chosen = [rule for rule in rules if rule.code in codes]
    if request.method == "POST":
        count = apply_rules(inventory=inventory, user=user, codes=codes)
        message = ngettext("%(count)s dependency added.", "%(count)s dependencies added.", count)
        messages.success(request, message % {"count": formatting.format_integer(count)})
        if list_unsupplied(inventory, chosen):
            return redirect(reverse("dominos:library", args=[slug], query={"rule": codes}))
        return access.redirect_to("library", inventory)
    additions = preview_rules(inventory, chosen)
    kinds = set(inventory.services.values_list("kind", flat=True))
    context = {
        "rules": [
            (rule, wording.format_autonomy(rule.low, rule.likely, rule.high), rule.service in kinds)
            for rule in list_rules(inventory.territory.country)
        ],
        "codes": codes,
        "unsupplied": list_unsupplied(inventory, chosen, additions)[:MAX_ADDITIONS_SHOWN],
        "has_subjects": any(rule.service in kinds for rule in chosen),
        "additions": additions[:MAX_ADDITIONS_SHOWN],
        "count": len(additions),
        "more": max(0, len(additions) - MAX_ADDITIONS_SHOWN),
    }
    return access.render_manage_page(request, inventory, "library", context)


def _save_service(form: forms.ServiceForm, user: User) -> None:
    code = form.cleaned_data["code"]
    source = form.get_figure_source()
    actions.save_service(
        inventory=form.inventory, user=user, code=code, figure_source=source, **form.get_model_fields()
    )
