"""JSON export of one page of a list, with its total and pagination links."""

from typing import Any
from urllib.parse import urlencode

import orjson
from django.http import HttpRequest

from boucle.commons.opendata.exports import columns, geojson
from boucle.commons.opendata.queries import records
from boucle.commons.search.global_search import results
from boucle.commons.search.global_search.filters import GlobalFilter
from boucle.commons.search.lists import pagination
from boucle.commons.search.lists.filters import BaseFilter, Filter
from boucle.foundation.core.languages import get_country

PRESERVED_PARAMETERS = ("territory", "kind", "format")  # query parameters that are not part of a filter


def serialize_page(request: HttpRequest, search_filter: BaseFilter) -> dict[str, Any]:
    """Return one page of records as JSON values, with pagination URLs and a total that is capped at 1,000."""
    page: pagination.ListPage | results.GlobalPage
    if isinstance(search_filter, GlobalFilter):
        page = results.get_global_page(search_filter)
    else:
        assert isinstance(search_filter, Filter)
        page = pagination.get_page(search_filter)
    return {
        "total": page.total,
        "is_more_than_total": page.is_more,
        "items": [columns.serialize_record(record) for record in records.list_page_records(page)],
        "next": _build_page_url(request, page.next),
        "previous": _build_page_url(request, page.previous),
        "licence": get_country().licence.url,
        "attribution": geojson.get_attribution(),
    }


def encode_json(content: Any) -> bytes:
    return orjson.dumps(content, option=geojson.ORJSON_OPTIONS, default=str)


def _build_page_url(request: HttpRequest, query: str) -> str | None:
    if not query:
        return None
    preserved = urlencode({name: request.GET[name] for name in PRESERVED_PARAMETERS if request.GET.get(name)})
    return request.build_absolute_uri(f"{request.path}{query}{'&' if preserved else ''}{preserved}")
