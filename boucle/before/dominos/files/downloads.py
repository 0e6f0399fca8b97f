"""Downloads of an inventory and its simulations: CSV files to recompute them, and GeoJSON for the animated map.

Public files omit private services, but hold everything needed to recompute the public page. With `is_whole`, a view
includes private services and is for crisis staff only. Durations are written like `1:30`.
"""

from collections.abc import Iterable, Sequence
from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase, JsonResponse
from django.views.decorators.http import require_safe

from boucle.before.dominos.engine import reading
from boucle.before.dominos.enums import Change
from boucle.before.dominos.inventory import access
from boucle.before.dominos.inventory import queries as inventory_queries
from boucle.before.dominos.inventory.queries import Town
from boucle.before.dominos.models import Dependency, Inventory, Part, Provenance, Schedule
from boucle.before.dominos.runs import losses, simulation, snapshot
from boucle.before.dominos.runs.results import is_part_in_town
from boucle.before.dominos.runs.simulation import Run
from boucle.before.dominos.runs.snapshot import Snapshot
from boucle.before.dominos.runs.views import build_slider
from boucle.commons.maps.queries import background
from boucle.foundation.core import csv_writer, downloads

SERVICE_COLUMNS = (*reading.COLUMNS, "lat", "lon", "open", "source", "date", "confidence")
DEPENDENCY_COLUMNS = (
    "service", "supplier", "gate", "k", "group", "autonomy_min", "autonomy", "autonomy_max", "failure", "refill",
    "source", "date", "confidence",
)  # fmt: skip
SCHEDULE_COLUMNS = ("event", "day", "season", "tranche", "service", "from", "to")
MEASURE_COLUMNS = ("measure", "service", "supplier", "change", "value", "from", "price", "delay")
TIMELINE_COLUMNS = ("service", "name", "state", "from", "to", "people", "wave")


def render_services_csv(town: Town) -> str:
    sources = _map_latest_sources(
        Provenance.objects.filter(service__in=[service.pk for service in town.services], figure="people")
    )
    return _render_csv(
        SERVICE_COLUMNS,
        (
            (
                service.code, service.name, service.kind, service.network, service.place.name if service.place else "",
                service.people, service.vulnerability, _format_hours(service.restart), service.tranche,
                int(service.is_vital), _format_degrees(service.lat), _format_degrees(service.lon), int(service.is_open),
                *_list_source_cells(sources.get(service.pk)),
            )
            for service in town.services
        ),
    )  # fmt: skip


def render_dependencies_csv(town: Town) -> str:
    sources = _map_latest_sources(
        Provenance.objects.filter(dependency__in=[dependency.pk for dependency in town.needs], figure="autonomy")
    )
    return _render_csv(
        DEPENDENCY_COLUMNS, (_list_dependency_cells(town, dependency, sources) for dependency in town.needs)
    )


def _list_dependency_cells(town: Town, dependency: Dependency, sources: dict[int, Provenance]) -> Sequence[Any]:
    service, supplier = (town.services[town.rows[pk]].code for pk in (dependency.service_id, dependency.supplier_id))
    times = (_format_hours(dependency.low), _format_hours(dependency.likely), _format_hours(dependency.high))
    leading = (
        service,
        supplier,
        dependency.gate,
        dependency.need if dependency.gate == "some" else "",
        dependency.group,
        *times,
    )
    return (
        *leading,
        f"{dependency.failure:g}",
        _format_hours(dependency.refill),
        *_list_source_cells(sources.get(dependency.pk)),
    )


def render_schedule_csv(town: Town, schedule: Schedule) -> str:
    tranches = {service.tranche for service in town.services}
    cuts = [
        cut for cut in schedule.cuts.all() if (cut.tranche in tranches if cut.tranche else cut.service_id in town.rows)
    ]
    leading = (schedule.name, schedule.day.isoformat(), schedule.season)
    return _render_csv(
        SCHEDULE_COLUMNS,
        (
            (
                *leading,
                cut.tranche,
                _get_service_code(town, cut.service_id),
                _format_hours(cut.start),
                _format_hours(cut.end),
            )
            for cut in cuts
        ),
    )


def _render_measures_csv(town: Town, inventory: Inventory) -> str:
    rows = []
    for measure in inventory.measures.prefetch_related("parts"):
        parts = [part for part in measure.parts.all() if is_part_in_town(town, part)]
        for at, part in enumerate(parts):
            price = measure.cost if at == 0 and measure.cost is not None else ""
            rows.append((measure.name, *_list_change_cells(town, part), price, measure.delay))
    return _render_csv(MEASURE_COLUMNS, rows)


def _list_change_cells(town: Town, part: Part) -> tuple[str, ...]:
    value = f"{part.value:g}" if part.change == Change.FAILURE else _format_hours(round(60 * part.value))
    shown = "" if part.change == Change.SHELTERED else value
    return (
        _get_service_code(town, part.service_id),
        _get_service_code(town, part.supplier_id),
        part.change,
        shown,
        _format_hours(part.start) if part.start else "",
    )


def _get_service_code(town: Town, pk: int | None) -> str:
    return town.services[town.rows[pk]].code if pk is not None else ""


def _format_hours(minutes: int) -> str:
    """Format minutes as `1:30`, which is exact, whereas decimal hours would be rounded."""
    return f"{minutes // 60}:{minutes % 60:02}"


def _format_degrees(value: float | None) -> str:
    return "" if value is None else f"{value:.6f}".rstrip("0").rstrip(".")


def _map_latest_sources(provenances: Iterable[Provenance]) -> dict[int, Provenance]:
    ordered = sorted(provenances, key=lambda provenance: provenance.pk)
    return {provenance.service_id or provenance.dependency_id or 0: provenance for provenance in ordered}


def _list_source_cells(source: Provenance | None) -> tuple[str, str, str]:
    if source is None:
        return "", "", ""
    return source.source, source.dated_on.isoformat() if source.dated_on else "", source.confidence


def _render_csv(header: Sequence[str], rows: Iterable[Sequence[Any]]) -> str:
    return csv_writer.format_rows([header, *rows])


def _render_timeline_csv(run: Run) -> str:
    """Return a CSV of the periods in which services are down or on reserve. Times are in hours from midnight."""
    rows = []
    for affected in losses.list_affected(run):
        spans = [(*span, "reserve") for span in affected.reserve] + [(*span, "lost") for span in affected.lost]
        rows += [
            (
                affected.service.code,
                affected.service.name,
                state,
                _format_hours(low),
                _format_hours(high),
                affected.service.people,
                affected.wave,
            )
            for low, high, state in sorted(spans)
        ]
    return _render_csv(TIMELINE_COLUMNS, rows)


def _build_snapshot_geojson(run: Run, at: Snapshot) -> dict[str, Any]:
    states = {**dict.fromkeys(at.on_reserve, "reserve"), **dict.fromkeys(at.lost, "lost")}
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


def _build_csv_response(
    request: HttpRequest, inventory: Inventory, name: str, text: str, *, is_whole: bool
) -> HttpResponseBase:
    response = HttpResponse(text, content_type=csv_writer.CONTENT_TYPE)
    return access.set_cache_policy(
        request, downloads.as_file(response, f"{inventory.slug}-{name}.csv"), inventory, is_whole=is_whole
    )


@require_safe
def download_services(request: HttpRequest, slug: str, is_whole: bool) -> HttpResponseBase:
    """Download an inventory's services as CSV."""
    inventory = access.get_readable_inventory(request, slug, is_whole=is_whole)
    text = render_services_csv(inventory_queries.get_town(inventory, is_whole=is_whole))
    return _build_csv_response(request, inventory, "services", text, is_whole=is_whole)


@require_safe
def download_dependencies(request: HttpRequest, slug: str, is_whole: bool) -> HttpResponseBase:
    """Download an inventory's dependencies as CSV."""
    inventory = access.get_readable_inventory(request, slug, is_whole=is_whole)
    text = render_dependencies_csv(inventory_queries.get_town(inventory, is_whole=is_whole))
    return _build_csv_response(request, inventory, "dependencies", text, is_whole=is_whole)


@require_safe
def download_outline(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Download the borders of the inventory's communes as JSON."""
    inventory = access.get_readable_inventory(request, slug, is_whole=False)
    return access.set_cache_policy(
        request, JsonResponse(background.serialize_background(inventory.territory)), inventory, is_whole=False
    )


@require_safe
def download_measures(request: HttpRequest, slug: str, is_whole: bool) -> HttpResponseBase:
    """Download an inventory's measures as CSV."""
    inventory = access.get_readable_inventory(request, slug, is_whole=is_whole)
    text = _render_measures_csv(inventory_queries.get_town(inventory, is_whole=is_whole), inventory)
    return _build_csv_response(request, inventory, "measures", text, is_whole=is_whole)


@require_safe
def download_schedule(request: HttpRequest, slug: str, schedule: str, is_whole: bool) -> HttpResponseBase:
    """Download a schedule's cuts as CSV."""
    inventory = access.get_readable_inventory(request, slug, is_whole=is_whole)
    outage_schedule = access.get_schedule_or_404(inventory, schedule)
    text = render_schedule_csv(inventory_queries.get_town(inventory, is_whole=is_whole), outage_schedule)
    return _build_csv_response(request, inventory, f"{outage_schedule.slug}-schedule", text, is_whole=is_whole)


@require_safe
def download_timeline(request: HttpRequest, slug: str, schedule: str, is_whole: bool) -> HttpResponseBase:
    """Download a run's complete timeline as CSV. The page's table is truncated."""
    inventory = access.get_readable_inventory(request, slug, is_whole=is_whole)
    outage_schedule = access.get_schedule_or_404(inventory, schedule)
    text = _render_timeline_csv(simulation.run_schedule(outage_schedule, is_whole=is_whole))
    return _build_csv_response(request, inventory, f"{outage_schedule.slug}-timeline", text, is_whole=is_whole)


@require_safe
def download_snapshot(request: HttpRequest, slug: str, schedule: str, is_whole: bool) -> HttpResponseBase:
    """Download as GeoJSON the services that have a position, with their state at minute `t`."""
    inventory = access.get_readable_inventory(request, slug, is_whole=is_whole)
    run = simulation.run_schedule(access.get_schedule_or_404(inventory, schedule), is_whole=is_whole)
    at = snapshot.build_snapshot(run, build_slider(run, request.GET.get("t", "")).minute)
    response = JsonResponse(_build_snapshot_geojson(run, at), content_type="application/geo+json")
    return access.set_cache_policy(request, response, inventory, is_whole=is_whole)
