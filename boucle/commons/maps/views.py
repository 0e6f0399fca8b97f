"""JSON for the interactive map: clusters in a box, and borders."""

from typing import Any, NamedTuple

import orjson
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.urls import reverse
from django.views.decorators.http import require_safe

from boucle.commons.maps.queries import background
from boucle.commons.search.lists import clusters, filters, parser
from boucle.foundation.core import page_cache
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
    box, row = cluster.box, cluster.row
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
    return page_cache.mark_public(JsonResponse(background.serialize_background(place)), place, seconds=DAY_SECONDS)
