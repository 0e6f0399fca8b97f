"""List, edit and download a section's entries."""

from collections.abc import Callable, Iterable, Iterator
from datetime import date
from functools import partial
from typing import Any

import orjson
from django.contrib import messages
from django.core.paginator import Paginator
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.text import slugify
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_safe

from boucle.before.plans import rules, views
from boucle.before.plans.entries import access, actions, queries, types
from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.models import Plan, Section
from boucle.before.town.enums import Content, EntryVerb
from boucle.before.town.importing import views as importing_views
from boucle.before.town.importing.views import can_import
from boucle.before.town.models import Entry, Equipment, Role, Site
from boucle.before.town.records import views as records_views
from boucle.before.town.records.actions import ordering, verification
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, csv_writer, downloads, form_pages, page_cache, stored_labels
from boucle.foundation.core.shortcuts import or_404

GEOJSON_CONTENT_TYPE = "application/geo+json"
CHANGES_PER_PAGE = 100

# Export columns are documented in docs/reference/plan-files.md: never rename them.
STAKE_COLUMNS = ("variety", "name", "address", "people", "need", "source")
MEANS_COLUMNS = ("variety", "name", "quantity", "ownership", "holder", "place", "minutes", "source")
PERSON_COLUMNS = ("rank", "function", "organisation", "discipline", "public_phone")
COMMON_COLUMNS = ("section", "checked_on")
CONTACT_COLUMNS = ("contact_name", "contact_phone", "contact_email")


@require_safe
def entry_list(request: HttpRequest, reference: str) -> HttpResponse:
    """List a section's entries: public ones for everyone, all for crisis staff."""
    section = _get_readable_section(request, reference)
    visible = access.access_entries(section=section, reader=request.user)
    can_write = rules.can_write(section, request.user)
    context = {
        "entries": visible,
        "is_staff": visible is not None and visible.is_staff,
        "has_points": visible is not None and any(getattr(row.entry, "lat", None) is not None for row in visible.rows),
        "can_edit": can_write,
        "can_export": can_write and access.can_export(section.plan, request.user),
        "can_import": visible is not None and can_import(visible.type),
        "unlisted_count": SectionEntries(section).select_unlisted().count() if can_write and visible else 0,
        "verify_on": _find_pending_verification(request, section),
        "base_template": "site/work.html" if can_write else "site/base.html",
    }
    response = render_entries_page(request, section, "list", context)
    return page_cache.mark_public_if_anonymous(request, response, section.plan.territory)


def _find_pending_verification(request: HttpRequest, section: Section) -> date | None:
    if section.content != Content.DIRECTORY or not rules.can_manage(section.plan, request.user):
        return None
    return queries.find_unrecorded_verification(section.plan)


@member_view("GET")
def entry_history(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Show who changed a section's entries and when, to crisis staff."""
    section = get_section_or_404(reference)
    rules.check_staff(section.plan, request.user)
    _set_section_context(request, section)
    page = Paginator(queries.select_changes(section), CHANGES_PER_PAGE).get_page(request.GET.get("page"))
    return render_entries_page(request, section, "history", {"page": page, "lines": queries.list_history(page)})


def get_plan_or_404(slug: str) -> Plan:
    return or_404(queries.find_plan(slug))


def get_readable_plan(request: HttpRequest, slug: str) -> Plan:
    """Return the plan if the user may read it, or raise Http404.

    Unlike `views.get_readable_plan`, this does not query the territories that share the plan.
    """
    plan = get_plan_or_404(slug)
    if not rules.can_read(plan, request.user):
        raise Http404
    views.set_plan_context(request, plan)
    return plan


def get_section_or_404(reference: str) -> Section:
    sections = Section.objects.select_related("contribution", "plan__territory", "parent")
    is_plain = reference.isascii() and reference.isalnum()
    return or_404(sections.filter(contribution__reference=reference).first() if is_plain else None)


def _get_readable_section(request: HttpRequest, reference: str) -> Section:
    section = get_section_or_404(reference)
    if not access.can_read_section(section, request.user):
        raise Http404
    return _set_section_context(request, section)


def get_editable_entries(request: HttpRequest, reference: str) -> SectionEntries:
    """Raises if the user may not edit the section, and Http404 if it is a text-only section."""
    section = get_section_or_404(reference)
    rules.check_write(section, request.user)
    if section.content not in types.BY_CONTENT:
        raise Http404
    return SectionEntries(_set_section_context(request, section))


def _set_section_context(request: HttpRequest, section: Section) -> Section:
    views.set_plan_context(request, section.plan)
    return section


def render_entries_page(
    request: HttpRequest, section: Section, template: str, context: dict[str, Any], *, status: int = 200
) -> HttpResponse:
    context = {
        "section": section,
        "plan": section.plan,
        "section_url": reverse("plans:section", args=[section.contribution.reference]),
        "plan_url": reverse("plans:plan", args=[section.plan.slug]),
        "base_template": "site/work.html",
        **context,
    }
    return render(request, f"plans/entries/{template}.html", context, status=status)


@require_safe
def download_public_geojson(request: HttpRequest, slug: str, model: type[Entry]) -> HttpResponse:
    """Download a plan's public sites at risk or resources as GeoJSON."""
    plan = get_plan_or_404(slug)
    if not plan.is_public:
        raise Http404
    body = _serialize_geojson(queries.list_public_entries(model, plan))
    response = HttpResponse(body, content_type=GEOJSON_CONTENT_TYPE)
    response["Access-Control-Allow-Origin"] = "*"  # open data
    return page_cache.mark_public(response, plan.territory)


@member_view("GET")
def download_staff_geojson(request: MemberRequest, slug: str, model: type[Entry]) -> HttpResponseBase:
    """Download all of a plan's sites at risk or resources as GeoJSON, for crisis staff."""
    plan, _user = _get_exportable_plan(request, slug)
    body = _serialize_geojson(queries.list_all_entries(model, plan))
    response = HttpResponse(body, content_type=GEOJSON_CONTENT_TYPE)
    return _as_attachment(response, plan, stored_labels.get_name(model), "geojson")


@member_view("GET")
def download_directory(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Download the directory as CSV, with private numbers. Access to each contact is logged."""
    plan, user = _get_exportable_plan(request, slug)
    return _build_csv_response(
        request, plan, "directory", _list_directory_rows(access.export_entries(model=Role, plan=plan, reader=user))
    )


@member_view("GET")
def download_inventory(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Download the inventory of resources as CSV. Access to each contact is logged."""
    plan, user = _get_exportable_plan(request, slug)
    return _build_csv_response(
        request, plan, "means", _list_inventory_rows(access.export_entries(model=Equipment, plan=plan, reader=user))
    )


def _build_csv_response(request: HttpRequest, plan: Plan, name: str, rows: Any) -> HttpResponse:
    body = b"".join(csv_writer.stream_rows(rows, for_excel="tableur" in request.GET))
    return _as_attachment(HttpResponse(body, content_type=csv_writer.CONTENT_TYPE), plan, name, "csv")


def _get_exportable_plan(request: HttpRequest, slug: str) -> tuple[Plan, User]:
    plan = get_plan_or_404(slug)
    access.check_export(plan, request.user)
    return plan, current_user.get_member(request)


def _as_attachment(response: HttpResponse, plan: Plan, name: str, suffix: str) -> HttpResponse:
    filename = f"{slugify(plan.slug)}-{name}-{clock.today()}.{suffix}"
    return page_cache.mark_private(downloads.as_file(response, filename))


@require_safe
def neighbour_list(request: HttpRequest, slug: str) -> HttpResponse:
    """List the resources pooled in the town's groups. Crisis staff also see those that are not public."""
    plan = get_readable_plan(request, slug)
    is_staff = rules.is_staff(plan, request.user)
    context = {
        "plan": plan,
        "plan_url": reverse("plans:plan", args=[plan.slug]),
        "lenders": queries.list_lenders(plan.territory, is_staff=is_staff or _is_group_member(request, plan)),
        "is_staff": is_staff,
        "base_template": "site/work.html" if is_staff else "site/base.html",
    }
    response = render(request, "plans/entries/neighbours.html", context)
    return page_cache.mark_public_if_anonymous(request, response, plan.territory)


def _is_group_member(request: HttpRequest, plan: Plan) -> bool:
    return (
        accounts_queries.list_scopes(request.user)
        .filter(territory__outward__outside=plan.territory, can_see=True)
        .exists()
    )


def _serialize_geojson(entries: Iterable[tuple[Section, Entry]]) -> bytes:
    """Serialise as RFC 7946; an entry without a point gets a null geometry."""
    features = [_build_feature(section, entry) for section, entry in entries]
    return orjson.dumps({"type": "FeatureCollection", "features": features}) + b"\n"


def _build_feature(section: Section, entry: Entry) -> dict[str, Any]:
    names = STAKE_COLUMNS if isinstance(entry, Site) else MEANS_COLUMNS
    lat, lon = getattr(entry, "lat", None), getattr(entry, "lon", None)
    geometry = {"type": "Point", "coordinates": [lon, lat]} if lat is not None else None
    properties = {name: getattr(entry, name) for name in names} | _get_common_values(section, entry)
    return {"type": "Feature", "geometry": geometry, "properties": properties}


def _get_common_values(section: Section, entry: Entry) -> dict[str, Any]:
    return {
        "section": section.contribution.reference,
        "checked_on": entry.checked_on.isoformat() if entry.checked_on else None,
    }


def _list_directory_rows(people: Iterable[tuple[Section, Role]]) -> Iterator[list[Any]]:
    """Yield the header, then one row per person in call order. Contains personal data."""
    yield [*PERSON_COLUMNS, "stands_in_for", *CONTACT_COLUMNS, *COMMON_COLUMNS, "on_call"]
    for section, person in people:
        yield [
            *_list_cells(person, PERSON_COLUMNS),
            str(person.stands_in_for or ""),
            *_list_contact_cells(person),
            *_get_common_values(section, person).values(),
            person.on_call,
        ]


def _list_inventory_rows(means: Iterable[tuple[Section, Equipment]]) -> Iterator[list[Any]]:
    yield [*MEANS_COLUMNS, "lat", "lon", "is_open", *CONTACT_COLUMNS, *COMMON_COLUMNS]
    for section, row in means:
        yield [
            *_list_cells(row, (*MEANS_COLUMNS, "lat", "lon", "is_open")),
            *_list_contact_cells(row),
            *_get_common_values(section, row).values(),
        ]


def _list_cells(entry: Entry, names: Iterable[str]) -> list[Any]:
    return [getattr(entry, name) for name in names]


def _list_contact_cells(row: Role | Equipment) -> list[str]:
    contact = row.contact
    return [contact.name, contact.phone, contact.email] if contact else ["", "", ""]


@member_view("GET", "POST")
def create_entry(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Add an entry to a section."""
    return records_views.create_entry(request, get_editable_entries(request, reference))


@member_view("GET", "POST")
def import_list(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Import a section's entries from a file."""
    entry_set = get_editable_entries(request, reference)
    return importing_views.import_list(request, entry_set, back_label=str(entry_set.section))


@member_view("POST")
def link_town_records(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Add to a section the town's records that its plan does not show."""
    entry_set = get_editable_entries(request, reference)
    actions.link_town_records(section=entry_set.section, user=request.user)
    return redirect(entry_set.build_url())


def _handle_entry(
    request: MemberRequest, reference: str, number: int, handle: Callable[[SectionEntries, Entry], HttpResponse | None]
) -> HttpResponse:
    """Return the response of `handle`, or go back to the list. Raises Http404 if the entry never existed."""
    entry_set = get_editable_entries(request, reference)
    removals = entry_set.section.entry_changes.filter(content=entry_set.type.content, verb=EntryVerb.REMOVED)
    response = None
    if entry := entry_set.select().filter(pk=number).first():
        response = handle(entry_set, entry)
    elif removals.filter(entry=number).exists():
        messages.info(request, _("This line was removed already."))
    else:
        raise Http404
    return response or redirect(entry_set.build_url())


@member_view("GET", "POST")
def edit_entry(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Edit an entry."""
    return _handle_entry(request, reference, number, partial(records_views.edit_entry, request))


@member_view("GET", "POST")
def delete_entry(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Confirm and delete an entry, or take one of the town's records out of this list."""

    def remove(entry_set: SectionEntries, entry: Entry) -> HttpResponse | None:
        if not (entry_set.lists_records and "only" in request.POST):
            return records_views.delete_entry(request, entry_set, entry, can_unlist=entry_set.lists_records)
        actions.unlist_record(entry_set=entry_set, entry=entry, user=request.user)
        messages.success(
            request, _("“%(name)s” is removed from this list, and stays in “My commune”.") % {"name": entry}
        )
        return None

    return _handle_entry(request, reference, number, remove)


@member_view("POST")
def move_entry(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Move an entry one place up or down."""

    def move(entry_set: SectionEntries, entry: Entry) -> None:
        is_up = request.POST.get("way") == "up"
        action = partial(ordering.move_entry, entry_set=entry_set, entry=entry, user=request.user, is_up=is_up)
        form_pages.run_with_message(request, "", action)

    return _handle_entry(request, reference, number, move)


@member_view("POST")
def verify_entry(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Mark an entry as verified today."""

    def verify(entry_set: SectionEntries, entry: Entry) -> None:
        action = partial(verification.verify_entry, entry_set=entry_set, entry=entry, user=request.user)
        form_pages.run_with_message(request, _("“%(name)s”: checked today.") % {"name": entry}, action)

    return _handle_entry(request, reference, number, verify)


@member_view("POST")
def verify_all_entries(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Mark all entries of a section as verified today."""
    entry_set = get_editable_entries(request, reference)
    done = verification.verify_entries(entry_set=entry_set, user=request.user)
    message = ngettext("%(count)s row checked today.", "%(count)s rows checked today.", done)
    messages.success(request, message % {"count": done} if done else _("All lines were checked today already."))
    return redirect(entry_set.build_url())


@member_view("POST")
def verify_directory(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Record that the plan's contacts were verified, which restarts the legal deadline."""
    entry_set = get_editable_entries(request, reference)
    action = partial(actions.add_contacts_verified_milestone, plan=entry_set.section.plan, user=request.user)
    form_pages.run_with_message(request, _("The contact check is recorded in the plan."), action)
    return redirect(entry_set.build_url())
