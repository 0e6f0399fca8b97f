"""The files that a run can be computed again from, and the points of the moving map. Hours as `1:30`.

The public ones hold open services only, and are the whole of what the public page is computed from.
"""

from collections.abc import Iterable, Sequence
from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase, JsonResponse
from django.views.decorators.http import require_safe

from boucle.before.dominos.engine import reading
from boucle.before.dominos.enums import Change
from boucle.before.dominos.inventory import access, contents
from boucle.before.dominos.inventory.contents import Town
from boucle.before.dominos.models import Dependency, Inventory, Part, Provenance, Schedule
from boucle.before.dominos.runs import losses, moment, simulation
from boucle.before.dominos.runs.moment import Moment
from boucle.before.dominos.runs.results import has_part
from boucle.before.dominos.runs.simulation import Run
from boucle.before.dominos.runs.views import choose_minute
from boucle.commons.maps.queries import ground
from boucle.foundation.core import csv_writer, downloads

SERVICES = (*reading.COLUMNS, "lat", "lon", "open", "source", "date", "confidence")
NEEDS = (
    "service", "supplier", "gate", "k", "group", "autonomy_min", "autonomy", "autonomy_max", "failure", "refill",
    "source", "date", "confidence",
)  # fmt: skip
SCHEDULE = ("event", "day", "season", "tranche", "service", "from", "to")
MEASURES = ("measure", "service", "supplier", "change", "value", "from", "price", "delay")
TIMELINE = ("service", "name", "state", "from", "to", "people", "wave")


def write_services(town: Town) -> str:
    sources = find_last_sources(
        Provenance.objects.filter(service__in=[service.pk for service in town.services], figure="people")
    )
    return write_table(
        SERVICES,
        (
            (
                service.code, service.name, service.kind, service.network, service.place.name if service.place else "",
                service.people, service.vulnerability, write_hours(service.restart), service.tranche,
                int(service.is_vital), write_degrees(service.lat), write_degrees(service.lon), int(service.is_open),
                *list_sources(sources.get(service.pk)),
            )
            for service in town.services
        ),
    )  # fmt: skip


def write_needs(town: Town) -> str:
    sources = find_last_sources(
        Provenance.objects.filter(dependency__in=[dependency.pk for dependency in town.needs], figure="autonomy")
    )
    return write_table(NEEDS, (list_need_cells(town, dependency, sources) for dependency in town.needs))


def list_need_cells(town: Town, dependency: Dependency, sources: dict[int, Provenance]) -> Sequence[Any]:
    service, supplier = (town.services[town.rows[pk]].code for pk in (dependency.service_id, dependency.supplier_id))
    times = (write_hours(dependency.low), write_hours(dependency.likely), write_hours(dependency.high))
    kept = (
        service,
        supplier,
        dependency.gate,
        dependency.need if dependency.gate == "some" else "",
        dependency.group,
        *times,
    )
    return (*kept, f"{dependency.failure:g}", write_hours(dependency.refill), *list_sources(sources.get(dependency.pk)))


def write_cuts(town: Town, schedule: Schedule) -> str:
    tranches = {service.tranche for service in town.services}
    cuts = [
        cut for cut in schedule.cuts.all() if (cut.tranche in tranches if cut.tranche else cut.service_id in town.rows)
    ]
    kept = (schedule.name, schedule.day.isoformat(), schedule.season)
    return write_table(
        SCHEDULE,
        (
            (*kept, cut.tranche, find_code(town, cut.service_id), write_hours(cut.start), write_hours(cut.end))
            for cut in cuts
        ),
    )


def write_measures(town: Town, inventory: Inventory) -> str:
    """The price stands on the first row of each measure: it is that of the whole."""
    rows = []
    for measure in inventory.measures.prefetch_related("parts"):
        parts = [part for part in measure.parts.all() if has_part(town, part)]
        for at, part in enumerate(parts):
            price = measure.cost if at == 0 and measure.cost is not None else ""
            rows.append((measure.name, *list_change_cells(town, part), price, measure.delay))
    return write_table(MEASURES, rows)


def list_change_cells(town: Town, part: Part) -> tuple[str, ...]:
    value = f"{part.value:g}" if part.change == Change.FAILURE else write_hours(round(60 * part.value))
    shown = "" if part.change == Change.SHELTERED else value
    return (
        find_code(town, part.service_id),
        find_code(town, part.supplier_id),
        part.change,
        shown,
        write_hours(part.start) if part.start else "",
    )


def find_code(town: Town, pk: int | None) -> str:
    return town.services[town.rows[pk]].code if pk is not None else ""


def write_hours(minutes: int) -> str:
    """`1:30`: exact, where a decimal would be rounded."""
    return f"{minutes // 60}:{minutes % 60:02}"


def write_degrees(value: float | None) -> str:
    return "" if value is None else f"{value:.6f}".rstrip("0").rstrip(".")


def find_last_sources(provenances: Iterable[Provenance]) -> dict[int, Provenance]:
    ordered = sorted(provenances, key=lambda provenance: provenance.pk)
    return {provenance.service_id or provenance.dependency_id or 0: provenance for provenance in ordered}


def list_sources(source: Provenance | None) -> tuple[str, str, str]:
    if source is None:
        return "", "", ""
    return source.source, source.dated_on.isoformat() if source.dated_on else "", source.confidence


def write_table(head: Sequence[str], rows: Iterable[Sequence[Any]]) -> str:
    return csv_writer.format_rows([head, *rows])


def write_timeline(run: Run) -> str:
    """A row for each stretch: hours from the midnight that the schedule begins with."""
    rows = []
    for moved_service in losses.list_moved(run):
        spans = [(*span, "reserve") for span in moved_service.reserve] + [
            (*span, "lost") for span in moved_service.lost
        ]
        rows += [
            (
                moved_service.service.code,
                moved_service.service.name,
                state,
                write_hours(low),
                write_hours(high),
                moved_service.service.people,
                moved_service.wave,
            )
            for low, high, state in sorted(spans)
        ]
    return write_table(TIMELINE, rows)


def write_moment(run: Run, at: Moment) -> dict[str, Any]:
    """GeoJSON; `state`: lost, reserve or up."""
    states = {**dict.fromkeys(at.standing, "reserve"), **dict.fromkeys(at.lost, "lost")}
    return {
        "type": "FeatureCollection",
        "minute": at.minute,
        "features": [
            {
                "type": "Feature",
                "id": service.code,
                "geometry": {"type": "Point", "coordinates": [service.lon, service.lat]},
                "properties": {"name": service.name, "kind": service.kind, "state": states.get(row, "up")},
            }
            for row, service in enumerate(run.town.services)
            if service.lat is not None
        ],
    }


def send_csv(request: HttpRequest, inventory: Inventory, name: str, text: str, *, is_whole: bool) -> HttpResponseBase:
    response = HttpResponse(text, content_type=csv_writer.CONTENT_TYPE)
    return access.share_response(
        request, downloads.as_file(response, f"{inventory.slug}-{name}.csv"), inventory, is_whole=is_whole
    )


@require_safe
def download_services(request: HttpRequest, slug: str, is_whole: bool) -> HttpResponseBase:
    inventory = access.open_for_reading(request, slug, is_whole=is_whole)
    text = write_services(contents.read_town(inventory, is_whole=is_whole))
    return send_csv(request, inventory, "services", text, is_whole=is_whole)


@require_safe
def download_needs(request: HttpRequest, slug: str, is_whole: bool) -> HttpResponseBase:
    inventory = access.open_for_reading(request, slug, is_whole=is_whole)
    text = write_needs(contents.read_town(inventory, is_whole=is_whole))
    return send_csv(request, inventory, "dependencies", text, is_whole=is_whole)


@require_safe
def download_outline(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Borders of the inventory's communes, as JSON."""
    inventory = access.open_for_reading(request, slug, is_whole=False)
    return access.share_response(request, JsonResponse(ground.ground(inventory.territory)), inventory, is_whole=False)


@require_safe
def download_measures(request: HttpRequest, slug: str, is_whole: bool) -> HttpResponseBase:
    inventory = access.open_for_reading(request, slug, is_whole=is_whole)
    text = write_measures(contents.read_town(inventory, is_whole=is_whole), inventory)
    return send_csv(request, inventory, "measures", text, is_whole=is_whole)


@require_safe
def download_schedule(request: HttpRequest, slug: str, schedule: str, is_whole: bool) -> HttpResponseBase:
    inventory = access.open_for_reading(request, slug, is_whole=is_whole)
    opened = access.open_schedule(inventory, schedule)
    text = write_cuts(contents.read_town(inventory, is_whole=is_whole), opened)
    return send_csv(request, inventory, f"{opened.slug}-schedule", text, is_whole=is_whole)


@require_safe
def download_timeline(request: HttpRequest, slug: str, schedule: str, is_whole: bool) -> HttpResponseBase:
    """Every service that moves, whole: the page's table stops at sixty."""
    inventory = access.open_for_reading(request, slug, is_whole=is_whole)
    opened = access.open_schedule(inventory, schedule)
    text = write_timeline(simulation.run_schedule(opened, is_whole=is_whole))
    return send_csv(request, inventory, f"{opened.slug}-timeline", text, is_whole=is_whole)


@require_safe
def download_moment(request: HttpRequest, slug: str, schedule: str, is_whole: bool) -> HttpResponseBase:
    """Services with a point, with the state of each in the minute asked for."""
    inventory = access.open_for_reading(request, slug, is_whole=is_whole)
    run = simulation.run_schedule(access.open_schedule(inventory, schedule), is_whole=is_whole)
    at = moment.describe_moment(run, choose_minute(run, request.GET.get("t", "")).minute)
    response = JsonResponse(write_moment(run, at), content_type="application/geo+json")
    return access.share_response(request, response, inventory, is_whole=is_whole)
