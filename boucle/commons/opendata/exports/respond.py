"""One list, several formats: the same address with `format=json`, `csv`, `geojson` or `atom`."""

import hashlib
from collections.abc import Callable, Iterable, Iterator
from itertools import chain, islice
from typing import Any

from django.core.exceptions import BadRequest, PermissionDenied
from django.http import HttpRequest, HttpResponse, HttpResponseBase, StreamingHttpResponse
from django.utils import translation
from django.utils.cache import get_conditional_response
from django.utils.translation import gettext as _

from boucle.commons.opendata.exports import atom, features, pages, tables
from boucle.commons.opendata.queries import records
from boucle.commons.opendata.queries.records import Record
from boucle.commons.search.enums import Sort
from boucle.commons.search.lists import filters
from boucle.commons.search.lists.filters import Question
from boucle.foundation.core import clock, csv_writer, downloads, ready
from boucle.foundation.situations.enums import PUBLIC_NATURES

FORMATS = {
    "json": "application/json",
    "csv": csv_writer.CONTENT_TYPE,
    "geojson": "application/geo+json",
    "atom": "application/atom+xml; charset=utf-8",
}


def wanted(request: HttpRequest) -> str:
    """The format that the address asks for, empty for the page itself.

    Raises BadRequest, with a sentence, for a format that is not known.
    """
    asked = request.GET.get("format", "").strip().lower()
    if asked in ("", "html"):
        return ""
    if asked not in FORMATS:
        raise BadRequest(_("“format” is one of: %(formats)s.") % {"formats": ", ".join(["html", *FORMATS])})
    return asked


def links(
    search_filter: Question, offered: Iterable[tuple[str, Any]], *, for_people: bool
) -> list[tuple[Any, str, str]]:
    """Words, address and type of a list in each of these formats (name, words). People get the CSV that their
    spreadsheet opens, programs the standard one."""
    for_spreadsheet = "1" if for_people else ""
    return [
        (
            words,
            search_filter.to_query(format=name, tableur=for_spreadsheet if name == "csv" else "", vue=""),
            FORMATS[name],
        )
        for name, words in offered
    ]


def respond(request: HttpRequest, search_filter: Question, form: str) -> HttpResponseBase:
    """The rows of a filter in a format of `FORMATS`: the same rows in the same order as the page.

    CSV and GeoJSON hold all rows and are streamed (see core.sending); JSON holds one page, Atom the newest fifty.
    Raises PermissionDenied for an exercise: its data never leaves.
    """
    if search_filter.situation is not None and search_filter.situation.nature not in PUBLIC_NATURES:
        raise PermissionDenied(_("This is an exercise: its data never leaves."))
    search_filter = records.keep_shared(search_filter)
    etag = tag(request, search_filter)
    response: HttpResponseBase | None = get_conditional_response(request, etag=etag)
    if response is None:
        response = WRITERS[form](request, search_filter)
        response["Content-Type"] = FORMATS[form]
    if isinstance(response, HttpResponse) and response.status_code == 200:
        ready.public(response, search_filter.territory)
    response["ETag"] = etag
    response["Cache-Control"] = "public, max-age=0, must-revalidate"
    response["Access-Control-Allow-Origin"] = "*"  # open data: any page may read it
    return response


def tag(request: HttpRequest, search_filter: Question) -> str:
    """Follows from the address, the language and the territory's revision; what is open now also from the minute."""
    now = clock.now()
    moment = f"{now:%Y-%m-%dT%H:%M}" if search_filter.is_open_now else f"{now:%Y-%m-%d}"
    parts = [request.get_full_path(), translation.get_language() or "", str(search_filter.territory.revision), moment]
    return 'W/"' + hashlib.sha256("\n".join(parts).encode()).hexdigest()[:24] + '"'


def stream_records(search_filter: Question) -> Iterator[Record]:
    return records.everything(search_filter)


def begun(records: Iterator[Record]) -> Iterator[Record]:
    """The same rows, the first of them read already: what fails at once is an error, not a file without rows."""
    return chain(list(islice(records, 1)), records)


def write_json(request: HttpRequest, search_filter: Question) -> HttpResponse:
    return HttpResponse(pages.encode(pages.write_page(request, search_filter)))


def write_csv(request: HttpRequest, search_filter: Question) -> StreamingHttpResponse:
    has_hxl, is_for_excel = "hxl" in request.GET, "tableur" in request.GET
    return attached(
        tables.stream(begun(stream_records(search_filter)), has_hxl=has_hxl, is_for_excel=is_for_excel),
        search_filter,
        "csv",
    )


def write_geojson(request: HttpRequest, search_filter: Question) -> StreamingHttpResponse:
    return attached(features.stream(begun(stream_records(search_filter))), search_filter, "geojson")


def write_atom(request: HttpRequest, search_filter: Question) -> HttpResponse:
    page = request.GET.copy()
    page.pop("format", None)
    return HttpResponse(
        atom.feed(
            islice(stream_records(newest(search_filter)), atom.ENTRIES),
            title=title(search_filter),
            address=request.build_absolute_uri(),
            page=request.build_absolute_uri("?" + page.urlencode()),
            language=translation.get_language() or "fr",
            updated=clock.now().replace(hour=0, minute=0, second=0),
        )
    )


def newest(search_filter: Question) -> Question:
    """A feed of everything begins with what is new, however its page is sorted; a list of one kind keeps its order."""
    if isinstance(search_filter, filters.Filter):
        return search_filter
    return search_filter.changed(sort=Sort.FRESHNESS, after=None)


def title(search_filter: Question) -> str:
    named = {"territory": search_filter.territory.name, "words": search_filter.q}
    if isinstance(search_filter, filters.Filter):
        return _("%(territory)s: newest fiches") % named
    return (_("%(territory)s: “%(words)s”") if search_filter.q else _("%(territory)s: all that is new")) % named


def attached(content: Iterator[bytes], search_filter: Question, suffix: str) -> StreamingHttpResponse:
    response = StreamingHttpResponse(content)
    name = f"boucle-{search_filter.territory.slug}-{clock.today()}.{suffix}"
    return downloads.as_file(response, name)


WRITERS: dict[str, Callable[[HttpRequest, Question], HttpResponseBase]] = {
    "json": write_json,
    "csv": write_csv,
    "geojson": write_geojson,
    "atom": write_atom,
}
