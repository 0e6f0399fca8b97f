"""Downloads of entries as GeoJSON and CSV. Also the page of resources shared by neighbouring plans."""

from collections.abc import Iterable, Iterator
from typing import Any

import orjson
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.urls import reverse
from django.utils.text import slugify
from django.views.decorators.http import require_safe

from boucle.before.plans import rules
from boucle.before.plans.entries import access, queries
from boucle.before.plans.entries.views import detail
from boucle.before.plans.models import Plan, Section
from boucle.before.town.models import Entry, Equipment, Role, Site
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, csv_writer, downloads, page_cache, stored_labels

GEOJSON_CONTENT_TYPE = "application/geo+json"

# Export columns are documented in docs/reference/plan-files.md: never rename them.
STAKE_COLUMNS = ("variety", "name", "address", "people", "need", "source")
MEANS_COLUMNS = ("variety", "name", "quantity", "ownership", "holder", "place", "minutes", "source")
PERSON_COLUMNS = ("rank", "function", "organisation", "discipline", "public_phone")
COMMON_COLUMNS = ("section", "checked_on")
CONTACT_COLUMNS = ("contact_name", "contact_phone", "contact_email")


@require_safe
def download_public_geojson(request: HttpRequest, slug: str, model: type[Entry]) -> HttpResponse:
    """Download a plan's public sites at risk or resources as GeoJSON."""
    plan = detail.get_plan_or_404(slug)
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
    plan = detail.get_plan_or_404(slug)
    access.check_export(plan, request.user)
    return plan, current_user.get_member(request)


def _as_attachment(response: HttpResponse, plan: Plan, name: str, suffix: str) -> HttpResponse:
    filename = f"{slugify(plan.slug)}-{name}-{clock.today()}.{suffix}"
    return page_cache.mark_private(downloads.as_file(response, filename))


@require_safe
def neighbour_list(request: HttpRequest, slug: str) -> HttpResponse:
    """List the resources pooled in the town's groups. Crisis staff also see those that are not public."""
    plan = detail.get_readable_plan(request, slug)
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
