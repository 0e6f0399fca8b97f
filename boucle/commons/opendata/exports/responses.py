"""HTTP responses for a list URL with `format=json`, `csv`, `geojson` or `atom`."""

import hashlib
from collections.abc import Callable, Iterable, Iterator
from itertools import chain, islice
from typing import Any

from django.core.exceptions import BadRequest, PermissionDenied
from django.http import HttpRequest, HttpResponse, HttpResponseBase, StreamingHttpResponse
from django.utils.cache import get_conditional_response
from django.utils.translation import gettext as _

from boucle.commons.opendata.exports import atom, csv_file, geojson, json_page
from boucle.commons.opendata.queries import records
from boucle.commons.opendata.queries.records import Record
from boucle.commons.search.enums import Sort
from boucle.commons.search.lists import filters
from boucle.commons.search.lists.filters import BaseFilter
from boucle.foundation.core import clock, csv_writer, downloads, page_cache
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.views import layout

USED_COLUMNS = "used"  # the value of `columns` that leaves out those of the other kinds
FORMATS = {
    "json": "application/json",
    "csv": csv_writer.CONTENT_TYPE,
    "geojson": "application/geo+json",
    "atom": "application/atom+xml; charset=utf-8",
}


def parse_format(request: HttpRequest) -> str:
    """Return the requested format, "" for HTML. Raises BadRequest if it is unknown."""
    requested = request.GET.get("format", "").strip().lower()
    if requested in ("", "html"):
        return ""
    if requested not in FORMATS:
        raise BadRequest(_("“format” is one of: %(formats)s.") % {"formats": ", ".join(["html", *FORMATS])})
    return requested


def list_export_links(
    search_filter: BaseFilter, offered: Iterable[tuple[str, Any]], *, for_people: bool
) -> list[tuple[Any, str, str]]:
    """Return (label, query string, content type) for each (format name, label) pair in `offered`.

    With `for_people`, the CSV link points to the variant that opens directly in Excel.
    """
    options = {"csv": {"tableur": "1" if for_people else "", "columns": USED_COLUMNS}}
    return [
        (label, search_filter.to_query(format=name, vue="", **options.get(name, {})), FORMATS[name])
        for name, label in offered
    ]


def export_response(request: HttpRequest, search_filter: BaseFilter, format_name: str) -> HttpResponseBase:
    """Export a filter's rows, in the same order as the page.

    CSV and GeoJSON stream every row, JSON holds one page, Atom the newest 50. Raises PermissionDenied for an exercise.
    """
    layout.set_page_language(request, search_filter.territory)  # its country gives the licence
    if search_filter.situation is not None and search_filter.situation.nature not in PUBLIC_NATURES:
        raise PermissionDenied(_("This is an exercise: its data is never exported."))
    search_filter = records.restrict_to_shareable(search_filter)
    etag = _compute_etag(request, search_filter)
    response: HttpResponseBase | None = get_conditional_response(request, etag=etag)
    if response is None:
        response = RESPONSE_BUILDERS[format_name](request, search_filter)
        response["Content-Type"] = FORMATS[format_name]
    if isinstance(response, HttpResponse) and response.status_code == 200:
        page_cache.mark_public(response, search_filter.territory)
    response["ETag"] = etag
    response["Cache-Control"] = "public, max-age=0, must-revalidate"
    response["Access-Control-Allow-Origin"] = "*"  # open data: any page may read it
    return response


def _compute_etag(request: HttpRequest, search_filter: BaseFilter) -> str:
    """Hash the URL, the language, the territory's change counter (`revision`) and the date.

    With the “open now” filter, the rows depend on the time, so the current minute is hashed too.
    """
    now = clock.now()
    period = f"{now:%Y-%m-%dT%H:%M}" if search_filter.is_open_now else f"{now:%Y-%m-%d}"
    parts = [request.get_full_path(), get_language_code(), str(search_filter.territory.revision), period]
    return 'W/"' + hashlib.sha256("\n".join(parts).encode()).hexdigest()[:24] + '"'


def _prefetch_first(rows: Iterator[Record]) -> Iterator[Record]:
    """Read the first record before streaming, so that an early failure gives an HTTP error, not an empty file."""
    return chain(list(islice(rows, 1)), rows)


def _json_response(request: HttpRequest, search_filter: BaseFilter) -> HttpResponse:
    # Reject an invalid cursor. Returning page 1 instead would make a harvester loop forever.
    if request.GET.get("apres") and search_filter.after is None:
        detail = _("This page link is not valid. Start again from the first page.")
        return HttpResponse(json_page.encode_json({"status": 400, "detail": detail}), status=400)
    return HttpResponse(json_page.encode_json(json_page.serialize_page(request, search_filter)))


def _csv_response(request: HttpRequest, search_filter: BaseFilter) -> StreamingHttpResponse:
    has_hxl = "hxl" in request.GET
    is_for_excel = "tableur" in request.GET
    kind = getattr(search_filter, "kind", "") if request.GET.get("columns") == USED_COLUMNS else ""
    return _attachment_response(
        csv_file.stream(
            _prefetch_first(records.iter_records(search_filter)), has_hxl=has_hxl, is_for_excel=is_for_excel, kind=kind
        ),
        search_filter,
        "csv",
    )


def _geojson_response(request: HttpRequest, search_filter: BaseFilter) -> StreamingHttpResponse:
    return _attachment_response(
        geojson.stream(_prefetch_first(records.iter_records(search_filter))), search_filter, "geojson"
    )


def _atom_response(request: HttpRequest, search_filter: BaseFilter) -> HttpResponse:
    page = request.GET.copy()
    page.pop("format", None)
    return HttpResponse(
        atom.render_feed(
            islice(records.iter_records(_sort_for_feed(search_filter)), atom.MAX_ENTRIES),
            title=_format_feed_title(search_filter),
            feed_url=request.build_absolute_uri(),
            page=request.build_absolute_uri("?" + page.urlencode()),
            language=get_language_code(),
            updated=clock.now().replace(hour=0, minute=0, second=0),
        )
    )


def _sort_for_feed(search_filter: BaseFilter) -> BaseFilter:
    if isinstance(search_filter, filters.Filter):
        return search_filter
    return search_filter.changed(sort=Sort.FRESHNESS, after=None)


def _format_feed_title(search_filter: BaseFilter) -> str:
    named = {"territory": search_filter.territory.name, "words": search_filter.q}
    if isinstance(search_filter, filters.Filter):
        return _("%(territory)s: newest listings") % named
    return (_("%(territory)s: “%(words)s”") if search_filter.q else _("%(territory)s: everything new")) % named


def _attachment_response(content: Iterator[bytes], search_filter: BaseFilter, suffix: str) -> StreamingHttpResponse:
    response = StreamingHttpResponse(content)
    name = f"boucle-{search_filter.territory.slug}-{clock.today()}.{suffix}"
    return downloads.as_file(response, name)


RESPONSE_BUILDERS: dict[str, Callable[[HttpRequest, BaseFilter], HttpResponseBase]] = {
    "json": _json_response,
    "csv": _csv_response,
    "geojson": _geojson_response,
    "atom": _atom_response,
}
