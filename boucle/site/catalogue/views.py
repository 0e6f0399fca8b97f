"""The open-data page, its downloads, the catalogue and the iframes.

Any website can embed these pages. They must therefore contain no form, set no cookie and be the same for every visitor.
"""

from collections.abc import Callable, Iterator
from itertools import chain, islice
from typing import Any, cast
from urllib.parse import urlencode

from csp.decorators import csp_replace
from django.core.paginator import InvalidPage, Paginator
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
from django.views.decorators.clickjacking import xframe_options_exempt
from django.views.decorators.http import require_safe

from boucle.commons.opendata.datasets.engine import Selection
from boucle.commons.opendata.datasets.shared import build_url
from boucle.commons.search.lists import parser
from boucle.during.crisis.sources import coverage
from boucle.during.initiatives.views import listing
from boucle.foundation.core import downloads, page_cache
from boucle.foundation.core.languages import get_country, site_language
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.site.catalogue.exports import files, inclusion
from boucle.site.catalogue.queries import datasets

TERRITORIES_PER_PAGE = 10
SYNTAXES = {  # extension → rdflib's name, media type
    "jsonld": ("json-ld", "application/ld+json"),
    "ttl": ("turtle", "text/turtle; charset=utf-8"),
    "rdf": ("xml", "application/rdf+xml"),
}

View = Callable[..., HttpResponse]
# The cast is needed because the type hints of `csp_replace` accept only views without URL arguments.
allow_framing: Callable[[View], View] = cast(Any, csp_replace({"frame-ancestors": ["*"]}))


@require_safe
def catalogue(request: HttpRequest, extension: str) -> HttpResponse:
    """Serve the catalogue of every open territory, or of `?territory=`, as JSON-LD, Turtle or RDF/XML."""
    from boucle.site.catalogue.exports import dcat

    syntax, media_type = or_404(SYNTAXES.get(extension))
    territories = territories_queries.list_open_territories().order_by("pk")
    scope = {}
    if slug := request.GET.get("territory"):
        territories = territories.filter(pk=layout.get_group_or_404(slug).pk)
        scope = {"territory": slug}
    try:
        page = Paginator(territories, TERRITORIES_PER_PAGE).page(request.GET.get("page", "1"))
    except InvalidPage:
        raise Http404 from None

    def link(**query: int) -> str:
        return f"{build_url('catalogue:catalogue', extension)}?{urlencode({**scope, **query})}".rstrip("?")

    with site_language():
        found = dcat.Catalogue(link(), list(page))
    total = page.paginator.count * len(datasets.get_datasets())
    found.add_page(
        link(page=page.number), total=total, next_url=link(page=page.number + 1) if page.has_next() else None
    )
    response = HttpResponse(found.serialize(syntax), content_type=media_type)
    response["Access-Control-Allow-Origin"] = "*"
    return page_cache.mark_public(response, None)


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
        "licence": get_country().licence,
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
    if not territory.national.has_inclusion_portal:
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


@require_safe
@xframe_options_exempt
@allow_framing
def alert_banner(request: HttpRequest, slug: str) -> HttpResponse:
    """Show a territory's alerts and official warnings, for an iframe."""
    territory = layout.get_served_territory_or_404(slug)
    layout.set_page_context(request, territory, None)
    context = {
        "coverage": coverage.get_coverage(territory),
        "crises": [each for each in situations_queries.list_overlapping(territory) if each.nature == Nature.REAL],
    }
    return page_cache.mark_public(render(request, "site/catalogue/embed_alerts.html", context), territory)


@require_safe
@xframe_options_exempt
@allow_framing
def initiative_list(request: HttpRequest, slug: str) -> HttpResponse:
    """Show the list of initiatives and its map, for an iframe. It takes the list page's filters."""
    place = layout.get_served_territory_or_404(slug)
    territory = territories_queries.find_group(place)
    search_filter, warnings = parser.parse_filter(request.GET, territory, listing.KIND, near=place)
    if search_filter.situation and layout.is_exercise_or_test(search_filter.situation.nature):
        raise Http404
    layout.set_page_context(request, place, None)
    context = {**listing.build_list_context(search_filter, warnings, request.GET), "is_embedded": True}
    return page_cache.mark_public(render(request, "site/catalogue/embed_list.html", context), territory)
