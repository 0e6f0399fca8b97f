"""Pages that a town embeds in its own website with an iframe.

Any website can embed these pages. They must therefore contain no form, set no cookie and be the same for every visitor.
"""

from collections.abc import Callable
from typing import Any, cast

from csp.decorators import csp_replace
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.clickjacking import xframe_options_exempt
from django.views.decorators.http import require_safe

from boucle.commons.search.lists import parser
from boucle.during.crisis.sources import coverage
from boucle.during.initiatives.views import listing
from boucle.foundation.core import page_cache
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries

View = Callable[..., HttpResponse]
# The cast is needed because the type hints of `csp_replace` accept only views without URL arguments.
allow_framing: Callable[[View], View] = cast(Any, csp_replace({"frame-ancestors": ["*"]}))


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
