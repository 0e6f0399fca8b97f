"""JSON for the interactive map: clusters in a box, borders, and the town's layers."""

import base64
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import orjson
from django.contrib.staticfiles import finders
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.urls import reverse
from django.views.decorators.http import require_safe

from boucle.commons.maps.queries import background, drawing, layers
from boucle.commons.search.lists import clusters, filters, parser
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import page_cache
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.core.params import parse_int
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

MAX_ZOOM = 20
DAY_SECONDS = 24 * 60 * 60
REFERENCE_PLACEHOLDER = "ROW"


class MapRoutes(NamedTuple):
    """The URL names used by the map of one kind of contribution: clusters, detail page and pop-up card."""

    clusters: str
    page: str
    card: str


def build_map_config(search_filter: filters.Filter, routes: MapRoutes) -> dict[str, object]:
    slug = search_filter.territory.slug
    return {
        "clusters": reverse(routes.clusters, args=[slug]) + search_filter.to_query(vue="", apres=""),
        "outline": reverse("maps:outline", args=[slug]),
    }


def build_clusters_response(
    request: HttpRequest, place: Territory, kind: str, routes: MapRoutes, *, by_commune: bool = False
) -> HttpResponse:
    """Return a list's map clusters as JSON. The query string gives the zoom (`z`), the area (`box`) and the filters.

    With `by_commune`, rows without a point are placed at their commune's centre.
    """
    query = request.GET.copy()
    query["zone"] = request.GET.get("box") or request.GET.get("zone", "")
    search_filter, notices = parser.parse_filter(query, place, kind)
    zoom = parse_int(request.GET.get("z"), None)
    found = clusters.list_clusters(search_filter, zoom and min(zoom, MAX_ZOOM))
    # Reverse each URL once with a placeholder, not once per marker: this view runs whenever the map moves.
    page, card = (reverse(name, args=[REFERENCE_PLACEHOLDER]) for name in (routes.page, routes.card))
    markers = [_serialize_cluster(cluster, page, card) for cluster in found]
    if by_commune and (box := search_filter.box or clusters.find_territory_box(search_filter.search_territory)):
        markers += [
            _serialize_commune_cluster(_serialize_cluster(cluster, page, card), cluster, search_filter)
            for cluster in clusters.list_commune_clusters(search_filter, box)
        ]
    body = orjson.dumps({"clusters": markers, "said": notices}, default=str)
    return page_cache.mark_public(HttpResponse(body, content_type="application/json"), place)


def _serialize_cluster(cluster: clusters.Cluster, page: str, card: str) -> dict[str, Any]:
    box = cluster.box
    row = cluster.row
    return {
        "lat": round(cluster.lat, 6),
        "lon": round(cluster.lon, 6),
        "count": cluster.count,
        "more": cluster.is_more,
        "box": [box.west, box.south, box.east, box.north],
        "title": row.title if row else "",
        "url": page.replace(REFERENCE_PLACEHOLDER, row.reference) if row else "",
        "card": card.replace(REFERENCE_PLACEHOLDER, row.reference) if row else "",
    }


def _serialize_commune_cluster(
    marker: dict[str, Any], cluster: clusters.Cluster, search_filter: filters.Filter
) -> dict[str, Any]:
    """Adapt the marker of the contributions that are located only by their commune.

    They all share the commune's centre, so zooming in would never separate them. The marker links to a list instead.
    """
    row = cluster.row
    if cluster.count == 1 or row is None:
        return marker
    query = search_filter.to_query(ou=row.territory_code, zone="")
    return marker | {"title": f"{row.territory} ({cluster.count})", "url": "", "card": "", "list": query}


@require_safe
def outline_detail(request: HttpRequest, slug: str) -> HttpResponse:
    """Return the borders of a territory's communes as JSON, for the interactive map."""
    place = or_404(territories_queries.find_by_slug(slug))
    ground = background.serialize_background(place)
    for key, route in (("layers", "maps:layer"), ("staffLayers", "maps:staff_layer")):
        ground[key] = {name: reverse(route, args=[slug, name]) for name in layers.LAYERS}
    return page_cache.mark_public(JsonResponse(ground), place, seconds=DAY_SECONDS)


@require_safe
def layer_detail(request: HttpRequest, slug: str, name: str) -> HttpResponse:
    """Return a territory's public hazard zones or places as JSON, whoever asks."""
    place = or_404(territories_queries.find_by_slug(slug))
    body = _serialize_public_layer(place, name, get_language_code())
    return page_cache.mark_public(HttpResponse(body, content_type="application/json"), place)


@territories_queries.cache_by_revision
def _serialize_public_layer(place: Territory, name: str, _language: str | None) -> bytes:
    """Cached here too, because a query string gets past the page cache and simplifying a flood zone is slow."""
    return orjson.dumps({"items": or_404(layers.LAYERS.get(name))(place, is_staff=False)})


@member_view("GET")
def staff_layer_detail(request: MemberRequest, slug: str, name: str) -> HttpResponse:
    """Return hazard zones or places as JSON, with the private ones for those who see every theme of the territory."""
    place = or_404(territories_queries.find_by_slug(slug))
    is_staff = accounts_rules.can(request.user, Right.SEE, territory_id=place.pk, theme_id=None)
    body = orjson.dumps({"items": or_404(layers.LAYERS.get(name))(place, is_staff=is_staff)})
    return page_cache.mark_private(HttpResponse(body, content_type="application/json"))


def build_image_response(drawn: drawing.PlanMap) -> HttpResponse:
    """Serve a drawn map as an image. It carries the site's font, because an image can fetch nothing."""
    response = HttpResponse(drawn.svg.replace(">", f">{_build_font_style()}", 1), content_type="image/svg+xml")
    response["Content-Security-Policy"] = "default-src 'none'; style-src 'unsafe-inline'; font-src data:"
    return page_cache.mark_private(response)


@cache
def _build_font_style() -> str:
    font = base64.b64encode(Path(str(finders.find("site/public-sans.woff2"))).read_bytes()).decode()
    rule = f"font-family:Public Sans;font-weight:100 900;src:url(data:font/woff2;base64,{font})"
    return f"<style>@font-face{{{rule}}}</style>"
