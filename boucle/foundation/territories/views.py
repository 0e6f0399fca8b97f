"""Suggest communes and streets, and show what is understood of an address."""

import orjson
from django.http import HttpRequest, HttpResponse
from django.template.loader import render_to_string
from django.views.decorators.cache import cache_control, never_cache
from django.views.decorators.gzip import gzip_page
from django.views.decorators.http import require_POST, require_safe

from boucle.foundation.core import languages, text
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.territories import queries
from boucle.foundation.territories.addresses import coverage, reader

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
    """Show what is understood of a form's `address` and `commune`, in the territory `?dans=` and its page's `language`.

    It takes a POST because an address may be personal, and URLs are logged.
    """
    query = text.clean_line(request.POST.get("address", ""))
    around = queries.find_by_slug(request.GET.get("dans", ""))
    if not query or around is None:
        return HttpResponse()
    group = queries.find_group(around)
    commune = queries.search_places(request.POST.get("commune", ""), inside=group).only
    is_served = commune is not None and queries.is_within(commune.pk, group.pk)
    own_reader = reader.Reader(commune if commune and is_served else around)
    address = own_reader.read(query)
    context = {"location": address, "addresses": own_reader.suggest(address) if address.is_doubtful else []}
    with languages.use_resident_language(request.GET.get("language", languages.get_language_code())):
        return HttpResponse(render_to_string("territories/addresses.html", context))


@require_safe
@gzip_page
@cache_control(public=True, max_age=DAY_SECONDS)
def list_street_names(request: HttpRequest, slug: str) -> HttpResponse:
    """Return a territory's street names, from which the browser makes its suggestions."""
    names = coverage.list_street_names(or_404(queries.find_by_slug(slug)))
    return HttpResponse(orjson.dumps(names), content_type="application/json")
