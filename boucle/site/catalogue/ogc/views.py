"""The endpoints under `/ogc/`."""

from collections.abc import Callable
from functools import wraps
from itertools import islice
from typing import Any

from django.conf import settings
from django.core.exceptions import BadRequest
from django.http import Http404, HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from boucle.commons.opendata.datasets.engine import Selection
from boucle.commons.opendata.exports.json_page import encode_json
from boucle.foundation.core import clock, page_cache
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory
from boucle.site.catalogue.exports import files
from boucle.site.catalogue.ogc import exports, forms, queries
from boucle.site.catalogue.ogc.exports import GEOJSON, JSON, OPENAPI
from boucle.site.catalogue.queries import datasets

CRS84 = "http://www.opengis.net/def/crs/OGC/1.3/CRS84"
CONFORMANCE = [
    f"http://www.opengis.net/spec/ogcapi-features-1/1.0/conf/{name}" for name in ("core", "oas30", "geojson")
]
View = Callable[..., HttpResponse]


def _endpoint(*parameters: str) -> Callable[[View], View]:
    """Refuse unknown query parameters, as the standard requires, and return errors as JSON."""

    def decorate(view: View) -> View:
        @wraps(view)
        def respond(request: HttpRequest, **arguments: str) -> HttpResponse:
            try:
                if unknown := sorted(set(request.GET) - {"f", *parameters}):
                    raise BadRequest(_("Unknown parameter: %(names)s.") % {"names": ", ".join(unknown)})
                if request.GET.get("f", "json") != "json":
                    raise BadRequest("f: json")
                response = view(request, **arguments)
            except BadRequest as error:
                response = _build_error_response(400, "InvalidParameterValue", str(error))
            except Http404:
                response = _build_error_response(404, "NotFound", _("There is no such collection or feature."))
            response["Access-Control-Allow-Origin"] = "*"
            return response

        return require_safe(respond)

    return decorate


def _build_error_response(status: int, code: str, description: str) -> HttpResponse:
    return HttpResponse(encode_json({"code": code, "description": description}), content_type=JSON, status=status)


def _build_json_response(content: Any, media_type: str = JSON, territory: Territory | None = None) -> HttpResponse:
    return page_cache.mark_public(HttpResponse(encode_json(content), content_type=media_type), territory)


def _build_link(request: HttpRequest, rel: str, media_type: str, route: str, *args: str) -> dict[str, str]:
    return {
        "rel": rel,
        "type": media_type,
        "href": request.build_absolute_uri(reverse(f"catalogue:{route}", args=args)),
    }


@_endpoint()
def landing_page(request: HttpRequest) -> HttpResponse:
    """Link to the API's definition, conformance classes and collections."""
    links = [
        _build_link(request, "self", JSON, "ogc"),
        _build_link(request, "service-desc", OPENAPI, "ogc_api"),
        _build_link(request, "conformance", JSON, "ogc_conformance"),
        _build_link(request, "data", JSON, "ogc_collections"),
    ]
    description = _("Open shelters, closed roads and zones, resources and initiatives, as live map layers.")
    return _build_json_response({"title": settings.BOUCLE["NAME"], "description": description, "links": links})


@_endpoint()
def api_definition(request: HttpRequest) -> HttpResponse:
    """Serve the OpenAPI document of the OGC API."""
    url = request.build_absolute_uri(reverse("catalogue:ogc"))
    return _build_json_response(
        exports.build_openapi(url, default_limit=forms.DEFAULT_LIMIT, max_limit=forms.MAX_LIMIT), OPENAPI
    )


@_endpoint()
def conformance(request: HttpRequest) -> HttpResponse:
    """List the conformance classes."""
    return _build_json_response({"conformsTo": CONFORMANCE})


@_endpoint()
def collection_list(request: HttpRequest) -> HttpResponse:
    """List the map layers of every open territory."""
    found = (each for place in territories_queries.list_open_territories() for each in queries.list_collections(place))
    links = [_build_link(request, "self", JSON, "ogc_collections")]
    return _build_json_response(
        {"links": links, "collections": [_describe_collection(request, each) for each in found]}
    )


@_endpoint()
def collection_detail(request: HttpRequest, name: str) -> HttpResponse:
    """Describe a map layer."""
    collection = or_404(queries.find_collection(name))
    return _build_json_response(_describe_collection(request, collection), JSON, collection.territory)


def _describe_collection(request: HttpRequest, collection: queries.Collection) -> dict[str, Any]:
    box = datasets.get_extent(collection.territory)
    return {
        "id": collection.id,
        "title": f"{collection.layer.title} – {collection.territory.name}",
        "description": str(collection.dataset.description),
        "itemType": "feature",
        "crs": [CRS84],
        **(
            {"extent": {"spatial": {"bbox": [[box.west, box.south, box.east, box.north]], "crs": CRS84}}} if box else {}
        ),
        "links": [
            _build_link(request, "self", JSON, "ogc_collection", collection.id),
            _build_link(request, "items", GEOJSON, "ogc_items", collection.id),
            _build_link(request, "license", "text/html", "page", collection.territory.slug),
        ],
    }


@_endpoint(*forms.ItemsForm.base_fields)
def feature_list(request: HttpRequest, name: str) -> HttpResponse:
    """Return a page of a layer's features, filtered by `bbox` and `datetime`."""
    collection = or_404(queries.find_collection(name))
    form = forms.ItemsForm(request.GET)
    if not form.is_valid():
        raise BadRequest(" ".join(f"{field}: {errors[0]}" for field, errors in form.errors.items()))
    asked = form.cleaned_data
    limit = asked["limit"]
    selection = Selection(after=asked["after"], box=asked["bbox"], size=limit + 1)
    found = list(islice(queries.iter_features(collection, selection, asked["datetime"]), limit + 1))
    page: dict[str, Any] = {
        "type": "FeatureCollection",
        "timeStamp": clock.now(),
        "numberReturned": min(limit, len(found)),
        "links": [{"rel": "self", "type": GEOJSON, "href": request.build_absolute_uri()}],
    }
    if len(found) > limit:
        query = request.GET.copy()
        query["after"] = ".".join(map(str, found[limit - 1][0].position))
        page["links"].append(
            {"rel": "next", "type": GEOJSON, "href": request.build_absolute_uri(f"?{query.urlencode()}")}
        )
    elif not selection.after:
        page["numberMatched"] = len(found)  # optional, and slow to count when there are more pages
    page["features"] = [files.build_feature(*each) for each in found[:limit]]
    return _build_json_response(page, GEOJSON, collection.territory)


@_endpoint()
def feature_detail(request: HttpRequest, name: str, identifier: str) -> HttpResponse:
    """Return one feature of a layer."""
    collection = or_404(queries.find_collection(name))
    row, geometry = or_404(next(queries.iter_features(collection, Selection(id=identifier)), None))
    links = [
        _build_link(request, "self", GEOJSON, "ogc_item", collection.id, row.values["id"]),
        _build_link(request, "collection", JSON, "ogc_collection", collection.id),
    ]
    return _build_json_response({**files.build_feature(row, geometry), "links": links}, GEOJSON, collection.territory)
