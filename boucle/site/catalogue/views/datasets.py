"""A territory's open-data page and its downloads."""

from collections.abc import Iterator
from itertools import chain, islice

from django.http import (
    Http404,
    HttpRequest,
    HttpResponse,
    HttpResponseBadRequest,
    HttpResponseBase,
    JsonResponse,
    StreamingHttpResponse,
)
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from boucle.commons.opendata.enums import LICENCE_URL
from boucle.foundation.core import downloads, page_cache
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.situations.views import layout
from boucle.site.catalogue.engine import Selection
from boucle.site.catalogue.exports import files, inclusion
from boucle.site.catalogue.queries import datasets
from boucle.site.catalogue.queries.shared import build_url


@require_safe
def dataset_list(request: HttpRequest, slug: str) -> HttpResponse:
    """List a territory's datasets, with their licence, freshness, columns and formats."""
    territory = layout.enter_group(request, slug)
    listed = []
    for dataset in datasets.get_datasets().values():
        summary = dataset.summarize(territory)
        formats = [(each, files.FORMATS[each]) for each in files.list_extensions(dataset, summary)]
        listed.append((dataset, summary, formats))
    context = {
        "datasets": listed,
        "shows_tools": request.GET.get("view") == "tools",
        "licence_url": LICENCE_URL,
        "ogc_url": build_url("catalogue:ogc"),
        "catalogue_url": f"{build_url('catalogue:catalogue', 'jsonld')}?territory={slug}",
        "alerts_url": build_url("catalogue:embed_alerts", slug),
        "list_url": build_url("catalogue:embed_list", slug),
    }
    return page_cache.mark_public(render(request, "site/catalogue/datasets.html", context), territory)


@require_safe
def download_dataset(request: HttpRequest, slug: str, key: str, extension: str) -> HttpResponseBase:
    """Download a dataset as CSV, xlsx, GeoJSON or JSON."""
    # A commune inside an open territory is accepted too, so that a neighbouring site can import only its data.
    territory = layout.get_served_territory_or_404(slug)
    dataset = or_404(datasets.get_datasets().get(key))
    format_ = or_404(files.FORMATS.get(extension))
    if extension == "geojson" and not dataset.layers:
        raise Http404
    if extension == "xlsx" and extension not in files.list_extensions(dataset, dataset.summarize(territory)):
        message = _("This dataset has more than %(count)d rows, too many for an Excel file. Download the CSV file.")
        return HttpResponseBadRequest(message % {"count": files.MAX_XLSX_ROWS}, "text/plain; charset=utf-8")
    rows = dataset.read(territory, Selection())
    # Reading the first row now turns an early failure into an HTTP error rather than an empty file.
    chunks = format_.write(dataset, chain(list(islice(rows, 1)), rows))
    charset = "; charset=utf-8" if extension == "csv" else ""
    return _build_download_response(chunks, format_.media_type + charset, f"{slug}-{key}.{extension}")


@require_safe
def download_inclusion(request: HttpRequest, slug: str, table: str) -> HttpResponseBase:
    """Download a French territory's initiatives as data·inclusion structures or services."""
    territory = layout.get_group_or_404(slug)
    if territory.country != "FR":
        raise Http404
    items = or_404(inclusion.TABLES.get(table))(territory)
    return _build_download_response(files.stream_array(items), "application/json", f"{table}.json")


def _build_download_response(chunks: Iterator[bytes], media_type: str, name: str) -> HttpResponseBase:
    headers = {"Access-Control-Allow-Origin": "*", "Cache-Control": "public, max-age=0, must-revalidate"}
    return downloads.as_file(StreamingHttpResponse(chunks, content_type=media_type, headers=headers), name)


@require_safe
def table_schema(request: HttpRequest, key: str) -> HttpResponse:
    """Serve a dataset's Table Schema."""
    schema = files.build_table_schema(or_404(datasets.get_datasets().get(key)))
    response = JsonResponse(schema, json_dumps_params={"ensure_ascii": False, "indent": 2})
    response["Access-Control-Allow-Origin"] = "*"
    return page_cache.mark_public(response, None)
