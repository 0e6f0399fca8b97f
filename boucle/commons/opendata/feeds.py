"""A territory's Atom feed at `/t/<slug>/feed.atom`, with the list page's filters."""

from django.http import Http404, HttpRequest, HttpResponseBase
from django.views.decorators.http import require_safe

from boucle.commons.opendata import exports
from boucle.commons.search.lists import parser
from boucle.foundation.territories import queries as territories_queries


@require_safe
def feed(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Serve a territory's newest fiches as Atom."""
    territory = territories_queries.find_by_slug(slug)
    if territory is None or not territory.is_open:
        raise Http404
    search_filter, _warnings = parser.parse_filter(request.GET, territory)
    return exports.export_response(request, search_filter, "atom")
