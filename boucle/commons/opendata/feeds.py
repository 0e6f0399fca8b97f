"""A territory's Atom feed at `/t/<slug>/feed.atom`, with the list page's filters."""

from django.http import HttpRequest, HttpResponseBase
from django.views.decorators.http import require_safe

from boucle.commons.opendata import exports
from boucle.commons.search.lists import parser
from boucle.foundation.situations.views import layout


@require_safe
def feed(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Serve a territory's newest fiches as Atom."""
    territory = layout.get_served_territory_or_404(slug)
    search_filter, _warnings = parser.parse_filter(request.GET, territory)
    return exports.export_response(request, search_filter, "atom")
