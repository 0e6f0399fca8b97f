"""The coordinators' pages of the map of actors."""

from typing import Any

from django.core.paginator import Paginator
from django.forms import Form
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.actors.models import Relation, Stakeholder
from boucle.foundation.core import form_pages
from boucle.foundation.core.params import parse_int
from boucle.foundation.documents.responses import send_document
from boucle.foundation.territories.models import Territory
from boucle.together.directory.mapping import actions, contacts, exports, forms, queries
from boucle.together.directory.views.base import enter_coordinated_territory

PAGE_SIZE = 50


@member_view("GET")
def actor_map(request: MemberRequest, slug: str) -> HttpResponse:
    """List a territory's mapped actors, with their role in each phase."""
    context = _build_context(enter_coordinated_territory(request, slug), "actors")
    context["page"] = Paginator(context["found"].rows, PAGE_SIZE).get_page(request.GET.get("page"))
    return render(request, "directory/mapping/actors.html", context)


@member_view("GET")
def map_gaps(request: MemberRequest, slug: str) -> HttpResponse:
    """Show the missing types of actor in each phase, and the actors without a link or a role."""
    context = _build_context(enter_coordinated_territory(request, slug), "gaps")
    context["coverage"] = queries.list_coverage(context["found"])
    return render(request, "directory/mapping/gaps.html", context)


@member_view("GET", "POST")
def map_links(request: MemberRequest, slug: str) -> HttpResponse:
    """Show the links between mapped actors, and add one."""
    territory = enter_coordinated_territory(request, slug)

    def get_context() -> dict[str, Any]:
        context = _build_context(territory, "links")
        page = Paginator(context["found"].relations, PAGE_SIZE).get_page(request.GET.get("page"))
        return {**context, "page": page, "figure": queries.build_figure(context["found"])}

    return form_pages.form_page(
        request,
        forms.RelationForm,
        form_options={"territory": territory, "initial": {"source": request.GET.get("source")}},
        save=lambda data: actions.add_relation(user=request.user, **data),
        success=_("Link added."),
        next_url=request.path,
        template="directory/mapping/links.html",
        get_context=get_context,
    )


@member_view("POST")
def remove_link(request: MemberRequest, slug: str, number: int) -> HttpResponse:
    """Remove a link between two mapped actors."""
    row = get_object_or_404(Relation, pk=number, source__territory=enter_coordinated_territory(request, slug))
    form_pages.run_with_message(request, _("Link removed."), lambda: actions.delete_entry(row=row, user=request.user))
    return redirect("directory:map_links", slug)


@member_view("GET", "POST")
def edit_actor(request: MemberRequest, slug: str, number: int | None = None) -> HttpResponse:
    """Add an actor to the map, or edit one."""
    territory = enter_coordinated_territory(request, slug)
    row = None if number is None else get_object_or_404(queries.select_stakeholders(territory), pk=number)
    back = reverse("directory:map", args=[slug])
    wanted = {"actor": row} if row else {"actor": None, "pk": parse_int(request.GET.get("contact"), None)}
    contact = contacts.select_contacts(territory).filter(**wanted).first()
    initial = {"role": request.GET.get("role"), "name": contact and contacts.format_name(contact)}
    return form_pages.form_page(
        request,
        forms.StakeholderForm,
        form_options={"instance": row, "initial": None if row else initial, "has_contact": bool(contact)},
        save=lambda data: actions.save_stakeholder(
            territory=territory, user=request.user, pk=number, contact=contact, **data
        ),
        success=_("Actor saved."),
        next_url=back,
        template="directory/mapping/actor.html",
        title=row.name if row else _("Add an actor"),
        cancel_url=back,
        row=row,
        place=territory,
    )


@member_view("GET", "POST")
def remove_actor(request: MemberRequest, slug: str, number: int) -> HttpResponse:
    """Remove an actor and their links from the map, after confirmation."""
    row = _get_stakeholder(request, slug, number)
    return form_pages.form_page(
        request,
        Form,
        save=lambda data: actions.delete_entry(row=row, user=request.user),
        success=_("Actor removed from the map."),
        next_url=reverse("directory:map", args=[slug]),
        title=row.name,
        template="directory/confirm.html",
        consequence=_("Their roles and links will be deleted. A profile in the directory is not affected."),
        submit_label=_("Remove this actor"),
        cancel_url=reverse("directory:map_actor", args=[slug, number]),
    )


@member_view("GET", "POST")
def record_consent(request: MemberRequest, slug: str, number: int) -> HttpResponse:
    """Record a mapped actor's consent, and create their profile in the directory."""
    row = _get_stakeholder(request, slug, number)
    back = reverse("directory:map_actor", args=[slug, number])
    return form_pages.form_page(
        request,
        forms.ConsentForm,
        save=lambda data: actions.record_consent(
            stakeholder=row, user=request.user, **{name: data[name] for name in data if name != "agrees"}
        ),
        success=_("Consent recorded."),
        next_url=back,
        title=_("Record consent"),
        lede=_("%(name)s will appear in the directory. Their roles and links stay private.") % {"name": row.name},
        cancel_url=back,
    )


@member_view("POST")
def record_withdrawal(request: MemberRequest, slug: str, number: int) -> HttpResponse:
    """Record that a mapped actor withdraws their consent, and unpublish their profile."""
    row = _get_stakeholder(request, slug, number)
    form_pages.run_with_message(
        request,
        _("The profile is no longer public."),
        lambda: actions.record_withdrawal(stakeholder=row, user=request.user),
    )
    return redirect("directory:map_actor", slug, number)


@member_view("GET")
def download_map(request: MemberRequest, slug: str, extension: str) -> HttpResponse:
    """Download the map of actors as PDF, docx or ODT."""
    found = queries.load_map(enter_coordinated_territory(request, slug))
    return send_document(exports.build_document(found), f"acteurs-{slug}", extension)


def _build_context(territory: Territory, here: str) -> dict[str, Any]:
    found = queries.load_map(territory)
    return {
        "place": territory,
        "found": found,
        "gaps": queries.list_gaps(found),
        "here": {each: each == here for each in ("actors", "links", "gaps")},
    }


def _get_stakeholder(request: MemberRequest, slug: str, number: int) -> Stakeholder:
    return get_object_or_404(queries.select_stakeholders(enter_coordinated_territory(request, slug)), pk=number)
