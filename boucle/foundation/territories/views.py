"""Autocompletion of communes and geocoding of addresses, as HTML fragments."""

from django.http import HttpRequest, HttpResponse
from django.template.loader import render_to_string
from django.views.decorators.cache import cache_control, never_cache
from django.views.decorators.http import require_POST, require_safe

from boucle.foundation.core import text
from boucle.foundation.territories import queries
from boucle.foundation.territories.addresses import geocoder

MIN_QUERY_LENGTH = 2  # one letter matches thousands
MAX_SUGGESTIONS = 8
DAY_SECONDS = 86_400


@require_safe
@cache_control(public=True, max_age=DAY_SECONDS)
def suggest_communes(request: HttpRequest) -> HttpResponse:
    """Return datalist options for the communes that match `?q=`. Communes in the territory `?dans=` come first."""
    query = request.GET.get("q", "")
    inside = queries.find_by_slug(request.GET.get("dans", ""))
    matches = (
        queries.search_places(query, inside=inside, limit=MAX_SUGGESTIONS)
        if len(query.strip()) >= MIN_QUERY_LENGTH
        else queries.PlaceSearchResult()
    )
    # Rendered without the request, to skip the context processors' queries.
    return HttpResponse(render_to_string("territories/suggest.html", {"candidates": matches.candidates}))


@never_cache
@require_POST
def suggest_addresses(request: HttpRequest) -> HttpResponse:
    """Return the matches for a form's `address` and `commune`, in the territory `?dans=`.

    It takes a POST because an address may be personal, and URLs are logged.
    """
    query = text.clean_line(request.POST.get("address", ""))
    around = queries.find_by_slug(request.GET.get("dans", ""))
    result = geocoder.GeocodeResult()
    if query and around is not None:
        commune = queries.search_places(request.POST.get("commune", ""), inside=around).only
        if commune is not None and queries.is_within(commune.pk, around.pk):
            around = commune
        result = geocoder.geocode(query, inside=around)
    chosen = result.only.label if result.only else ""
    context = {"addresses": result.addresses, "chosen": chosen}
    return HttpResponse(render_to_string("territories/addresses.html", context))
