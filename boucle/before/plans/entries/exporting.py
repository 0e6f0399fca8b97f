"""Entries as files: GeoJSON for maps, CSV for the crisis staff; and what neighbours can lend."""

from collections.abc import Iterable, Iterator
from typing import Any

import orjson
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.utils.text import slugify
from django.views.decorators.http import require_safe

from boucle.before.plans import rules
from boucle.before.plans import views as plans_views
from boucle.before.plans.entries import access, views
from boucle.before.plans.entries import lists as entries_lists
from boucle.before.plans.models import Entry, Means, Person, Plan, Stake
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, csv_writer, downloads, ready

GEOJSON = "application/geo+json"

# Columns of the files, said in docs/how-to: names never change
STAKE = ("variety", "name", "address", "people", "need", "source")
MEANS = ("variety", "name", "quantity", "ownership", "holder", "place", "minutes", "source")
PERSON = ("rank", "function", "organisation", "discipline", "public_phone")
BESIDE = ("section", "checked_on")
CONTACT = ("contact_name", "contact_phone", "contact_email")


@require_safe
def download_stakes(request: HttpRequest, slug: str) -> HttpResponse:
    return make_open_file(slug, Stake)


@require_safe
def download_means(request: HttpRequest, slug: str) -> HttpResponse:
    return make_open_file(slug, Means)


def make_open_file(slug: str, model: type[Entry]) -> HttpResponse:
    """Open lines of published sections, for anybody's map."""
    plan = find_existing_plan(slug)
    if not plan.is_open:
        raise Http404
    response = HttpResponse(write_geojson(entries_lists.list_open_entries(model, plan)), content_type=GEOJSON)
    response["Access-Control-Allow-Origin"] = "*"  # open data: any page may read it
    return ready.public(response, plan.territory)


@require_safe
@plans_views.require_sign_in
def download_all_stakes(request: HttpRequest, slug: str) -> HttpResponseBase:
    return make_staff_file(request, slug, Stake)


@require_safe
@plans_views.require_sign_in
def download_all_means(request: HttpRequest, slug: str) -> HttpResponseBase:
    return make_staff_file(request, slug, Means)


def make_staff_file(request: HttpRequest, slug: str, model: type[Entry]) -> HttpResponse:
    plan, _user = find_exported_plan(request, slug)
    body = write_geojson(entries_lists.list_all_entries(model, plan))
    return attach_file(HttpResponse(body, content_type=GEOJSON), plan, model.__name__.lower(), "geojson")


@require_safe
@plans_views.require_sign_in
def download_directory(request: HttpRequest, slug: str) -> HttpResponseBase:
    """The whole directory with private numbers; whose details were taken out, by whom, is noted."""
    plan, user = find_exported_plan(request, slug)
    return make_spreadsheet(
        request, plan, "directory", list_directory_lines(access.take_people(plan=plan, reader=user))
    )


@require_safe
@plans_views.require_sign_in
def download_inventory(request: HttpRequest, slug: str) -> HttpResponseBase:
    plan, user = find_exported_plan(request, slug)
    return make_spreadsheet(request, plan, "means", list_inventory_lines(access.take_means(plan=plan, reader=user)))


def make_spreadsheet(request: HttpRequest, plan: Plan, name: str, lines: Any) -> HttpResponse:
    body = b"".join(csv_writer.stream_rows(lines, for_excel="tableur" in request.GET))
    return attach_file(HttpResponse(body, content_type=csv_writer.CONTENT_TYPE), plan, name, "csv")


def find_exported_plan(request: HttpRequest, slug: str) -> tuple[Plan, User]:
    plan = find_existing_plan(slug)
    access.check_export(plan, request.user)
    assert isinstance(request.user, User)
    return plan, request.user


def find_existing_plan(slug: str) -> Plan:
    plan = entries_lists.find_plan(slug)
    if plan is None:
        raise Http404
    return plan


def attach_file(response: HttpResponse, plan: Plan, name: str, suffix: str) -> HttpResponse:
    filename = f"{slugify(plan.slug)}-{name}-{clock.today()}.{suffix}"
    return ready.private(downloads.as_file(response, filename))


@require_safe
def show_neighbours(request: HttpRequest, slug: str) -> HttpResponse:
    """Open lines for everybody; the crisis staff of the plan also reads what is pooled without being public."""
    plan = find_existing_plan(slug)
    if not rules.can_read(plan, request.user):
        raise Http404
    views.dress_page(request, plan)
    is_staff = rules.is_staff(plan, request.user)
    context = {
        "plan": plan,
        "plan_url": views.find_url("plan", plan.slug),
        "lenders": entries_lists.list_lenders(plan, is_staff=is_staff),
        "is_staff": is_staff,
        "frame": "site/work.html" if is_staff else "site/base.html",
    }
    response = render(request, "plans/entries/neighbours.html", context)
    return ready.shared(request, response, plan.territory)


def write_geojson(entries: Iterable[Entry]) -> bytes:
    """RFC 7946; a line without a point has a null geometry, and is not lost."""
    made = [make_feature(entry) for entry in entries]
    return orjson.dumps({"type": "FeatureCollection", "features": made}) + b"\n"


def make_feature(entry: Entry) -> dict[str, Any]:
    names = STAKE if isinstance(entry, Stake) else MEANS
    lat, lon = getattr(entry, "lat", None), getattr(entry, "lon", None)
    geometry = {"type": "Point", "coordinates": [lon, lat]} if lat is not None else None
    properties = {name: getattr(entry, name) for name in names} | list_common_columns(entry)
    return {"type": "Feature", "geometry": geometry, "properties": properties}


def list_common_columns(entry: Entry) -> dict[str, Any]:
    return {
        "section": entry.section.contribution.reference,
        "checked_on": entry.checked_on.isoformat() if entry.checked_on else None,
    }


def list_directory_lines(people: Iterable[Person]) -> Iterator[list[Any]]:
    """The header, then a line per person in the order of alert; for the crisis staff alone."""
    yield [*PERSON, "stands_in_for", *CONTACT, *BESIDE]
    for person in people:
        yield [
            *list_cells(person, PERSON),
            str(person.stands_in_for or ""),
            *list_contact_cells(person),
            *list_common_columns(person).values(),
        ]


def list_inventory_lines(means: Iterable[Means]) -> Iterator[list[Any]]:
    yield [*MEANS, "lat", "lon", "is_open", *CONTACT, *BESIDE]
    for row in means:
        yield [
            *list_cells(row, (*MEANS, "lat", "lon", "is_open")),
            *list_contact_cells(row),
            *list_common_columns(row).values(),
        ]


def list_cells(entry: Entry, names: Iterable[str]) -> list[Any]:
    return [getattr(entry, name) for name in names]


def list_contact_cells(row: Person | Means) -> list[str]:
    contact = row.contact
    return [contact.name, contact.phone, contact.email] if contact else ["", "", ""]
